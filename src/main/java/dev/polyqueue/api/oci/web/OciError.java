package dev.polyqueue.api.oci.web;

import dev.polyqueue.platform.dispatch.ApiError;

/** The body of every error (contract section 5.1). */
record OciError(String code, String message) implements ApiError {}
