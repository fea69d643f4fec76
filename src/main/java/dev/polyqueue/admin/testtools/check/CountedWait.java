package dev.polyqueue.admin.testtools.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.account.QuietAccounts;
import dev.polyqueue.admin.testtools.account.QuietAccounts.Outcome;
import dev.polyqueue.admin.testtools.account.UnfinishedWork;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Waits until the events or requests of a check are ready to be counted. All waits are in real time, and each has its own {@linkplain Deadlines deadline}. */
@Component
@ConditionalOnTestTools
final class CountedWait {

    private final Waits waits;
    private final QuietAccounts quiet;
    private final History history;
    private final RequestJournal journal;
    private final MappedQueues mapped;
    private final UnfinishedWork work;
    private final MessageTexts texts;
    private final Executor executor;

    CountedWait(
            Waits waits,
            QuietAccounts quiet,
            History history,
            RequestJournal journal,
            MappedQueues mapped,
            UnfinishedWork work,
            MessageTexts texts,
            Executor testToolsExecutor) {
        this.waits = waits;
        this.quiet = quiet;
        this.history = history;
        this.journal = journal;
        this.mapped = mapped;
        this.work = work;
        this.texts = texts;
        this.executor = testToolsExecutor;
    }

    /**
     * Completes when the expected count is reached or the wait ends. An exact check that has reached its count then
     * also waits until the accounts are quiet, so that it does not pass merely because the application is slow.
     *
     * @return what keeps an exact check from passing although its count is right, if anything does
     */
    CompletableFuture<Optional<Objection>> await(Set<String> accounts, ExpectedCount expected, IntSupplier count) {
        return until(accounts, expected.maxWait(), () -> count.getAsInt() >= expected.count())
                .thenCompose(enough -> expected.isExact()
                        ? new Settling(accounts, expected, count).run()
                        : completedFuture(Optional.empty()));
    }

    private CompletableFuture<Boolean> until(Set<String> accounts, Duration wait, BooleanSupplier condition) {
        return Deadlines.after(wait, waits.until(accounts, wait, condition));
    }

    /**
     * Completes when the accounts are quiet, or when the check's outcome can no longer change.
     *
     * @param settle how long to wait after the last message was received or finished
     * @param atMost the overall limit while messages keep being received
     */
    CompletableFuture<Outcome> settle(
            Set<String> accounts, Duration settle, Duration atMost, BooleanSupplier isDecided) {
        CompletableFuture<Outcome> quieted = quiet.awaitQuiet(accounts, settle, atMost);
        CompletableFuture<Boolean> decided = waits.until(
                accounts, atMost.plus(Durations.MAX_WAIT), () -> quieted.isDone() || isDecided.getAsBoolean());
        return Deadlines.after(atMost, CompletableFuture.anyOf(quieted, decided))
                .whenComplete((first, failure) -> quieted.cancel(false))
                // Later steps may block, so leave the database threads.
                .thenApplyAsync(first -> quieted.isCancelled() ? Outcome.QUIET : quieted.join(), executor);
    }

    /** The waits of an exact check after the wait for its count. Each ends early if the count is exceeded. */
    private final class Settling {

        private final Set<String> accounts;
        private final ExpectedCount expected;
        private final IntSupplier count;

        /** Stays set, because the waits are then skipped, and a take-back can make the count right again. */
        private volatile boolean failed;

        Settling(Set<String> accounts, ExpectedCount expected, IntSupplier count) {
            this.accounts = accounts;
            this.expected = expected;
            this.count = count;
        }

        CompletableFuture<Optional<Objection>> run() {
            failed = count.getAsInt() != expected.count();
            CompletableFuture<Optional<Objection>> found = failed
                    ? completedFuture(Optional.empty())
                    : expected.allowsPending() ? settle().thenApply(outcome -> Optional.empty()) : findObjection();
            return found.thenApply(objection -> failed ? Optional.of(Objection.unsteady()) : objection);
        }

        private boolean hasFailed() {
            if (count.getAsInt() > expected.count()) {
                failed = true;
            }
            return failed;
        }

        private CompletableFuture<Outcome> settle() {
            return settle(expected.maxWait());
        }

