package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;

/** Where the messages are, and what to do with them. */
record Selection(Queue queue, ConsumerGroup consumerGroup, BulkAction action) {}
