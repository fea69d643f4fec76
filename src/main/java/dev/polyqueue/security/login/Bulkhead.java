package dev.polyqueue.security.login;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Limits slow work that anonymous callers can trigger, so that it cannot starve the APIs of threads and CPU. */
final class Bulkhead {

    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private final Semaphore admitted;
    private final Semaphore running;

    /**
     * @param threads the maximum number of threads that run the work or wait to run it
     * @param parallelism the maximum number that run it at the same time
     */
    Bulkhead(int threads, int parallelism) {
        this.admitted = new Semaphore(threads);
        this.running = new Semaphore(parallelism, true);
    }

    /** @throws TooManyLoginsException if too many threads wait already, or this one has waited too long */
    <T> T run(Supplier<T> work) {
        if (!admitted.tryAcquire()) {
            throw new TooManyLoginsException();
        }
        try {
            if (!running.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new TooManyLoginsException();
            }
            try {
                return work.get();
            } finally {
                running.release();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new TooManyLoginsException();
        } finally {
            admitted.release();
        }
    }
}
