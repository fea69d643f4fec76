package dev.polyqueue.junit;

/** A check that has failed. The text is the server's, and already ends with the latest requests. */
final class CheckFailure extends AssertionError {

    private static final long serialVersionUID = 1;

    CheckFailure(String message) {
        super(message);
    }
}
