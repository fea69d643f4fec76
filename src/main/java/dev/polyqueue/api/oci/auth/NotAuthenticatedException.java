package dev.polyqueue.api.oci.auth;

/** The reason why a request is refused. */
public final class NotAuthenticatedException extends Exception {

    NotAuthenticatedException(String reason) {
        super(reason, null, false, false);
    }
}
