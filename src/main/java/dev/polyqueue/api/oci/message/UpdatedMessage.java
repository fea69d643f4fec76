package dev.polyqueue.api.oci.message;

import java.time.Instant;

/** A message with its new visibility timeout. */
record UpdatedMessage(long id, Instant visibleAfter) {}
