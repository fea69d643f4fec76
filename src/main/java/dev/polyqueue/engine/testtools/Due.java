package dev.polyqueue.engine.testtools;

/**
 * The number of messages that change state by a given time, unless a client acts on them first.
 *
 * @param visible delayed or in-flight messages that become visible
 * @param expired messages whose retention period ends
 */
public record Due(long visible, long expired) {}
