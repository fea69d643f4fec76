package dev.polyqueue.engine.message.maintenance;

/**
 * A consumer group, with the queue settings that maintenance needs.
 *
 * @param retention the retention period in milliseconds
 * @param mns whether it belongs to an MNS queue
 * @param deadLetterAfter the receive count at which an MNS message becomes a dead letter; {@link Integer#MAX_VALUE} if
 *     never
 */
record MaintainedConsumerGroup(
        long queueId, int id, String account, long retention, boolean mns, int deadLetterAfter) {}
