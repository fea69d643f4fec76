package dev.polyqueue.junit;

/** A failed check. The message comes from the server and already lists the latest requests. */
final class CheckFailedError extends AssertionError {

    private static final long serialVersionUID = 1;

    CheckFailedError(String message) {
        super(message);
    }
}
