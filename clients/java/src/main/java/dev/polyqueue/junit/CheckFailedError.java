package dev.polyqueue.junit;

/** A check that has failed. The text is the server's, and already ends with the latest requests. */
final class CheckFailedError extends AssertionError {

    private static final long serialVersionUID = 1;

    CheckFailedError(String message) {
        super(message);
    }
}
