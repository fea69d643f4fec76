package dev.polyqueue.engine.account;

/**
 * What happens until some time, unless a client does something first.
 *
 * @param visible messages that were delayed or in flight become visible
 * @param expired messages are removed because their retention period is over
 */
public record Due(long visible, long expired) {}
