package dev.polyqueue.engine.idempotency;

import org.jspecify.annotations.Nullable;

/**
 * A request that its client may repeat.
 *
 * @param id identifies the user and the key
 * @param digest equal for the repeats of a request, and for no other
 * @param account the account whose reset or deletion also forgets the request
 */
public record KeyedRequest(
        String id, String digest, @Nullable String account) {}
