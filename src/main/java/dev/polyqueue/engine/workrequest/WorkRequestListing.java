package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.queue.Provider;
import org.jspecify.annotations.Nullable;

/**
 * Which work requests to list, newest first.
 *
 * @param owner null for all
 * @param after end of the previous page, or null for the first page
 */
public record WorkRequestListing(
        Provider provider,
        String account,
        @Nullable String owner,
        @Nullable Position after,
        int limit) {

    /** A position in the list. */
    public record Position(long acceptedAt, String id) {}
}
