package dev.polyqueue.engine.message.maintenance;

/**
 * A consumer group, with what maintenance must know of its queue.
 *
 * @param retention milliseconds
 * @param mns whether the queue is one of MNS
 * @param deadLetterAfter the number of receives after which a message of MNS becomes a dead letter; {@link Integer#MAX_VALUE} if never
 */
record MaintainedConsumerGroup(
        long queueId, int id, String account, long retention, boolean mns, int deadLetterAfter) {}
