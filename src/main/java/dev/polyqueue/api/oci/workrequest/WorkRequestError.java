package dev.polyqueue.api.oci.workrequest;

import java.time.Instant;

/** An error of a work request. None is ever returned, because work requests never fail. */
record WorkRequestError(String code, String message, Instant timestamp) {}
