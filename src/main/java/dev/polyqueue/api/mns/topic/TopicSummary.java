package dev.polyqueue.api.mns.topic;

/** A topic without its attributes. */
record TopicSummary(String topicURL, String topicName) implements ListedTopic {}
