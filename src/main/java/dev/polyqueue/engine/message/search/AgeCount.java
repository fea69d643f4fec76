package dev.polyqueue.engine.message.search;

import org.jspecify.annotations.Nullable;

/**
 * Messages by their age.
 *
 * @param older those from the given time or earlier
 * @param oldest epoch milliseconds on the account's clock; null if there is no message
 * @param isComplete false if the count has stopped at its limit
 */
public record AgeCount(long messages, long older, @Nullable Long oldest, boolean isComplete) {}
