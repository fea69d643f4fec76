package dev.polyqueue.launcher;

/** The run has made a mistake, such as one in a queue file, for which every server would refuse the lease. */
public final class InvalidLeaseException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param message the text for the user */
    public InvalidLeaseException(String message) {
        super(message);
    }
}
