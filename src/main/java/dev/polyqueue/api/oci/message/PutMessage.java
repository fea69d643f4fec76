package dev.polyqueue.api.oci.message;

import java.time.Instant;

/** A message that has been stored. */
record PutMessage(long id, Instant expireAfter) {}
