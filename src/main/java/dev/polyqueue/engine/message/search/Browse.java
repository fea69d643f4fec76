package dev.polyqueue.engine.message.search;

/**
 * Which messages to show without receiving them. Visible messages are always included.
 *
 * @param limit maximum number of messages, at least 1
 * @param bytes total size of bodies and attributes after which no further message is included, unless the memory budget allows
 *     less; the first message is always included
 */
public record Browse(boolean inFlight, boolean delayed, int limit, long bytes) {}
