package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.citus.Shards;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.message.deadletter.DeadLetterMover;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueLoader;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Moves MNS dead letters, which are due when their last visibility timeout ends even if nobody receives from their
 * queue. It runs twice a second, and before anybody looks at the source or the target. The moves are jobs of the
 * writer, so a caller also waits for a move that is already running.
 */
@Service
class DueDeadLetters {

    private static final CompletableFuture<Integer> NONE = CompletableFuture.completedFuture(0);

    /** @param changes see {@link QueueCache#changes} */
    private record Routes(long changes, List<DeadLetterRoute> all) {}

    private final DeadLetterMover mover;
    private final BatchExecutor<MessageJob<?>> writer;
    private final TransactionExecutor shortTransactions;
    private final Shards shards;
    private final QueueLoader loader;
    private final QueueCache queues;
    private final Clocks clocks;
    private final MessageObserver observer;
    private final ObjectProvider<Receivers> receivers;

    private volatile @Nullable Routes known;

    /** @param receivers looked up lazily, because they depend on the store, which depends on this class */
    DueDeadLetters(
            DeadLetterMover mover,
            BatchExecutor<MessageJob<?>> writer,
            TransactionExecutor shortTransactions,
            Shards shards,
            QueueLoader loader,
            QueueCache queues,
            Clocks clocks,
            MessageObserver observer,
            ObjectProvider<Receivers> receivers) {
        this.mover = mover;
        this.writer = writer;
        this.shortTransactions = shortTransactions;
        this.shards = shards;
        this.loader = loader;
        this.queues = queues;
        this.clocks = clocks;
        this.observer = observer;
        this.receivers = receivers;
    }

    @Scheduled(fixedDelay = 500, initialDelay = 500)
    void moveAll() {
        Pacing.BACKGROUND.repeat(() -> {
            List<DeadLetterRoute> due = shards.poll(
                            routes().join(),
                            route -> route.source().id(),
                            shard -> mover.withDue(shard, clocks.times()))
                    .values();
            return moveInTurn(due, false).join();
        });
    }

    /** Moves the dead letters that are due to leave a queue or to arrive in it; completes with their number. */
    CompletableFuture<Integer> moveFromAndTo(Queue queue) {
        return queue.key().provider().deadLettersOnTimeout() ? move(route -> route.touches(queue.key()), true) : NONE;
    }

    /** Moves enough due dead letters into a queue for one receive; completes with their number. */
    CompletableFuture<Integer> moveSomeTo(Queue queue) {
        return move(route -> route.target().queue().key().equals(queue.key()), false);
    }

    /**
     * Moves the due dead letters of the wanted routes. If there are no such routes, the cache usually answers alone.
     *
     * @param untilDone false for only one step on each route
     */
    private CompletableFuture<Integer> move(Predicate<DeadLetterRoute> wanted, boolean untilDone) {
        return routes().thenCompose(all -> {
            List<DeadLetterRoute> routes = all.stream().filter(wanted).toList();
            return routes.isEmpty()
                    ? NONE
                    : shortTransactions.submit(() -> withDue(routes)).thenCompose(due -> moveInTurn(due, untilDone));
        });
    }

    private List<DeadLetterRoute> withDue(List<DeadLetterRoute> routes) {
        return shards.split(routes, route -> route.source().id()).stream()
                .flatMap(shard -> mover.withDue(shard, clocks.times()).stream())
                .toList();
    }

    private CompletableFuture<Integer> moveInTurn(List<DeadLetterRoute> routes, boolean untilDone) {
        CompletableFuture<Integer> total = NONE;
        for (DeadLetterRoute route : routes) {
            total = total.thenCompose(before -> moveOn(route, before, untilDone));
        }
        return total;
    }

    private CompletableFuture<Integer> moveOn(DeadLetterRoute route, int before, boolean untilDone) {
        String account = route.source().account();
        long startedAt = clocks.now(account);
        DeadLetterJob job = new DeadLetterJob(route, () -> mover.moveSome(route, clocks.now(account)), observer);
        writer.submit(job);
        return job.future().thenCompose(moved -> {
            if (moved.ids().isEmpty()) {
                return CompletableFuture.completedFuture(before);
            }
            receivers
                    .getObject()
                    .wake(route.target().queue(), route.target().queue().primary(), startedAt);
            if (route.source().isFifo()) { // the next message of the group is free
                receivers.getObject().wake(route.source(), route.source().primary(), startedAt);
            }
            int total = before + moved.ids().size();
            return untilDone ? moveOn(route, total, true) : CompletableFuture.completedFuture(total);
        });
    }

    private CompletableFuture<List<DeadLetterRoute>> routes() {
        Routes routes = known;
        return routes != null && routes.changes == queues.changes()
                ? CompletableFuture.completedFuture(routes.all)
                : shortTransactions.submit(this::loadRoutes);
    }

    private List<DeadLetterRoute> loadRoutes() {
        long changes = queues.changes();
        Routes loaded = known;
        if (loaded != null && loaded.changes == changes) {
            return loaded.all; // an earlier request has just loaded them
        }
        List<DeadLetterRoute> routes = new ArrayList<>();
        for (Queue source : loader.withDeadLettersOnTimeout()) {
            DeadLetterTarget target = DeadLetterTarget.of(source, source.primary(), queues);
            if (target != null) {
                routes.add(new DeadLetterRoute(source, target));
            }
        }
        known = new Routes(changes, routes);
        return routes;
    }
}
