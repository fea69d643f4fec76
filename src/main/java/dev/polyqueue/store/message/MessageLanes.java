package dev.polyqueue.store.message;

import dev.polyqueue.engine.message.Attempt;
import dev.polyqueue.engine.message.Browse;
import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Claim;
import dev.polyqueue.engine.message.Claim.Demand;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.MessageStore;
import dev.polyqueue.engine.message.Messages.SentMessage;
import dev.polyqueue.engine.message.Messages.Shipment;
import dev.polyqueue.engine.message.Peeked;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.UniqueIds;
import dev.polyqueue.store.cluster.ClusterLock;
import dev.polyqueue.store.message.Lane.Job;
import dev.polyqueue.store.message.LaneMeters.LaneFigures;
import dev.polyqueue.store.message.SendLane.SendJob;
import dev.polyqueue.store.message.SettleJob.Item;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The message store: routes each kind of call to its lane. */
public final class MessageLanes implements MessageStore, AutoCloseable {

    private static final int CLAIM_WORKERS = 2;
    private static final int MAX_PER_STEP = 5_000;

    private final Clocks clocks;
    private final Lane<Job<?>> writes;
    private final Lane<SettleJob> fifoSettles;
    private final SendLane send;
    private final FifoSendLane fifoSend;
    private final ClaimLane claims;
    private final ClaimLane fifoClaims;
    private final QueryLane queryLane;
    private final QueryLane countLane;
    private final QueryLane searchLane;
    private final QueryLane attemptLane;
    private final QueryLane maintenanceLane;
    private final QueryLane claimWrites;
    private final List<Lane<?>> lanes;
    private final Attempts attempts;
    private final CountCache counts;
    private final MessageCache cache;

    /** @param lock tells whether messages can be received from memory */
    public MessageLanes(
            LaneConnections connections, Clocks clocks, UniqueIds ids, MessageObserver observer, ClusterLock lock) {
        this.clocks = clocks;
        this.claimWrites = new QueryLane("claim-write", connections.quick());
        this.cache = new MessageCache(clocks, claimWrites);
        lock.listen(cache);
        this.writes =
                new Lane<>("write", connections.durable(), (connection, batch) -> write(connection, batch, clocks));
        this.send = new SendLane(writes::submit, ids, cache);
        this.fifoSend = new FifoSendLane(connections.durable(), clocks, ids, cache);
        this.fifoSettles = new Lane<>(
                "fifo-settle",
                connections.durable(),
                (connection, batch) -> SettleJob.run(connection, batch, clocks.times(), FifoSettlement::settle));
        this.claims =
                new ClaimLane("claim", CLAIM_WORKERS, connections.quick(), new StandardClaims(clocks, cache, observer));
        this.fifoClaims = new ClaimLane("fifo-claim", 1, connections.quick(), new FifoClaims(clocks, cache, observer));
        this.queryLane = new QueryLane("look", connections.quick());
        this.countLane = new QueryLane("count", connections.quick());
        this.searchLane = new QueryLane("search", connections.quick());
        this.attemptLane = new QueryLane("attempt", connections.durable());
        this.maintenanceLane = new QueryLane("housework", connections.durable());
        this.lanes = List.of(
                writes,
                fifoSend.lane(),
                fifoSettles,
                queryLane,
                countLane,
                searchLane,
                attemptLane,
                maintenanceLane,
                claimWrites);
        this.attempts = new Attempts(clocks);
        this.counts = new CountCache(countLane, clocks);
    }

    /**
     * Stores, deletes and hides messages of standard queues in one lane, so that sends and deletions share commits. A commit must reach
     * the disk, which takes longer than the statements.
     */
    static void write(Connection connection, List<Job<?>> batch, Clocks clocks) throws SQLException {
        List<SendJob> sends = new ArrayList<>();
        List<SettleJob> settles = new ArrayList<>(0);
        for (Job<?> job : batch) {
            if (job instanceof SendJob send) {
                sends.add(send);
            } else {
                settles.add((SettleJob) job);
            }
        }
        if (!sends.isEmpty()) {
            SendLane.run(
                    connection,
                    sends,
                    settles.stream().flatMap(settle -> settle.items().stream()).toList());
        }
        if (!settles.isEmpty()) {
            SettleJob.run(connection, settles, clocks.times(), StandardSettlement::settle);
        }
    }

    @Override
    public CompletableFuture<List<SentMessage>> send(List<Shipment> shipments, List<List<ConsumerGroup>> recipients) {
        return shipments.get(0).queue().isFifo() ? fifoSend.send(shipments) : send.send(shipments, recipients, clocks);
    }

    @Override
    public void invalidate(int groupId) {
        cache.invalidate(groupId);
    }

    /** Completes when the tables know all receives that were made so far from the queues of some accounts. */
    public CompletableFuture<?> written(Collection<String> accounts) {
        return cache.written(accounts);
    }

    /** Runs a change of a group's messages during which none is received from memory. */
    public <T> T change(Queue queue, Supplier<T> change) {
        return cache.change(queue, change);
    }

    @Override
    public void claim(QueueKind kind, Claim claim) {
        ClaimLane lane = kind == QueueKind.FIFO ? fifoClaims : claims;
        if (!cache.isUsable(claim.groupId())) {
            lane.submit(claim, null);
            return;
        }
        Demand demand = claim.demand();
        if (demand != null) {
            List<List<Delivery>> shares = cache.take(demand);
            if (shares == null || shares.isEmpty()) {
                lane.submit(claim, demand);
            } else {
                claim.claimed(shares);
            }
        }
    }

