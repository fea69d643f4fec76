package dev.polyqueue.api.aws.filter;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/**
 * Limits how long filter policies may take for one request, or patterns for one message. Even within the limits of
 * SNS, matching every subscription's conditions against every value of a message can take hours (SNS contract section
 * 6.3).
 *
 * <p>Only the calling thread's CPU time counts, so a busy machine or a garbage collection delays a message but never
 * refuses it. All calls must come from one thread.
 */
public final class FilterDeadline {

    /** The time is up, and it is unknown whether the pattern matches. The message lacks its subject. */
    public static final class ExceededException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private ExceededException(Duration timeout) {
            super("took more than " + timeout.toMillis() + " ms");
        }
    }

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Duration timeout;
    private boolean started;
    private long startCpuNanos;

    /** The {@link System#nanoTime} before which the time cannot be up. That clock is much cheaper to read. */
    private long earliestEnd;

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
            startCpuNanos = cpuNanos();
            earliestEnd = now + timeout.toNanos();
        } else if (now - earliestEnd > 0) {
            long left = timeout.toNanos() - (cpuNanos() - startCpuNanos);
            if (left < 0) {
                throw new ExceededException(timeout);
            }
            earliestEnd = now + left;
        }
    }

    /** Falls back to real time where Java cannot measure a thread, such as a virtual one. */
    private static long cpuNanos() {
        long nanos = THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : -1;
        return nanos < 0 ? System.nanoTime() : nanos;
    }
}
