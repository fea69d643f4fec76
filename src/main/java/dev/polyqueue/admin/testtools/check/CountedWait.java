package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.account.IdleAccountWaiter;
import dev.polyqueue.admin.testtools.account.IdleAccountWaiter.Outcome;
import dev.polyqueue.admin.testtools.account.UnfinishedWork;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.engine.concurrent.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Waits until the events or requests of a check are ready to be counted. All waits are in real time, and each has its
 * own deadline.
 */
@Component
@ConditionalOnTestTools
final class CountedWait {

    private final ConditionWaiter waiter;
    private final IdleAccountWaiter idleWaiter;
    private final History history;
    private final RequestJournal journal;
    private final WrongAccountDetector wrongAccount;
    private final UnfinishedWork work;
    private final MessageDescriber describer;
    private final DatabaseBulkhead database;

    CountedWait(
            ConditionWaiter waiter,
            IdleAccountWaiter idleWaiter,
            History history,
            RequestJournal journal,
            WrongAccountDetector wrongAccount,
            UnfinishedWork work,
            MessageDescriber describer,
            DatabaseBulkhead database) {
        this.waiter = waiter;
        this.idleWaiter = idleWaiter;
        this.history = history;
        this.journal = journal;
        this.wrongAccount = wrongAccount;
        this.work = work;
        this.describer = describer;
        this.database = database;
    }

    /**
     * Returns when the expected count is reached or the wait ends. An exact check that has reached its count then
     * also waits until the accounts are quiet, so that it does not pass merely because the application is slow.
     *
     * @return what keeps an exact check from passing although its count is right, if anything does
     */
    Optional<Objection> await(Set<String> accounts, ExpectedCount expected, IntSupplier count) {
        waiter.until(accounts, expected.maxWait(), () -> count.getAsInt() >= expected.count());
        return expected.isExact() ? new Settling(accounts, expected, count).run() : Optional.empty();
    }

    /**
     * Returns when the accounts are quiet, or when the check's outcome can no longer change.
     *
     * @param settle how long to wait after the last message was received or finished
     * @param atMost the overall limit while messages keep being received
     */
    Outcome settle(Set<String> accounts, Duration settle, Duration atMost, BooleanSupplier isDecided) {
        Deadline deadline = Deadline.after(atMost);
        IdleAccountWaiter.Watch watch = idleWaiter.watch(accounts, settle, deadline);
        AtomicReference<Outcome> latest = new AtomicReference<>(Outcome.BUSY);
        waiter.until(accounts, deadline, watch::untilNextLook, () -> {
            latest.set(isDecided.getAsBoolean() ? Outcome.QUIET : watch.look());
            return latest.get() != Outcome.BUSY;
        });
        return Objects.requireNonNull(latest.get());
    }

    /** The waits of an exact check after the wait for its count. Each ends early if the count is exceeded. */
    private final class Settling {

        private final Set<String> accounts;
        private final ExpectedCount expected;
        private final IntSupplier count;

        /** Stays set, because the waits are then skipped, and a take-back can make the count right again. */
        private boolean failed;

        Settling(Set<String> accounts, ExpectedCount expected, IntSupplier count) {
            this.accounts = accounts;
            this.expected = expected;
            this.count = count;
        }

        Optional<Objection> run() {
            failed = count.getAsInt() != expected.count();
            Optional<Objection> objection = Optional.empty();
            if (!failed && expected.allowsPending()) {
                settle();
            } else if (!failed) {
                objection = findObjection();
            }
            return failed ? Optional.of(Objection.unsteady()) : objection;
        }

        private boolean hasFailed() {
            if (count.getAsInt() > expected.count()) {
                failed = true;
            }
            return failed;
        }

        private Outcome settle() {
            return settle(expected.maxWait());
        }

        /** Ends as {@code BUSY} only if a message is still received or finished after the given time. */
        private Outcome settle(Duration time) {
            return CountedWait.this.settle(accounts, expected.settle(), time.plus(expected.settle()), this::hasFailed);
        }

        private Optional<Objection> findObjection() {
            if (!expected.isNone()) {
                return findUnfinishedWork();
            }
            // Read before settling: a consumer that starts at the end of it still needs time for its messages.
            boolean wasPolled = wrongAccount.isPolled(accounts);
            Outcome outcome = settle();
            return wasPolled || hasNothingToPoll() ? objectionAfter(outcome) : awaitConsumer();
        }

        /** In an account that no client has used, the application may not even have started. */
        private boolean hasNothingToPoll() {
            return journal.isUsed(accounts)
                    && history.sinceReset(accounts).stream().noneMatch(event -> event.type() == EventType.SENT);
        }

        private Optional<Objection> awaitConsumer() {
            return waiter.until(accounts, expected.patience(), () -> wrongAccount.isPolled(accounts) || hasFailed())
                    ? findUnfinishedWork()
                    : Optional.of(Objection.notPolled(accounts, expected.patience(), pending(), describer));
        }

        private Optional<Objection> findUnfinishedWork() {
            return objectionAfter(settle());
        }

        private Optional<Objection> objectionAfter(Outcome outcome) {
            return switch (outcome) {
                case QUIET -> Optional.empty();
                case STALLED -> objectToWorkLeft();
                case BUSY -> awaitEnd(listWork());
            };
        }

        private Optional<Objection> objectToWorkLeft() {
            long left = idleWaiter.countWorkLeft(accounts, expected.deadline());
            return left == 0 ? Optional.empty() : unfinished(left, listWork());
        }

        /**
         * An account with steady traffic is never quiet, so only the messages that are unfinished now must end. The
         * traffic must then go on or leave nothing behind, since their successors may get stuck.
         */
        private Optional<Objection> awaitEnd(List<MessageCopy> copies) {
            Set<Object> keys = copies.stream().map(Settling::key).collect(Collectors.toSet());
            Predicate<MessageCopy> isAwaited = copy -> keys.contains(key(copy));
            waiter.until(accounts, expected.settle(), () -> pending().stream().noneMatch(isAwaited) || hasFailed());
            List<MessageCopy> left = listWork().stream().filter(isAwaited).toList();
            return left.isEmpty() ? settleAgain() : unfinished(left.size(), left);
        }

        private Optional<Objection> settleAgain() {
            return settle(expected.settle()) == Outcome.STALLED ? objectToWorkLeft() : Optional.empty();
        }

        private List<MessageCopy> listWork() {
            return database.query(expected.deadline(), () -> work.list(accounts));
        }

        private Optional<Objection> unfinished(long number, List<MessageCopy> known) {
            return database.query(
                    expected.deadline(),
                    () -> Optional.of(Objection.unfinished(
                            number, expected.settle(), known, work.withWaitingDuplicates(accounts), describer)));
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
