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

/** Waits until the events or requests of a check are ready to be counted. */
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
     * Completes when the expected count is reached or the wait ends. An exact check that has reached its count then
     * also waits until the accounts are quiet, so that it does not pass merely because the application is slow.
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
     * Completes when the accounts are quiet, or when the check's outcome can no longer change.
     *
     * @param settle how long to wait after the last message was received
     * @param maxWait the overall limit while messages keep being received, if it is longer than {@code settle}
     */
    CompletableFuture<Void> settle(Set<String> accounts, Duration settle, Duration maxWait, BooleanSupplier isDecided) {
        Duration atMost = maxWait.compareTo(settle) > 0 ? maxWait : settle;
        CompletableFuture<Boolean> quieted = quiet.awaitQuiet(accounts, settle, atMost);
        CompletableFuture<Boolean> decided =
                waits.until(accounts, Durations.MAX_WAIT, () -> quieted.isDone() || isDecided.getAsBoolean());
        return CompletableFuture.anyOf(quieted, decided)
                .whenComplete((first, failure) -> quieted.cancel(false))
                .thenRunAsync(() -> {}, executor); // later steps may block, so leave the database threads
    }
}
