package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.account.QuietAccounts;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.springframework.stereotype.Component;

/** Waits until it makes sense to count the events or the requests that a check is about. */
@Component
@ConditionalOnTestTools
final class CountedWait {

    private final Waits waits;
    private final QuietAccounts quiet;
    private final Executor executor;

    CountedWait(Waits waits, QuietAccounts quiet, Executor testToolsExecutor) {
        this.waits = waits;
        this.quiet = quiet;
        this.executor = testToolsExecutor;
    }

    /**
     * Completes when there are as many as expected, or the wait is over. If they must not be more and are not yet, it then waits
     * until the accounts are quiet, so that a check does not pass just because the application is slow.
     */
    CompletableFuture<Void> await(Set<String> accounts, ExpectedCount expected, IntSupplier count) {
        return waits.until(accounts, expected.maxWait(), () -> count.getAsInt() >= expected.count())
                .thenCompose(enough -> expected.isExact() && count.getAsInt() == expected.count()
                        ? settle(
                                accounts,
                                expected.settle(),
                                expected.maxWait(),
                                () -> count.getAsInt() > expected.count())
                        : CompletableFuture.<Void>completedFuture(null));
    }

    /**
     * Completes when the accounts are quiet, or when the outcome of a check can no longer change.
     *
     * @param settle how long to wait after the last message was received
     * @param maxWait how long to wait while messages keep being received, if that is longer
     */
    CompletableFuture<Void> settle(Set<String> accounts, Duration settle, Duration maxWait, BooleanSupplier isDecided) {
        Duration atMost = maxWait.compareTo(settle) > 0 ? maxWait : settle;
        CompletableFuture<Boolean> quieted = quiet.awaitQuiet(accounts, settle, atMost);
        CompletableFuture<Boolean> decided =
                waits.until(accounts, Durations.MAX_WAIT, () -> quieted.isDone() || isDecided.getAsBoolean());
        return CompletableFuture.anyOf(quieted, decided)
                .whenComplete((first, failure) -> quieted.cancel(false))
                .thenRunAsync(() -> {}, executor); // what follows may block, which threads of the store must not
    }
}
