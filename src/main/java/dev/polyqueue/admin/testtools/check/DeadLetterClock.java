package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.api.aws.lambda.poll.ActiveMapping;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.testtools.AccountTime;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.ObjectUtils;
import org.springframework.stereotype.Service;

/** Advances the clock of an account one delivery at a time, until a message is dead-lettered. */
@Service
@ConditionalOnTestTools
class DeadLetterClock {

    private final History history;
    private final SourceFinder finder;
    private final MappingInspector mappingInspector;
    private final ConditionWaiter waiter;
    private final ClockRegistry clocks;
    private final AccountTime time;
    private final MessageDescriber describer;
    private final DatabaseBulkhead database;
    private final DeadLetterVerifier verifier;

    DeadLetterClock(
            History history,
            SourceFinder finder,
            MappingInspector mappingInspector,
            ConditionWaiter waiter,
            ClockRegistry clocks,
            AccountTime time,
            MessageDescriber describer,
            DatabaseBulkhead database,
            DeadLetterVerifier verifier) {
        this.history = history;
        this.finder = finder;
        this.mappingInspector = mappingInspector;
        this.waiter = waiter;
        this.clocks = clocks;
        this.time = time;
        this.describer = describer;
        this.database = database;
        this.verifier = verifier;
    }

    /**
     * Returns the dead-lettered message's state in its source consumer group, or fails with
     * {@link CheckFailedException}.
     *
     * @param maxWait how long to wait for the queue to exist, and for each delivery
     * @param processingTime how long a consumer gets to delete a message. A function gets the longer of the two times,
     *     and is waited for only until its outcome is known
     */
    MessageCopy advance(Set<String> accounts, SourceFilter filter, Duration maxWait, Duration processingTime) {
        long reset = lastReset(accounts);
        Deadline deadline = Deadline.after(maxWait);
        waiter.untilQueried(
                accounts,
                deadline,
                () -> !database.query(deadline, () -> finder.find(accounts, filter))
                        .isEmpty());
        List<EventSource> sources = database.query(
                deadline,
                () -> finder.require(accounts, filter, 408).stream()
                        .filter(finder::hasDeadLetterQueue)
                        .toList());
        if (sources.isEmpty()) {
            throw CheckFailedException.conflict(
                    "NoDeadLetterQueue",
                    "No message can be dead-lettered" + filter.after("from") + ", which has no dead-letter queue.",
                    accounts);
        }
        return new Run(accounts, reset, filter, sources, maxWait, processingTime).untilDeadLettered();
    }

    private long lastReset(Set<String> accounts) {
        return accounts.stream().mapToLong(history::resetAt).max().orElse(0);
    }

    /** The state of one call. */
    private final class Run {

        private final Set<String> accounts;
        private final long reset;
        private final SourceFilter filter;
        private final List<EventSource> sources;
        private final Duration maxWait;
        private final Duration processingTime;
        private final Deadline deadline = Deadline.after(Durations.MAX_WAIT);

        /**
         * The arrival event number of the newest message that was not yet dead-lettered when the call began. Messages
         * that were gone before it belong to an earlier step of the test.
         */
        private final long goneBefore;

        private final boolean beganWithMessages;

        /** The event number of the latest receive or visibility change that this call has handled. */
        private long handled;

        private List<MessageCopy> copies = List.of();

        Run(
                Set<String> accounts,
                long reset,
                SourceFilter filter,
                List<EventSource> sources,
                Duration maxWait,
                Duration processingTime) {
            this.accounts = accounts;
            this.reset = reset;
            this.filter = filter;
            this.sources = sources;
            this.maxWait = maxWait;
            this.processingTime = processingTime;
            read();
            this.beganWithMessages = pending().findAny().isPresent();
            this.goneBefore = copies.stream()
                    .filter(copy -> copy.last().type() != EventType.DEAD_LETTERED)
                    .mapToLong(MessageCopy::arrival)
                    .max()
                    .orElse(0);
        }

        /**
         * Reads the messages' current state. Fails if the account was reset: a call outlives a test that timed out, and
         * must not move the next test's clock.
         */
        private void read() {
            copies = MessageCopy.in(sources, history.sinceReset(accounts));
            if (lastReset(accounts) != reset) {
                throw CheckFailedException.conflict("MessageGone", expectation() + "the account was reset.", accounts);
            }
        }

        private Stream<MessageCopy> pending() {
            return copies.stream().filter(MessageCopy::isPending);
        }

        /** Each dead letter satisfies only one call. */
        private Optional<MessageCopy> deadLetter() {
            return copies.stream()
                    .filter(copy -> copy.last().type() == EventType.DEAD_LETTERED)
                    .filter(copy -> copy.last().number() > goneBefore && !verifier.wasReturned(copy.last()))
                    .findFirst();
        }

