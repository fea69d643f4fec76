package dev.polyqueue.engine.message.archive;

/**
 * A consumer group's archive, with its queue's settings. Durations are in milliseconds.
 *
 * @param id see {@link dev.polyqueue.engine.queue.ConsumerGroup#archiveId}
 * @param queueName with {@code groupName}, names it in the log
 * @param retention the queue's retention period
 * @param modifiedAt when the queue's settings last changed
 * @param period how long it keeps a message; 0 if it takes no new ones
 */
record Archive(
        long queueId,
        int consumerGroupId,
        int id,
        String account,
        String queueName,
        String groupName,
        long retention,
        long modifiedAt,
        long period) {}
