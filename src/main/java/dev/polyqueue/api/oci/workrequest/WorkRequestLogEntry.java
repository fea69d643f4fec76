package dev.polyqueue.api.oci.workrequest;

import java.time.Instant;

/** An event in the life of a work request. */
record WorkRequestLogEntry(String message, Instant timestamp) {}
