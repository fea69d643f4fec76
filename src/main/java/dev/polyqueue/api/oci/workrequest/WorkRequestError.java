package dev.polyqueue.api.oci.workrequest;

import java.time.Instant;

/** Why a work request has failed. Only its shape matters, because none fails. */
record WorkRequestError(String code, String message, Instant timestamp) {}
