package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import org.jspecify.annotations.Nullable;

/**
 * Which topics to list, in code point order of their names.
 *
 * @param prefix the name prefix; empty for all topics
 * @param after the last name on the previous page, or null for the first page
 */
public record TopicListing(
        Provider provider,
        String account,
        String region,
        String prefix,
        @Nullable String after,
        int limit) {}
