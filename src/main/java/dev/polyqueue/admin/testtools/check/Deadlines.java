package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Ends a step of a check that is held up by something other than the application, such as a silent database or a lock. */
final class Deadlines {

    /** The time for a step's own work, which it needs even if it does not wait. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private Deadlines() {}

    /** Completes as the step does, or fails with the status 503 if it has no result soon after the wait. */
    static <T> CompletableFuture<T> after(Duration wait, CompletableFuture<T> step) {
        Duration limit = wait.plus(GRACE);
        return step.handle((result, failure) -> true)
                .completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS)
                .thenCompose(inTime -> inTime
                        ? step
                        : CompletableFuture.failedFuture(InvalidRequestException.refused(
                                503,
                                "Unavailable",
                                "The check had no result" + FailureTexts.within(limit)
                                        + ". The database does not respond, or the server is overloaded")));
    }
}
