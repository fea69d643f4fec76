package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.message.Attempt;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Claim;
import dev.polyqueue.engine.message.ClaimResult;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.DeliveryStore;
import dev.polyqueue.engine.message.JointWrite;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.MessageStore;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.VisibilityWindow;
import dev.polyqueue.engine.message.WriteListener;
import dev.polyqueue.engine.message.fifo.ReceiveAttempts;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.standard.StandardMessages;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.CommitOrder;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Keeps messages in PostgreSQL. Each change becomes a job for the writer, which commits concurrent jobs together. Work
 * that may read a whole queue gets a transaction of its own, so that it does not hold up the writer.
 */
@Service
class DatabaseMessageStore implements MessageStore, DeliveryStore {

    private static final Logger log = LoggerFactory.getLogger(DatabaseMessageStore.class);

    /** How often a claim is tried while unread responses fill the memory budget. Then its receivers are throttled. */
    private static final int MEMORY_ATTEMPTS = 100;

    private static final Executor MEMORY_PAUSE =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    private static final int MAX_DEAD_LETTERS_PER_STEP = 1_000;

    private final BatchExecutor<MessageJob<?>> writer;
    private final StandardMessages standard;
    private final MessageQueryService queries;
    private final ReceiveAttempts attempts;
    private final DeliveryRepository deliveries;
    private final DueDeadLetters dueDeadLetters;
    private final TransactionExecutor longTransactions;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;
    private final MemoryBudget memory;
    private final Clocks clocks;

    DatabaseMessageStore(
            BatchExecutor<MessageJob<?>> writer,
            StandardMessages standard,
            MessageQueryService queries,
            ReceiveAttempts attempts,
            DeliveryRepository deliveries,
            DueDeadLetters dueDeadLetters,
            TransactionExecutor longTransactions,
            CommitOrder commitOrder,
            MessageObserver observer,
            MemoryBudget memory,
            Clocks clocks) {
        this.writer = writer;
        this.standard = standard;
        this.queries = queries;
        this.attempts = attempts;
        this.deliveries = deliveries;
        this.dueDeadLetters = dueDeadLetters;
        this.longTransactions = longTransactions;
        this.commitOrder = commitOrder;
        this.observer = observer;
        this.memory = memory;
        this.clocks = clocks;
    }

    @Override
    public CompletableFuture<List<SentMessage>> send(
            List<Queue> queues,
            List<RoutedMessage> messages,
            @Nullable JointWrite<?> joint,
            WriteListener<List<SentMessage>> listener) {
        SendJob job = new SendJob(queues, messages, joint, listener);
        return memory.whileReserved(job.memory(), () -> submit(job));
    }

    /**
     * Before a claim on a dead-letter group, or on an MNS queue, moves the dead letters that are due to arrive there.
     */
    @Override
    public void claim(Claim claim) {
        ConsumerGroup consumerGroup = claim.consumerGroup();
        Queue queue = claim.queue();
        ConsumerGroup source = consumerGroup.deadLettersOf() == null
                ? null
                : queue.consumerGroup(consumerGroup.deadLettersOf()).orElse(null);
        if (source != null && queue.maxReceiveCount(source) > 0) {
            claimAfter(deadLetterSome(queue, source, consumerGroup, queue.maxReceiveCount(source)), claim);
        } else if (queue.key().provider().deadLettersOnTimeout()) {
            claimAfter(dueDeadLetters.moveSomeTo(queue), claim);
        } else {
            submitClaim(new ClaimJob(claim, observer), MEMORY_ATTEMPTS);
        }
    }

    private void claimAfter(CompletableFuture<Integer> move, Claim claim) {
        move.whenComplete((moved, failure) -> {
            if (failure == null) {
                submitClaim(new ClaimJob(claim, observer), MEMORY_ATTEMPTS);
            } else {
                claim.failed(
                        EngineException.causeOf(failure) instanceof EngineException known
                                ? known
                                : new StoreUnavailableException(failure));
            }
        });
    }