        /** Ends as {@code BUSY} only if a message is still received or finished after the given time. */
        private CompletableFuture<Outcome> settle(Duration time) {
            return CountedWait.this.settle(accounts, expected.settle(), time.plus(expected.settle()), this::hasFailed);
        }

        private CompletableFuture<Optional<Objection>> findObjection() {
            if (!expected.isNone()) {
                return findUnfinishedWork();
            }
            // Read before settling: a consumer that starts at the end of it still needs time for its messages.
            boolean wasPolled = isPolled();
            return settle().thenCompose(
                            outcome -> wasPolled || hasNothingToPoll() ? objectionAfter(outcome) : awaitConsumer());
        }

        /** Only the history knows of a mapping that has been removed. */
        private boolean isPolled() {
            return journal.hasReceived(accounts) || !mapped.in(accounts).isEmpty() || hasEvent(EventType.RECEIVED);
        }

        /** In an account that no client has used, the application may not even have started. */
        private boolean hasNothingToPoll() {
            return journal.isUsed(accounts) && !hasEvent(EventType.SENT);
        }

        private boolean hasEvent(EventType type) {
            return history.sinceReset(accounts).stream().anyMatch(event -> event.type() == type);
        }

        private CompletableFuture<Optional<Objection>> awaitConsumer() {
            return until(accounts, expected.patience(), () -> isPolled() || hasFailed())
                    .thenCompose(isPolled -> isPolled
                            ? findUnfinishedWork()
                            : completedFuture(
                                    Optional.of(Objection.notPolled(accounts, expected.patience(), pending(), texts))));
        }

        private CompletableFuture<Optional<Objection>> findUnfinishedWork() {
            return settle().thenCompose(this::objectionAfter);
        }

        private CompletableFuture<Optional<Objection>> objectionAfter(Outcome outcome) {
            return switch (outcome) {
                case QUIET -> completedFuture(Optional.empty());
                case STALLED -> objectToWorkLeft();
                case BUSY -> listWork().thenCompose(this::awaitEnd);
            };
        }

        private CompletableFuture<Optional<Objection>> objectToWorkLeft() {
            return Deadlines.after(Duration.ZERO, quiet.countWorkLeft(accounts))
                    .thenCompose(left -> left == 0
                            ? completedFuture(Optional.empty())
                            : listWork().thenCompose(known -> unfinished(left, known)));
        }

        /**
         * An account with steady traffic is never quiet, so only the messages that are unfinished now must end. The
         * traffic must then go on or leave nothing behind, since their successors may get stuck.
         */
        private CompletableFuture<Optional<Objection>> awaitEnd(List<MessageCopy> copies) {
            Set<Object> keys = copies.stream().map(Settling::key).collect(Collectors.toSet());
            Predicate<MessageCopy> isAwaited = copy -> keys.contains(key(copy));
            return until(accounts, expected.settle(), () -> pending().stream().noneMatch(isAwaited) || hasFailed())
                    .thenCompose(hasEnded -> listWork())
                    .thenCompose(all -> {
                        List<MessageCopy> left = all.stream().filter(isAwaited).toList();
                        return left.isEmpty() ? settleAgain() : unfinished(left.size(), left);
                    });
        }

        private CompletableFuture<Optional<Objection>> settleAgain() {
            return settle(expected.settle())
                    .thenCompose(outcome ->
                            outcome == Outcome.STALLED ? objectToWorkLeft() : completedFuture(Optional.empty()));
        }

        private CompletableFuture<List<MessageCopy>> listWork() {
            return query(() -> work.list(accounts));
        }

        private CompletableFuture<Optional<Objection>> unfinished(long number, List<MessageCopy> known) {
            return query(() -> Optional.of(Objection.unfinished(
                    number, expected.settle(), known, work.withWaitingDuplicates(accounts), texts)));
        }

        private <T> CompletableFuture<T> query(Supplier<T> blocking) {
            return Deadlines.after(Duration.ZERO, CompletableFuture.supplyAsync(blocking, executor));
        }

        private List<MessageCopy> pending() {
            return MessageCopy.of(history.sinceReset(accounts)).stream()
                    .filter(MessageCopy::isPending)
                    .toList();
        }

        private static Object key(MessageCopy copy) {
            return List.of(copy.source().identity(), copy.arrival());
        }
    }
}
