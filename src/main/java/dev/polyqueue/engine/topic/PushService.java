package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.message.store.JointWrite;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.topic.PushChange.Add;
import dev.polyqueue.engine.topic.PushChange.End;
import dev.polyqueue.engine.topic.PushChange.Postpone;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Stores published messages that cannot be delivered at once.
 *
 * <p>Each push has a due time. Leasing a push moves its due time to the end of the lease, and until then only the lease
 * holder settles it.
 *
 * <p>Calls return immediately, and concurrent writes are merged into batches. Futures fail with
 * {@link dev.polyqueue.engine.EngineException}.
 */
@Service
class PushService implements MeterBinder, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PushService.class);
    private static final long TOO_LARGE_PAUSE_MILLIS = 60_000;

    private final PushRepository repository;
    private final PushBatchService service;
    private final MessageService messages;
    private final BatchExecutor<PushJob> batches;
    private final TransactionExecutor shortTransactions;
    private final MemoryBudget memory;
    private final ClockGuard clockGuard;

    PushService(
            PushRepository repository,
            PushBatchService service,
            MessageService messages,
            TransactionExecutor shortTransactions,
            MemoryBudget memory,
            ClockGuard clockGuard,
            DatabaseTimeouts timeouts,
            Distribution distribution) {
        this.repository = repository;
        this.service = service;
        this.messages = messages;
        this.batches = new BatchExecutor<>("push", 1, _ -> 0, timeouts, distribution::isReachable, service::execute);
        this.shortTransactions = shortTransactions;
        this.memory = memory;
        this.clockGuard = clockGuard;
    }

    /**
     * Stores pushes and sends messages to queues, in one commit. Either part may be empty. Nothing is stored if the
     * change is {@link Add#isRefused refused}. Fails like {@link MessageService#send}.
     *
     * @param committed runs after the commit, before observers hear of the queue messages; not run if the change is
     *     refused
     */
    CompletableFuture<List<SentMessage>> add(Add add, List<SendRequest> toQueues, Runnable committed) {
        if (!toQueues.isEmpty()) {
            return messages.send(toQueues, jointly(add, committed));
        }
        CompletableFuture<Boolean> stored = add.pushes().isEmpty() && add.sequencing() == null && add.check() == null
                ? CompletableFuture.completedFuture(true)
                : memory.whileReserved(add.bytes(), () -> submit(add));
        return stored.thenApply(applied -> {
            if (applied) {
                committed.run();
            }
            return List.of();
        });
    }

    /** Finds each subscription's oldest due pushes, without reading their messages. */
    CompletableFuture<List<DuePush>> due(List<DuePush.Search> searches) {
        return submitUnlessEmpty(
                searches,
                wanted -> {
                    List<DuePush> found = repository.due(wanted);
                    if (!found.isEmpty()) {
                        clockGuard.hold(_ -> true); // an attempt discards a message that has expired
                    }
                    return found;
                },
                List.of());
    }

    /** Stores the new leases of due pushes. Completes with those that no other server has taken meanwhile. */
    CompletableFuture<List<DuePush>> lease(List<DuePush> pushes) {
        return submitUnlessEmpty(pushes, repository::lease, List.of());
    }

    /**
     * Reads the pushes' messages and returns them by ID, without deleted ones. The caller must have reserved the
     * memory.
     */
    CompletableFuture<Map<Long, Publication>> read(List<DuePush> pushes) {
        return submitUnlessEmpty(pushes, repository::read, Map.of());
    }

    /** Leases pushes and reads their messages in one transaction, see {@link #lease} and {@link #read}. */
    CompletableFuture<Map<PushLease, Publication>> leaseAndRead(List<DuePush> pushes) {
        return submitUnlessEmpty(
                pushes,
                wanted -> {
                    List<DuePush> leased = repository.lease(wanted);
                    Map<Long, Publication> read = repository.read(leased);
                    return leased.stream()
                            .map(DuePush::lease)
                            .collect(Collectors.toMap(
                                    lease -> lease, lease -> Objects.requireNonNull(read.get(lease.publicationId()))));
                },
                Map.of());
    }

    /**
     * Postpones a push that is too large for this server until a minute after {@code now}, so that another server can
     * take it.
     */
    CompletableFuture<Boolean> postponeTooLarge(DuePush push, Topic topic, long now) {
        log.warn(
                "Not enough memory to push a {}-byte message from topic {}. It will wait for a server"
                        + " with more memory. Raise -Xmx",
                push.bytes(),
                topic.key().name());
        return postpone(push.lease(), push.failures(), now + TOO_LARGE_PAUSE_MILLIS);
    }

    /**
     * Removes a push, and its message if this was the last push. False if the lease has expired and the push was leased
     * again.
     */
    CompletableFuture<Boolean> end(PushLease lease) {
        return submit(new End(lease));
    }

    /**
     * Removes a push and sends a message, in one commit. False as for {@link #end(PushLease)}; then nothing is sent.
     */
    CompletableFuture<Boolean> end(PushLease lease, List<SendRequest> toQueues) {
        return messages.send(toQueues, jointly(new End(lease), () -> {})).thenApply(sent -> !sent.isEmpty());
    }

    /** Postpones a push until it is due again. False as for {@link #end(PushLease)}. */
    CompletableFuture<Boolean> postpone(PushLease lease, FailureCounts failures, long dueAt) {
        return submit(new Postpone(lease, failures, dueAt));
    }

    /** Removes the pushes of a deleted subscription, a bounded number per call; completes with how many. */
    CompletableFuture<Integer> discard(long topicId, long subscriptionId) {
        return shortTransactions.submit(() -> repository.discard(topicId, subscriptionId));
    }

    private <R, T> CompletableFuture<T> submitUnlessEmpty(List<R> rows, Function<List<R>, T> statements, T nothing) {
        return rows.isEmpty()
                ? CompletableFuture.completedFuture(nothing)
                : shortTransactions.submit(() -> statements.apply(rows));
    }

    private JointWrite<PushChange> jointly(PushChange change, Runnable committed) {
        return new JointWrite<>(service, change, change.topicId(), change.rows(), change.bytes(), committed);
    }

    private CompletableFuture<Boolean> submit(PushChange change) {
        PushJob job = new PushJob(change);
        batches.submit(job);
        return job.future();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        batches.bindTo(registry);
    }

    @Override
    public void close() {
        batches.close();
    }
}
