package dev.polyqueue.admin.console.consumergroup;

import java.util.List;

/**
 * The result of trying out a filter.
 *
 * @param selects whether it selects a message with the given attributes
 * @param selected how many of the latest messages it selects
 * @param tried how many messages it was tried on, at most 100
 * @param messages previews of the latest ten
 */
record FilterTrial(boolean selects, int selected, int tried, List<TriedMessage> messages) {}
