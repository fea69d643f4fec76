package dev.polyqueue.engine.message.search;

import java.util.List;

/**
 * A page of the message groups of a FIFO queue.
 *
 * @param total the number of message groups in the queue
 * @param blocked the number of message groups that are blocked
 */
public record MessageGroups(List<MessageGroup> groups, long total, long blocked) {}
