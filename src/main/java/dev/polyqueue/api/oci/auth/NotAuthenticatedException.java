package dev.polyqueue.api.oci.auth;

/** Thrown for a missing or invalid signature. The message is the reason. */
public final class NotAuthenticatedException extends Exception {

    NotAuthenticatedException(String reason) {
        super(reason, null, false, false);
    }
}
