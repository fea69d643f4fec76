package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.message.Attempt;
import dev.polyqueue.engine.message.Browse;
import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Claim;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.JointWrite;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.MessageStore;
import dev.polyqueue.engine.message.Peeked;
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
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.transaction.CommitOrder;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Keeps messages in PostgreSQL. Changes go to the {@link MessageWriter}, except those that may read a whole queue. */
@Component("messageStore")
class DatabaseMessageStore implements MessageStore {

    private static final int MAX_DEAD_LETTERS_PER_STEP = 1_000;

    private final MessageWriter writer;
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
            MessageWriter writer,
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
        return writer.send(new SendJob(queues, messages, joint, listener));
    }

    /** Before a claim on a dead-letter group, or on a dead-letter queue of MNS, moves the messages there that are due. */
    @Override
    public void claim(Claim claim) {
        ConsumerGroup consumerGroup = claim.consumerGroup();
        Queue queue = claim.queue();
        ConsumerGroup source = consumerGroup.deadLettersOf() == null
                ? null
                : queue.consumerGroup(consumerGroup.deadLettersOf()).orElse(null);
        if (source != null && queue.maxReceiveCount(source) > 0) {
            claimAfter(deadLetterSome(queue, source, consumerGroup, queue.maxReceiveCount(source)), claim);
        } else if (queue.key().dialect().deadLettersOnTimeout()) {
            claimAfter(dueDeadLetters.moveSomeTo(queue), claim);
        } else {
            writer.claim(claim);
        }
    }

    private void claimAfter(CompletableFuture<Integer> move, Claim claim) {
        move.whenComplete((moved, failure) -> {
            if (failure == null) {
                writer.claim(claim);
            } else {
                claim.failed(
                        EngineException.causeOf(failure) instanceof EngineException known
                                ? known
                                : new StoreUnavailableException(failure));
            }
        });
    }

    @Override
    public CompletableFuture<Attempt> repeat(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, long timeoutMillis) {
        return writer.submit(new CallbackJob<Attempt>(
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
    public CompletableFuture<Boolean> remember(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, List<Receipt> receipts) {
        return writer.submit(new CallbackJob<>(queue.id(), job -> {
            attempts.remember(queue.id(), consumerGroup.id(), attemptId, receipts, clocks.now(queue.account()));
            return true;
        }));
    }

    @Override
    public CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, WriteListener<List<Settled>> listener) {
        return writer.submit(new SettleJob(queue, receipts, null, rule, listener));
    }

    @Override
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, WriteListener<List<Settled>> listener) {
        List<Receipt> receipts = changes.stream().map(VisibilityChange::receipt).toList();
        List<Long> timeouts =
                changes.stream().map(VisibilityChange::timeoutMillis).toList();
        return writer.submit(new SettleJob(queue, receipts, timeouts, rule, listener));
    }

    @Override
    public CompletableFuture<Boolean> purge(Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels) {
        return longTransactions.submit(() -> deliveries.purge(queue, consumerGroups, channels) > 0);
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
        return writer.submit(new CallbackJob<>(queue.id(), job -> true));
    }

    @Override
    public CompletableFuture<List<Peeked>> peek(Queue queue, ConsumerGroup consumerGroup, int limit) {
        return moveDueDeadLetters(queue).thenCompose(moved -> queries.peek(queue, consumerGroup, limit));
    }

    @Override
    public CompletableFuture<List<Browsed>> browse(Queue queue, ConsumerGroup consumerGroup, Browse browse) {
        return queries.browse(queue, consumerGroup, browse);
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
    public CompletableFuture<Long> size(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return queries.size(queue, consumerGroup, channel);
    }

    @Override
    public CompletableFuture<List<String>> channels(Queue queue, ConsumerGroup consumerGroup) {
        return queries.channels(queue, consumerGroup);
    }

    @Override
    public CompletableFuture<List<Long>> nextVisible(List<VisibilityWindow> windows) {
        return queries.nextVisible(windows);
    }
}
