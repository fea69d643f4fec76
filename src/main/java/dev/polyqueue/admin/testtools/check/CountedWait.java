package dev.polyqueue.admin.testtools.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.account.QuietAccounts;
import dev.polyqueue.admin.testtools.account.QuietAccounts.Outcome;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.TopicService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Waits until the events or requests of a check are ready to be counted. All waits are in real time. */
@Component
@ConditionalOnTestTools
final class CountedWait {

    private final Waits waits;
    private final QuietAccounts quiet;
    private final History history;
    private final RequestJournal journal;
    private final MappedQueues mapped;
    private final QueueService queues;
    private final TopicService topics;
    private final MessageTexts texts;
    private final Clocks clocks;
    private final Executor executor;

    CountedWait(
            Waits waits,
            QuietAccounts quiet,
            History history,
            RequestJournal journal,
            MappedQueues mapped,
            QueueService queues,
            TopicService topics,
            MessageTexts texts,
            Clocks clocks,
            Executor testToolsExecutor) {
        this.waits = waits;
        this.quiet = quiet;
        this.history = history;
        this.journal = journal;
        this.mapped = mapped;
        this.queues = queues;
        this.topics = topics;
        this.texts = texts;
        this.clocks = clocks;
        this.executor = testToolsExecutor;
    }

    /**
     * Completes when the expected count is reached or the wait ends. An exact check that has reached its count then
     * also waits until the accounts are quiet, so that it does not pass merely because the application is slow.
     *
     * @return the unfinished work that keeps a check for none from passing, if there is any
     */
    CompletableFuture<Optional<UnfinishedWork>> await(Set<String> accounts, ExpectedCount expected, IntSupplier count) {
        return waits.until(accounts, expected.maxWait(), () -> count.getAsInt() >= expected.count())
                .thenCompose(enough -> {
                    if (!expected.isExact() || count.getAsInt() != expected.count()) {
                        return completedFuture(Optional.empty());
                    }
                    Settling settling = new Settling(accounts, expected, count);
                    return expected.isNone() && !expected.allowsPending()
                            ? settling.findUnfinishedWork()
                            : settling.settle().thenApply(outcome -> Optional.empty());
                });
    }

    /**
     * Completes when the accounts are quiet, or when the check's outcome can no longer change.
     *
     * @param settle how long to wait after the last message was received
     * @param atMost the overall limit while messages keep being received
     */
    CompletableFuture<Outcome> settle(
            Set<String> accounts, Duration settle, Duration atMost, BooleanSupplier isDecided) {
        CompletableFuture<Outcome> quieted = quiet.awaitQuiet(accounts, settle, atMost);
        CompletableFuture<Boolean> decided =
                waits.until(accounts, Durations.MAX_WAIT, () -> quieted.isDone() || isDecided.getAsBoolean());
        return CompletableFuture.anyOf(quieted, decided)
                .whenComplete((first, failure) -> quieted.cancel(false))
                // Later steps may block, so leave the database threads.
                .thenApplyAsync(first -> quieted.isCancelled() ? Outcome.QUIET : quieted.join(), executor);
    }

    /** The waits of an exact check that has reached its count. Each ends early if the count is exceeded. */
    private final class Settling {

        private final Set<String> accounts;
        private final ExpectedCount expected;
        private final IntSupplier count;

        Settling(Set<String> accounts, ExpectedCount expected, IntSupplier count) {
            this.accounts = accounts;
            this.expected = expected;
            this.count = count;
        }

        private boolean hasFailed() {
            return count.getAsInt() > expected.count();
        }

        CompletableFuture<Outcome> settle() {
            return CountedWait.this.settle(accounts, expected.settle(), expected.patience(), this::hasFailed);
        }

        CompletableFuture<Optional<UnfinishedWork>> findUnfinishedWork() {
            // Read before settling: a consumer that starts at the end of it still needs time for its messages.
            boolean wasPolled = isPolled();
            return settle().thenCompose(
                            outcome -> wasPolled || !hasEvent(EventType.SENT) ? findStuck(outcome) : awaitConsumer());
        }

