package dev.polyqueue.engine.message.search;

import java.util.List;

/**
 * Some message groups of a FIFO queue.
 *
 * @param total how many there are
 * @param blocked of how many the first message is hidden
 */
public record MessageGroups(List<MessageGroup> groups, long total, long blocked) {}
