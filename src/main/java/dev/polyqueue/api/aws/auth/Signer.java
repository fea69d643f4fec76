package dev.polyqueue.api.aws.auth;

import dev.polyqueue.security.keys.Key;
import java.time.Instant;

/**
 * The signer of a request.
 *
 * @param region the region that the request is signed for
 * @param time when the signature was checked
 */
public record Signer(Key<?> key, String region, Instant time) {}
