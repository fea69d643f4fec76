package dev.polyqueue.api.mns.topic;

/** An entry of a list of topics. It has attributes only if the request asks for them. */
sealed interface ListedTopic permits TopicSummary, TopicMeta {}
