package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimTrace;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.deadletter.move.DueDeadLetterService;
import dev.polyqueue.engine.message.deadletter.move.UnconfirmedReceiveTracker;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository;
import dev.polyqueue.engine.message.fifo.ReceiveAttemptStore;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.message.search.NextVisibleFinder;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.standard.StandardMessageProcessor;
import dev.polyqueue.engine.message.store.Attempt;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.message.store.JointWrite;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.message.store.PurgeStep;
import dev.polyqueue.engine.message.store.VisibilityWindow;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.CommitOrder;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Keeps messages in PostgreSQL. Each change becomes a job for the writer, which commits concurrent jobs together. Work
 * that may read a whole queue gets a transaction of its own, so that it does not hold up the writer.
 */
@Service
class DatabaseMessageStore implements MessageStore, DeliveryStore {

    private static final FailureLog failures = new FailureLog(DatabaseMessageStore.class);

    /**
     * How often a stalled claim is tried, as when unread responses fill the memory budget. Then its receivers are
     * throttled.
     */
    private static final int CLAIM_ATTEMPTS = 100;

    private static final Executor RETRY_PAUSE =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    /** With their pauses, they outlast the locks of a frozen server. */
    private static final int CONFIRM_ATTEMPTS = 150;

    private static final Executor CONFIRM_PAUSE =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    /** The longest that a consumer waits for a confirmation, however long its visibility timeout is. */
    private static final long MAX_CONFIRM_WAIT_MILLIS = 3_000;

    private static final CompletableFuture<?> NOTHING_TO_CONFIRM = CompletableFuture.completedFuture(null);

    private final MessageWriter writer;
    private final StandardMessageProcessor standard;
    private final MessageQueryService queries;
    private final NextVisibleFinder nextVisible;
    private final ReceiveAttemptStore attempts;
    private final DeliveryRepository deliveries;
    private final FifoDeliveryRepository fifoDeliveries;
    private final DueDeadLetterService dueDeadLetters;
    private final TransactionExecutor longTransactions;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;
    private final MemoryBudget memory;
    private final ClockRegistry clocks;
    private final TakeBackService takeBacks;
    private final UnconfirmedReceiveTracker unconfirmed;
    private final AmendmentService amendments;
    private final ArchiveCostEstimator archiveCost;

    DatabaseMessageStore(
            MessageWriter writer,
            StandardMessageProcessor standard,
            MessageQueryService queries,
            NextVisibleFinder nextVisible,
            ReceiveAttemptStore attempts,
            DeliveryRepository deliveries,
            FifoDeliveryRepository fifoDeliveries,
            DueDeadLetterService dueDeadLetters,
            TransactionExecutor longTransactions,
            CommitOrder commitOrder,
            MessageObserver observer,
            MemoryBudget memory,
            ClockRegistry clocks,
            TakeBackService takeBacks,
            UnconfirmedReceiveTracker unconfirmed,
            AmendmentService amendments,
            ArchiveCostEstimator archiveCost) {
        this.writer = writer;
        this.standard = standard;
        this.queries = queries;
        this.nextVisible = nextVisible;
        this.attempts = attempts;
        this.deliveries = deliveries;
        this.fifoDeliveries = fifoDeliveries;
        this.dueDeadLetters = dueDeadLetters;
        this.longTransactions = longTransactions;
        this.commitOrder = commitOrder;
        this.observer = observer;
        this.memory = memory;
        this.clocks = clocks;
        this.takeBacks = takeBacks;
        this.unconfirmed = unconfirmed;
        this.amendments = amendments;
        this.archiveCost = archiveCost;
    }

    @Override
    public CompletableFuture<List<SentMessage>> send(
            List<Queue> queues,
            List<RoutedMessage> messages,
            @Nullable JointWrite<?> joint,
            Consumer<List<SentMessage>> onCommit) {
        SendJob job = new SendJob(queues, messages, joint, onCommit);
        return memory.whileReserved(job.memory(), () -> writer.submit(job));
    }

    @Override
    public CompletableFuture<ClaimResult> claim(
            Queue queue,
            ConsumerGroup consumerGroup,
            Supplier<@Nullable ClaimRequest> request,
            Consumer<ClaimResult> onCommit) {
        Supplier<ClaimJob> jobs = () -> new ClaimJob(
                queue.id(), request, onCommit, observer, claimed -> takeBacks.submitUnreported(queue, claimed));
        return dueDeadLetters
                .moveDueInto(queue, consumerGroup)
                .thenCompose(_ -> claimWithRetries(jobs.get(), jobs, CLAIM_ATTEMPTS));
    }

    /**
     * Submits a claim, and tries again after a pause if it {@linkplain ClaimResult#isStalled stalled}.
     *
     * <p>A server that keeps sending to a FIFO message group holds its lock almost all the time. So a claim that is
     * {@linkplain ClaimResult#lockedOut locked out} tries once more, after waiting for its turn as a send would.
     */
    private CompletableFuture<ClaimResult> claimWithRetries(ClaimJob job, Supplier<ClaimJob> jobs, int attemptsLeft) {
        return writer.submit(job).thenCompose(result -> {
            if (result.lockedOut() && attemptsLeft == CLAIM_ATTEMPTS) {
                return claimWithRetries(
                        jobs.get().inTurn(job.requiredRequest().consumerGroup()), jobs, attemptsLeft - 1);
            }
            if (!job.isStalled(result)) {
                return CompletableFuture.completedFuture(result);
            }
            return attemptsLeft == 1
                    ? CompletableFuture.failedFuture(new OverloadedException())
                    : job.future()
                            .thenComposeAsync(_ -> claimWithRetries(jobs.get(), jobs, attemptsLeft - 1), RETRY_PAUSE);
        });
    }