        /** Only the history knows of a mapping that has been removed. */
        private boolean isPolled() {
            return journal.hasReceived(accounts) || !mapped.in(accounts).isEmpty() || hasEvent(EventType.RECEIVED);
        }

        private boolean hasEvent(EventType type) {
            return history.sinceReset(accounts).stream().anyMatch(event -> event.type() == type);
        }

        private CompletableFuture<Optional<UnfinishedWork>> awaitConsumer() {
            return waits.until(accounts, expected.patience(), () -> isPolled() || hasFailed())
                    .thenCompose(isPolled -> isPolled
                            ? settle().thenCompose(this::findStuck)
                            : completedFuture(Optional.of(UnfinishedWork.notPolled(
                                    accounts, expected.patience(), texts.states(pending(copy -> true))))));
        }

        private CompletableFuture<Optional<UnfinishedWork>> findStuck(Outcome outcome) {
            CompletableFuture<Long> stuck =
                    outcome == Outcome.STALLED ? quiet.countInFlight(accounts) : completedFuture(0L);
            return stuck.thenComposeAsync(
                    inFlight -> inFlight > 0
                            ? completedFuture(stillInFlight(inFlight, pending(this::isInFlight)))
                            : awaitEnd(pending(copy -> isUnfinished(copy, outcome)), outcome),
                    executor);
        }

        private boolean isUnfinished(MessageCopy copy, Outcome outcome) {
            if (copy.source() instanceof InTopic in) {
                return (outcome != Outcome.QUIET || copy.last().type() == EventType.PUSH_FAILED) && stillExists(in);
            }
            // A message that is visible again counts too: its consumer may have crashed.
            return copy.receives() > 0 && copy.source() instanceof InQueue in && stillExists(in);
        }

        /** The messages of a deleted queue or consumer group end without an event. */
        private boolean stillExists(InQueue source) {
            return queues.find(source.queue().key())
                    .filter(queue -> source.consumerGroups().stream()
                            .anyMatch(group -> queue.consumerGroup(group.id()).isPresent()))
                    .isPresent();
        }

        /** The pushes of a deleted subscription end without an event. */
        private boolean stillExists(InTopic source) {
            return topics.findCached(source.topic().key())
                    .flatMap(topic ->
                            topic.subscription(source.subscriptions().get(0).id()))
                    .isPresent();
        }

        /**
         * Gives messages the settling time to be finished. In a busy account some message or push is always in
         * flight for a moment, and a failed push may soon be retried.
         */
        private CompletableFuture<Optional<UnfinishedWork>> awaitEnd(List<MessageCopy> copies, Outcome outcome) {
            return waits.until(
                            accounts,
                            expected.settle(),
                            () -> stillPending(copies).isEmpty() || hasFailed())
                    .thenCompose(hasEnded -> {
                        List<MessageCopy> left = stillPending(copies);
                        if (!left.isEmpty()) {
                            return completedFuture(stillInFlight(left.size(), left));
                        }
                        // What has just ended may have given work to a consumer further on.
                        return copies.isEmpty() || outcome == Outcome.BUSY
                                ? completedFuture(Optional.<UnfinishedWork>empty())
                                : settle().thenApply(again -> Optional.<UnfinishedWork>empty());
                    });
        }

        private Optional<UnfinishedWork> stillInFlight(long number, List<MessageCopy> copies) {
            return Optional.of(UnfinishedWork.inFlight(number, expected.settle(), texts.states(copies)));
        }

        private List<MessageCopy> pending(Predicate<MessageCopy> test) {
            return MessageCopy.of(history.sinceReset(accounts)).stream()
                    .filter(copy -> copy.isPending() && test.test(copy))
                    .toList();
        }

        private List<MessageCopy> stillPending(List<MessageCopy> copies) {
            Set<Object> keys = copies.stream().map(Settling::key).collect(Collectors.toSet());
            return keys.isEmpty() ? List.of() : pending(copy -> keys.contains(key(copy)));
        }

        private static Object key(MessageCopy copy) {
            return List.of(copy.source().identity(), copy.arrival());
        }

        private boolean isInFlight(MessageCopy copy) {
            return copy.isInFlight(clocks.now(copy.source().account()));
        }
    }
}
