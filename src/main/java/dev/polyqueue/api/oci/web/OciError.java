package dev.polyqueue.api.oci.web;

/** The body of every error (contract section 5.1). */
record OciError(String code, String message) {}