    @Override
    public CompletableFuture<Attempt> repeatAttempt(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, long timeoutMillis) {
        return writer.submit(new CallbackJob<Attempt>(
                queue.id(),
                queue.id(),
                job -> attempts.repeat(
                        queue.id(),
                        consumerGroup.id(),
                        attemptId,
                        timeoutMillis,
                        clocks.now(queue.account()),
                        () -> job.hold(memory.reserveForClaims()))));
    }

    @Override
    public CompletableFuture<Boolean> rememberAttempt(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, List<Receipt> receipts) {
        return writer.submit(new CallbackJob<>(queue.id(), _ -> {
            attempts.remember(queue.id(), consumerGroup.id(), attemptId, receipts, clocks.now(queue.account()));
            return true;
        }));
    }

    @Override
    public CompletableFuture<?> confirm(Queue queue, List<Delivery> deliveries, long spareMillis) {
        List<Confirmation> confirmations = new ArrayList<>(0);
        for (Delivery delivery : deliveries) {
            ClaimTrace trace = delivery.trace();
            if (trace != null && trace.unconfirmed()) {
                confirmations.add(new Confirmation(delivery.receipt(), trace.changeId()));
            }
        }
        if (confirmations.isEmpty()) {
            return NOTHING_TO_CONFIRM;
        }
        Reservation waiting = memory.reserve(deliveries.stream()
                .map(Delivery::message)
                .mapToLong(
                        message -> message.body().length + message.attributes().valueBytes())
                .sum());
        CompletableFuture<Boolean> confirmed = confirmWithRetries(queue, confirmations, CONFIRM_ATTEMPTS)
                .whenComplete((done, failure) -> {
                    if (failure != null || !done) {
                        confirmations.forEach(each -> unconfirmed.handedOut(each.changeId()));
                    }
                });
        failures.watch(confirmed, "Cannot confirm a last attempt");
        Clock clock = clocks.of(queue.account()); // if it is frozen, the wait uses up nothing
        long waitMillis = Math.min(clock.realMillisUntil(clock.now() + spareMillis), MAX_CONFIRM_WAIT_MILLIS);
        return confirmed
                .exceptionally(_ -> false)
                .completeOnTimeout(false, waitMillis, TimeUnit.MILLISECONDS)
                .thenRun(waiting::close);
    }

    private CompletableFuture<Boolean> confirmWithRetries(
            Queue queue, List<Confirmation> confirmations, int attemptsLeft) {
        CompletableFuture<Boolean> attempt = writer.submit(new ConfirmJob(queue, confirmations));
        return attempt.thenCompose(done -> done || attemptsLeft == 1
                ? attempt
                : attempt.thenComposeAsync(
                        _ -> confirmWithRetries(queue, confirmations, attemptsLeft - 1), CONFIRM_PAUSE));
    }

    @Override
    public CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, Consumer<List<Settled>> onCommit) {
        long bytes = archiveCost.ofDeleting(queue, receipts.size());
        return settle(queue, new SettleJob(queue, receipts, null, rule, bytes, onCommit));
    }

    @Override
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, Consumer<List<Settled>> onCommit) {
        if (changes.stream().anyMatch(VisibilityChange::takesBackReceive)) {
            return takeBacks.submit(new TakeBack(queue, changes, rule, onCommit));
        }
        List<Receipt> receipts = changes.stream().map(VisibilityChange::receipt).toList();
        return settle(queue, new SettleJob(queue, receipts, changes, rule, 0, onCommit));
    }

    private CompletableFuture<List<Settled>> settle(Queue queue, SettleJob job) {
        return writer.submit(job).thenCompose(results -> amendments.followDeadLetters(queue, job, results));
    }

    @Override
    public CompletableFuture<?> recordFailure(Queue queue, List<Receipt> receipts, String error) {
        return amendments.recordFailure(receipts, error);
    }

    @Override
    public long newestId(Queue queue, List<Channel> channels) {
        return queries.newestId(queue, channels);
    }

    @Override
    public CompletableFuture<Boolean> purgeSome(
            Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels, long newestId) {
        return longTransactions.submit(() -> {
            PurgeStep step = queue.isFifo()
                    ? fifoDeliveries.purgeSome(queue, consumerGroups, channels, newestId, clocks.now(queue.account()))
                    : deliveries.purgeSome(queue, consumerGroups, channels, newestId);
            for (ConsumerGroup group : consumerGroups) {
                List<Long> ids = step.ids().get(group.id());
                if (ids != null) {
                    commitOrder.afterCommit(() -> observer.purged(queue, group, ids));
                }
            }
            return !step.last();
        });
    }

    @Override
    public CompletableFuture<Integer> moveDueDeadLetters(Queue queue) {
        return dueDeadLetters.moveDue(queue);
    }

    @Override
    public CompletableFuture<?> awaitWrites(Queue queue) {
        return writer.submit(new CallbackJob<>(queue.id(), _ -> true));
    }

    @Override
    public List<MessageCounts> count(Queue queue, List<ConsumerGroup> consumerGroups, @Nullable Channel channel) {
        return queries.count(queue, consumerGroups, channel);
    }

    @Override
    public List<MessageCounts> countQueues(List<Queue> queues) {
        return queries.countQueues(queues);
    }

    @Override
    public long countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        return queries.countInFlight(queue, consumerGroup);
    }

    @Override
    public CompletableFuture<List<Long>> nextVisible(List<VisibilityWindow> windows) {
        return nextVisible.find(windows);
    }

    @Override
    public CompletableFuture<?> probe() {
        return writer.probe(standard::probe);
    }
}
