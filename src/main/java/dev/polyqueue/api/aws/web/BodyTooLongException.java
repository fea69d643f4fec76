package dev.polyqueue.api.aws.web;

/**
 * Thrown when a request body exceeds the server's limit. Each service responds with its own "message too long" error.
 */
public final class BodyTooLongException extends RuntimeException {

    BodyTooLongException() {
        super("The body of the request is too long", null, false, false);
    }
}