    /** Submits a claim, and submits it again after a pause if the memory budget had no room for the next message. */
    private void submitClaim(ClaimJob job, int attemptsLeft) {
        job.future()
                .handle((result, failure) -> {
                    if (failure != null) {
                        job.failReceivers((RuntimeException) failure);
                    } else if (!job.lacksMemory(result)) {
                        job.deliver(result);
                    } else if (attemptsLeft > 1) {
                        MEMORY_PAUSE.execute(() -> repeatClaim(job, result, attemptsLeft - 1));
                    } else {
                        job.failReceivers(new OverloadedException());
                    }
                    return true;
                })
                .exceptionally(bug -> {
                    log.error("Cannot answer the receivers of a claim", bug);
                    return false;
                });
        writer.submit(job);
    }

    /** Ends the claim instead if one of its receivers has left. The next claim then serves the others. */
    private void repeatClaim(ClaimJob job, ClaimResult nothing, int attemptsLeft) {
        if (job.isWanted()) {
            submitClaim(job.again(), attemptsLeft);
        } else {
            job.deliver(nothing);
        }
    }

    @Override
    public CompletableFuture<Attempt> repeatAttempt(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, long timeoutMillis) {
        return submit(new CallbackJob<Attempt>(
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
        return submit(new CallbackJob<>(queue.id(), job -> {
            attempts.remember(queue.id(), consumerGroup.id(), attemptId, receipts, clocks.now(queue.account()));
            return true;
        }));
    }

    @Override
    public CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, WriteListener<List<Settled>> listener) {
        return submit(new SettleJob(queue, receipts, null, rule, listener));
    }

    @Override
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, WriteListener<List<Settled>> listener) {
        List<Receipt> receipts = changes.stream().map(VisibilityChange::receipt).toList();
        return submit(new SettleJob(queue, receipts, changes, rule, listener));
    }

    @Override
    public CompletableFuture<List<Long>> purge(
            Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels) {
        return longTransactions.submit(() -> deliveries.purge(queue, consumerGroups, channels));
    }

    @Override
    public CompletableFuture<Integer> deadLetter(
            Queue queue, ConsumerGroup consumerGroup, ConsumerGroup deadLetterGroup, int maxReceiveCount) {
        return deadLetterSome(queue, consumerGroup, deadLetterGroup, maxReceiveCount)
                .thenCompose(moved -> moved < MAX_DEAD_LETTERS_PER_STEP
                        ? CompletableFuture.completedFuture(moved)
                        : deadLetter(queue, consumerGroup, deadLetterGroup, maxReceiveCount)
                                .thenApply(more -> moved + more));
    }

    @Override
    public CompletableFuture<Integer> moveDueDeadLetters(Queue queue) {
        return dueDeadLetters.moveFromAndTo(queue);
    }

    private CompletableFuture<Integer> deadLetterSome(
            Queue queue, ConsumerGroup consumerGroup, ConsumerGroup deadLetterGroup, int maxReceiveCount) {
        return longTransactions.submit(() -> {
            List<Long> moved = deliveries.moveExhausted(
                    queue,
                    consumerGroup.id(),
                    deadLetterGroup.id(),
                    maxReceiveCount,
                    clocks.now(queue.account()),
                    MAX_DEAD_LETTERS_PER_STEP);
            if (!moved.isEmpty()) {
                DeadLetterTarget target = new DeadLetterTarget(queue, deadLetterGroup.id(), maxReceiveCount, null);
                commitOrder.afterCommit(() -> observer.deadLettered(queue, consumerGroup, target, moved, moved));
            }
            return moved.size();
        });
    }

    @Override
    public CompletableFuture<?> awaitWrites(Queue queue) {
        return submit(new CallbackJob<>(queue.id(), job -> true));
    }

    @Override
    public CompletableFuture<MessageCounts> count(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return moveDueDeadLetters(queue).thenCompose(moved -> queries.count(queue, consumerGroup, channel));
    }

    @Override
    public CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        return queries.countInFlight(queue, consumerGroup);
    }

    @Override
    public CompletableFuture<List<Long>> nextVisible(List<VisibilityWindow> windows) {
        return queries.nextVisible(windows);
    }

    @Override
    public CompletableFuture<?> probe() {
        return CompletableFuture.allOf(writer.probeKeys().stream()
                .map(key -> submit(new CallbackJob<>(key, job -> {
                    standard.probe();
                    return true;
                })))
                .toArray(CompletableFuture[]::new));
    }

    private <T> CompletableFuture<T> submit(MessageJob<T> job) {
        writer.submit(job);
        return job.future();
    }
}
