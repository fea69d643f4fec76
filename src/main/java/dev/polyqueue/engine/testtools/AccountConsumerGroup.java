package dev.polyqueue.engine.testtools;

/**
 * A consumer group of an account, with the queue settings that statements on its messages need.
 *
 * @param retention the queue's retention period, in milliseconds
 * @param deadLetterAfter the receive count at which an MNS message becomes a dead letter; {@link Integer#MAX_VALUE} if
 *     never
 * @param targetRetention the retention period of that dead letter's new queue, in milliseconds; 0 if there is none
 */
record AccountConsumerGroup(
        long queueId, int id, boolean fifo, long retention, int deadLetterAfter, long targetRetention) {}