        /**
         * The latest event number among the messages that were received and are still in the queue; 0 if there are
         * none.
         */
        private long latestDelivery() {
            return pending()
                    .filter(copy -> copy.last().type() != EventType.SENT)
                    .mapToLong(copy -> copy.last().number())
                    .max()
                    .orElse(0);
        }

        /** Whether the messages that the call has seen are all gone. */
        private boolean areAllGone() {
            return (handled > 0 || beganWithMessages) && pending().findAny().isEmpty();
        }

        MessageCopy untilDeadLettered() {
            while (true) {
                boolean inTime = awaitDelivery();
                Optional<MessageCopy> dead = deadLetter();
                if (dead.isPresent()) {
                    verifier.markReturned(dead.get().last());
                    return dead.get();
                }
                if (!inTime || areAllGone() || deadline.hasPassed()) {
                    throw failure(inTime);
                }
                handled = latestDelivery();
                if (!awaitProcessing()) {
                    endVisibilityTimeouts();
                }
            }
        }

        /** Returns whether the clock need not move. A newer delivery gets its own time, even if it has succeeded. */
        private boolean awaitProcessing() {
            int receives;
            boolean settled;
            do {
                receives = receives();
                settled = mappingInspector.of(sources).isEmpty() ? awaitConsumer() : awaitFunction();
            } while (!settled && receives() > receives && !deadline.hasPassed());
            return settled;
        }

        private boolean awaitDelivery() {
            mappingInspector.of(sources).stream()
                    .filter(ActiveMapping::isBackingOff) // any advance ends its pause
                    .forEach(active -> time.advance(active.mapping().queue().account(), Duration.ZERO));
            finder.moveDueDeadLetters(sources, Deadline.after(maxWait));
            return waiter.until(accounts, maxWait, () -> {
                read();
                return deadLetter().isPresent() || areAllGone() || latestDelivery() > handled;
            });
        }

        /** Whether the clock need not move. */
        private boolean isSettled() {
            read();
            return deadLetter().isPresent() || inFlight().findAny().isEmpty();
        }

        private boolean awaitConsumer() {
            return waiter.until(accounts, processingTime, this::isSettled);
        }

        /** Fails without an outcome, because the messages would stay hidden however far the clock moved. */
        private boolean awaitFunction() {
            Duration patience = ObjectUtils.max(maxWait, processingTime);
            boolean hasOutcome = waiter.untilQueried(
                    accounts,
                    Deadline.after(patience),
                    () -> mappingInspector.awaitIdle(accounts, patience)
                            && MappingInspector.notReached(mappingInspector.of(sources))
                                    .isEmpty());
            boolean settled = isSettled();
            if (!hasOutcome && !settled) {
                throw CheckFailedException.timeout(
                        expectation() + "a function did not respond" + FailureTexts.within(patience) + ":"
                                + describer.states(pending().toList()),
                        accounts);
            }
            return settled;
        }

        private int receives() {
            return copies.stream().mapToInt(MessageCopy::receives).sum();
        }

        private Stream<MessageCopy> inFlight() {
            return copies.stream()
                    .filter(copy -> copy.isInFlight(clocks.now(copy.source().account())));
        }

        private void endVisibilityTimeouts() {
            handled = latestDelivery();
            Map<String, Long> ends = inFlight()
                    .collect(Collectors.toMap(
                            copy -> copy.source().account(), copy -> copy.last().visibleAt(), Math::max));
            ends.forEach((account, end) ->
                    time.advance(account, Duration.ofMillis(Math.max(0, end - clocks.now(account)))));
        }

        private String expectation() {
            return "Expected a message to be dead-lettered" + filter.after("from") + ", but ";
        }

        private CheckFailedException failure(boolean inTime) {
            String expected = expectation();
            List<MessageCopy> left = pending().toList();
            if (!left.isEmpty()) {
                String why = inTime
                        ? "none was" + FailureTexts.within(Durations.MAX_WAIT)
                        : (receives() == 0 ? "no message was received" : "no message was received again")
                                + FailureTexts.within(maxWait);
                return CheckFailedException.timeout(expected + why + ":" + describer.states(left), accounts);
            }
            List<MessageCopy> gone = copies.stream()
                    .filter(copy ->
                            copy.last().number() >= goneBefore && copy.last().type() != EventType.DEAD_LETTERED)
                    .toList();
            if (gone.isEmpty()) {
                return CheckFailedException.timeout(
                        expected + "none arrived" + FailureTexts.within(maxWait) + ".", accounts);
            }
            boolean deleted = gone.stream().allMatch(copy -> copy.last().type() == EventType.DELETED);
            String why = deleted
                    ? "the consumer deleted " + (gone.size() == 1 ? "it" : "all of them")
                    : "no messages are left";
            return CheckFailedException.conflict(
                    "MessageGone", expected + why + ":" + describer.states(gone), accounts);
        }
    }
}
