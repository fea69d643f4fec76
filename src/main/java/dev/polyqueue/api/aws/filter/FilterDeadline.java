package dev.polyqueue.api.aws.filter;

import java.time.Duration;

/**
 * Limits how long filter policies may take for one request, or patterns for one message. Even within the limits of
 * SNS, matching every subscription's conditions against every value of a message can take hours (SNS contract section
 * 6.3). Not thread-safe.
 */
public final class FilterDeadline {

    /** The time is up, and it is unknown whether the pattern matches. The message lacks its subject. */
    public static final class ExceededException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private ExceededException(Duration timeout) {
            super("took more than " + timeout.toMillis() + " ms");
        }
    }

    private final Duration timeout;
    private boolean started;
    private long startNanos;

    /** @param timeout counts from the first step of matching */
    public FilterDeadline(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Called for each step of a loop over the message, and for each pattern, because it may have to be compiled again.
     *
     * @throws ExceededException if the time is up
     */
    public void check() {
        long now = System.nanoTime();
        if (!started) {
            started = true;
            startNanos = now;
        } else if (now - startNanos > timeout.toNanos()) {
            throw new ExceededException(timeout);
        }
    }
}
