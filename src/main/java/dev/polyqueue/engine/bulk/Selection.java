package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;

/** The consumer group that holds the selected messages, and the action to apply. */
record Selection(Queue queue, ConsumerGroup consumerGroup, BulkAction action) {}
