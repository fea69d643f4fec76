package dev.polyqueue.launcher;

/** Thrown for a mistake in the test run's own configuration, such as in a queue file. Another server would not help. */
public final class InvalidLeaseException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param message the text for the user */
    public InvalidLeaseException(String message) {
        super(message);
    }
}
