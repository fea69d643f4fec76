package dev.polyqueue.api.mns.queue;

/** An entry of a list of queues. It has attributes only if the request asks for them. */
sealed interface ListedQueue permits QueueSummary, QueueMeta {}
