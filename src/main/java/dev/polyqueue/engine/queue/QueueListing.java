package dev.polyqueue.engine.queue;

import org.jspecify.annotations.Nullable;

/**
 * Which queues to list, in code point order of their names.
 *
 * @param prefix the name prefix; empty for all queues
 * @param after the last name on the previous page, or null for the first page
 */
public record QueueListing(
        Provider provider,
        String account,
        String region,
        String prefix,
        @Nullable String after,
        int limit) {}
