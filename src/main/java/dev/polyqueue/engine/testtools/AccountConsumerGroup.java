package dev.polyqueue.engine.testtools;

/**
 * A consumer group of an account, with the queue settings that statements on its messages need.
 *
 * @param retention the queue's retention period, in milliseconds
 */
record AccountConsumerGroup(long queueId, int id, boolean fifo, long retention) {}
