package dev.polyqueue.engine.message.deadletter.move;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.move.DeadLetterRepository.NextDue;
import dev.polyqueue.engine.message.store.StatementWriter;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.DeadLetterPolicy;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.AlarmScheduler.Alarm;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Has the writer move the dead letters that {@linkplain DeadLetterPolicy#movesOnTimeout are due without a receive}:
 * before a claim on their target, before a read, and on a timer. It searches outside the writer, so that a slow search
 * holds up no other queue.
 *
 * <p>The timer polls twice a second. So that a long poll on the target need not wait for that, a queue's alarm is set
 * if one of its messages is about to become due. The poll sees most of these coming. This class also observes receives
 * and visibility changes, for the timeouts that end before the next poll.
 */
@Service
public class DueDeadLetterService implements MessageObserver {

    private static final FailureLog failures = new FailureLog(DueDeadLetterService.class);

    private static final long LOOK_AHEAD_MILLIS = 2_000;

    /** The pause is bounded, so that even after a slow poll, the next one begins within the look-ahead. */
    private static final Pacing POLL_PACING = Pacing.BACKGROUND.atMost(Duration.ofSeconds(1));

    /** Messages that become due in quick succession share an alarm. */
    private static final long MIN_ALARM_MILLIS = 10;

    private static final CompletableFuture<Integer> NONE = CompletableFuture.completedFuture(0);

    private final DeadLetterRouter router;
    private final DeadLetterRepository repository;
    private final DeadLetterMover mover;
    private final StatementWriter writer;
    private final TransactionExecutor shortTransactions;
    private final ShardRunner shardRunner;
    private final QueueCache queues;
    private final ClockRegistry clocks;
    private final AlarmScheduler alarms;
    private final Map<QueueKey, Alarm> alarmsByQueue = new ConcurrentHashMap<>();

    /** The queues whose last alarm is still being handled. */
    private final Set<QueueKey> busy = ConcurrentHashMap.newKeySet();

    DueDeadLetterService(
            DeadLetterRouter router,
            DeadLetterRepository repository,
            DeadLetterMover mover,
            StatementWriter writer,
            TransactionExecutor shortTransactions,
            ShardRunner shardRunner,
            QueueCache queues,
            ClockRegistry clocks,
            AlarmScheduler alarms) {
        this.router = router;
        this.repository = repository;
        this.mover = mover;
        this.writer = writer;
        this.shortTransactions = shortTransactions;
        this.shardRunner = shardRunner;
        this.queues = queues;
        this.clocks = clocks;
        this.alarms = alarms;
    }

    /**
     * Moves the messages that are now due to leave a queue or to arrive in it, and completes with their number. Leaves
     * those that another server is moving, whose target is locked, or that do not fit into the memory budget.
     */
    public CompletableFuture<Integer> moveDue(Queue queue) {
        return moveDue(List.of(queue));
    }

    /** Like {@link #moveDue(Queue)}, with one search for all the queues. */
    public CompletableFuture<Integer> moveDue(List<Queue> queues) {
        return queues.stream().anyMatch(router::mayHaveTimed)
                ? moveAll(() -> router.timedTouching(queues), clocks.times())
                : NONE;
    }

    /** Moves enough due messages into a consumer group for one claim, and completes with their number. */
    public CompletableFuture<Integer> moveDueInto(Queue queue, ConsumerGroup consumerGroup) {
        return router.mayHaveTimedInto(queue, consumerGroup)
                ? findAndMoveSome(() -> router.timedInto(queue, consumerGroup), clocks.times())
                : NONE;
    }

    /** @param dueBy fixed, so that a steady stream of dead letters cannot keep the caller waiting */
    private CompletableFuture<Integer> moveAll(Supplier<List<DeadLetterRoute>> routes, Times dueBy) {
        return findAndMoveSome(routes, dueBy)
                .thenCompose(moved -> moved == 0 ? NONE : moveAll(routes, dueBy).thenApply(more -> moved + more));
    }

    private CompletableFuture<Integer> findAndMoveSome(Supplier<List<DeadLetterRoute>> routes, Times dueBy) {
        return shortTransactions
                .submit(() -> shardRunner
                        .split(routes.get(), route -> route.source().id())
                        .stream()
                        .flatMap(shard -> findDue(shard, dueBy).stream())
                        .toList())
                .thenCompose(this::moveSome);
    }

    @Scheduled(fixedDelay = 500, initialDelay = 500)
    void poll() {
        POLL_PACING.repeat(() -> {
            Times times = clocks.times();
            List<DeadLetterRoute> due = shardRunner
                    .poll(router.timed(), route -> route.source().id(), shard -> findDue(shard, times))
                    .values();
            return moveSome(due).join();
        });
    }

    /** Returns the routes on which a message is due, and sets the alarms of those on which one soon will be. */
    private List<DeadLetterRoute> findDue(Shard<DeadLetterRoute> shard, Times times) {
        List<NextDue> found = repository.nextDue(shard, times, LOOK_AHEAD_MILLIS);
        found.stream()
                .filter(next -> !next.isDue(times))
                .forEach(next -> expect(next.route().source(), next.dueAt()));
        return found.stream()
                .filter(next -> next.isDue(times))
                .map(NextDue::route)
                .toList();
    }

    /**
     * Moves one portion on each route in turn. The jobs belong to the target queue, so with several writers, a
     * claim there waits for a move that is already running.
     */
    private CompletableFuture<Integer> moveSome(List<DeadLetterRoute> routes) {
        CompletableFuture<Integer> total = NONE;
        for (DeadLetterRoute route : routes) {
            total = total.thenCompose(before -> writer.write(
                            route.target().queue().id(),
                            route.source().id(),
                            () -> mover.moveDue(route, clocks.now(route.source().account())))
                    .thenApply(moved -> before + moved));
        }
        return total;
    }

    @Override
    public void received(Receive request, List<Delivery> deliveries) {
        if (request.queue().deadLetterPolicy().movesOnTimeout()) {
            deliveries.forEach(delivery -> expectIfLastReceive(request.queue(), delivery.receipt()));
        }
    }

    @Override
    public void visibilityChanged(Queue queue, List<VisibilityChange> changes, List<Settled> results) {
        for (Settled result : results) {
            Receipt receipt = result.receipt();
            if (receipt != null && queue.deadLetterPolicy().movesOnTimeout()) {
                expectIfLastReceive(queue, receipt);
            }
        }
    }

    private void expectIfLastReceive(Queue queue, Receipt receipt) {
        if (receipt.isLastReceive(queue)) {
            expect(queue, receipt.visibleAt());
        }
    }

    /** Sets a queue's alarm, unless a later poll will see the time coming. */
    private void expect(Queue queue, long dueAt) {
        long realMillis = clocks.of(queue.account()).realMillisUntil(dueAt);
        if (realMillis <= LOOK_AHEAD_MILLIS) {
            setAlarm(queue.key(), realMillis);
        }
    }

    private void setAlarm(QueueKey queue, long realMillis) {
        alarmsByQueue
                .computeIfAbsent(queue, key -> alarms.create(clocks.service(), () -> onAlarm(key)))
                .setNoLaterThan(clocks.service().now() + Math.max(realMillis, MIN_ALARM_MILLIS));
    }

    /** If this fails, the next poll tries again. */
    private void onAlarm(QueueKey queue) {
        alarmsByQueue.remove(queue);
        if (busy.add(queue)) {
            CompletableFuture<?> done = moveAll(
                            () -> router.timedTouching(
                                    queues.find(queue).stream().toList()),
                            clocks.times())
                    .whenComplete((_, _) -> busy.remove(queue));
            failures.watch(done, "Cannot move the dead letters of the queue {}", queue.name());
        } else {
            setAlarm(queue, 0);
        }
    }
}
