package dev.polyqueue.engine.workrequest;

import org.jspecify.annotations.Nullable;

/**
 * Which deleted resources to list. A filter that is null matches all. Resources with equal sort keys are in ascending
 * order of their IDs.
 *
 * @param deletedAfter epoch milliseconds
 * @param byName whether to sort by the UTF-8 bytes of the name instead of the creation time
 * @param after the last resource on the previous page, or null for the first page
 */
public record DeletedResourceListing(
        String account,
        DeletedResource.Kind kind,
        long deletedAfter,
        @Nullable String region,
        @Nullable String queueId,
        @Nullable String owner,
        @Nullable String name,
        boolean byName,
        boolean ascending,
        @Nullable Position after,
        int limit) {

    /** @param key the name, or the creation time as a number */
    public record Position(String key, String id) {}

    /** A listed resource, without its last state. */
    public record Entry(String name, Position position) {}
}