    @Override
    public CompletableFuture<Attempt> repeat(Queue queue, ConsumerGroup group, String attemptId, long timeoutMillis) {
        return cache.written(group.id())
                .thenCompose(written -> attemptLane.run(
                        connection -> attempts.repeat(connection, queue, group, attemptId, timeoutMillis)))
                .whenComplete((attempt, failure) -> cache.invalidate(group.id()));
    }

    @Override
    public CompletableFuture<Boolean> remember(
            Queue queue, ConsumerGroup group, String attemptId, List<Receipt> receipts) {
        return attemptLane.run(connection -> attempts.remember(connection, queue, group, attemptId, receipts));
    }

    @Override
    public CompletableFuture<List<Settled>> delete(Queue queue, List<Receipt> receipts, ReceiptRule rule) {
        return cache.delete(queue, receipts, unwritten -> {
            CompletableFuture<List<Settled>> deleted = settle(queue, Item.deletions(receipts, rule, unwritten));
            return queue.isFifo() && unwritten.size() < receipts.size()
                    ? deleted.whenComplete((settled, failure) ->
                            cache.invalidate(queue.primary().id()))
                    : deleted;
        });
    }

    @Override
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule) {
        int groupId = queue.primary().id();
        return cache.written(
                        groupId, changes.stream().map(VisibilityChange::receipt).toList())
                .thenCompose(written -> settle(queue, Item.changes(changes, rule)))
                .whenComplete((settled, failure) -> {
                    if (changes.stream().anyMatch(change -> change.timeoutMillis() < GroupCache.VALID_MILLIS)) {
                        cache.invalidate(groupId);
                    }
                });
    }

    @Override
    public CompletableFuture<List<Peeked>> peek(Queue queue, ConsumerGroup group, int limit) {
        return cache.written(group.id())
                .thenCompose(written -> queryLane.run(connection -> {
                    long now = clocks.now(queue.account());
                    return QueryStatements.peek(connection, queue, group.id(), now, sentAfter(queue, now), limit);
                }));
    }

    /**
     * Runs in the lane for counts, which may also take long, so that it does not delay queries for waiting receivers.
     */
    @Override
    public CompletableFuture<List<Browsed>> browse(Queue queue, ConsumerGroup group, Browse browse) {
        return cache.written(group.id())
                .thenCompose(written -> countLane.run(connection -> {
                    long now = clocks.now(queue.account());
                    return QueryStatements.browse(connection, queue, group.id(), browse, now, sentAfter(queue, now));
                }));
    }

    /** Runs a short query for a search, after all claims of the group so far. */
    <T> CompletableFuture<T> search(ConsumerGroup group, QueryLane.Query<T> query) {
        return cache.written(group.id()).thenCompose(written -> searchLane.run(query));
    }

    @Override
    public CompletableFuture<MessageCounts> count(Queue queue, ConsumerGroup group, @Nullable Channel channel) {
        return cache.written(group.id()).thenCompose(written -> counts.count(queue, group, channel));
    }

    @Override
    public CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup group) {
        return cache.written(group.id()).thenCompose(written -> counts.countInFlight(queue, group));
    }

    @Override
    public CompletableFuture<Long> size(Queue queue, ConsumerGroup group, @Nullable Channel channel) {
        return counts.size(queue, group, channel);
    }

    @Override
    public CompletableFuture<List<String>> channels(Queue queue, ConsumerGroup group) {
        long sentAfter = sentAfter(queue, clocks.now(queue.account()));
        return queryLane.run(connection -> QueryStatements.channels(connection, group.id(), sentAfter));
    }

    @Override
    public CompletableFuture<Boolean> purge(Queue queue, List<ConsumerGroup> groups, List<Channel> channels) {
        List<Integer> ids = groups.stream().map(ConsumerGroup::id).toList();
        return maintenanceLane.run(connection -> SettleStatements.purge(connection, ids, channels) > 0);
    }

    @Override
    public CompletableFuture<List<Long>> deadLetter(
            Queue queue, ConsumerGroup group, ConsumerGroup deadLetterGroup, int maxReceiveCount) {
        return maintenanceLane.run(connection -> {
            List<Long> moved = new ArrayList<>();
            List<Long> step;
            do {
                long now = clocks.now(queue.account());
                step = SettleStatements.moveExhausted(
                        connection, group.id(), deadLetterGroup.id(), maxReceiveCount, now, MAX_PER_STEP);
                moved.addAll(step);
            } while (step.size() == MAX_PER_STEP);
            return moved;
        });
    }

    @Override
    public CompletableFuture<List<Long>> nextVisible(List<Place> places) {
        List<@Nullable Long> known = places.stream().map(cache::nextVisible).toList();
        List<Place> unknown = IntStream.range(0, places.size())
                .filter(i -> known.get(i) == null)
                .mapToObj(places::get)
                .toList();
        if (unknown.isEmpty()) {
            return CompletableFuture.completedFuture(known);
        }
        return queryLane.run(connection -> {
            Iterator<Long> found =
                    QueryStatements.nextVisible(connection, unknown).iterator();
            return known.stream()
                    .map(next -> next == null ? found.next() : next)
                    .toList();
        });
    }

    List<LaneFigures> figures() {
        return Stream.concat(lanes.stream().map(Lane::figures), Stream.of(claims.figures(), fifoClaims.figures()))
                .toList();
    }

    @Override
    public void close() {
        cache.close();
        claims.close();
        fifoClaims.close();
        lanes.forEach(Lane::close);
    }

    /** Messages that were sent at this time or earlier have expired. */
    private static long sentAfter(Queue queue, long now) {
        return now - queue.settings().retention().toMillis();
    }

    private CompletableFuture<List<Settled>> settle(Queue queue, List<Item> items) {
        SettleJob job = new SettleJob(queue.account(), items);
        if (queue.isFifo()) {
            fifoSettles.submit(job);
        } else {
            writes.submit(job);
        }
        return job.future();
    }
}
