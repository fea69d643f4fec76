package dev.polyqueue.engine.message.maintenance;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.citus.ShardRunner.Results;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.archive.ArchiveRepository;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.CheckedPayloads;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.Discarded;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.Expired;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.LockedMessageGroup;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.Move;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.transaction.CommitOrder;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;

/**
 * Removes data that is no longer needed. Each call is one bounded step and returns the number of rows removed, so that
 * the caller can pace itself. Several servers may run it at the same time. On Citus, a step has one transaction for
 * each worker, and leaves out workers that are down.
 */
@Service
public class MessageMaintenanceService {

    private static final long LATE_WRITES_MILLIS = 10_000;
    private static final long EMPTY_GROUP_MILLIS = 10_000;
    private static final Move BEFORE_ALL_MOVES = new Move(0, 0, 0, true);

    /** Longer than any API keeps a message. */
    private static final long REPLAY_RECORD_MILLIS = Duration.ofDays(15).toMillis();

    private final MessageMaintenanceRepository repository;
    private final MessageGroupRepository messageGroups;
    private final ArchiveRepository archives;
    private final ShardRunner shardRunner;
    private final TransactionRunner transactions;
    private final ClockRegistry clocks;
    private final ClockGuard clockGuard;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    /** The expiry time at which the next search starts, because the index before it may be full of dead entries. */
    private volatile long fifoStateRemovedUntil;

    private volatile Move lastMove = BEFORE_ALL_MOVES;

    /** The queue and the ID of the last payload that was checked. The ID is null after a queue's last page. */
    private long payloadQueue;

    private @Nullable Long lastPayload;

    /** Where the pass over a queue's payloads ends, so that a fast producer cannot keep it there. */
    private long endOfPass;

    MessageMaintenanceService(
            MessageMaintenanceRepository repository,
            MessageGroupRepository messageGroups,
            ArchiveRepository archives,
            ShardRunner shardRunner,
            TransactionRunner transactions,
            ClockRegistry clocks,
            ClockGuard clockGuard,
            CommitOrder commitOrder,
            MessageObserver observer) {
        this.repository = repository;
        this.messageGroups = messageGroups;
        this.archives = archives;
        this.shardRunner = shardRunner;
        this.transactions = transactions;
        this.clocks = clocks;
        this.clockGuard = clockGuard;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    /** A restore brings back rows that were removed before. */
    @EventListener(DatabaseReplacedEvent.class)
    void startOver() {
        fifoStateRemovedUntil = 0;
    }

    /** Removes messages whose retention period is over, except in accounts whose clock a test is changing. */
    public int removeExpired() {
        // The time is read before the settings, so a retention period that was raised by then is respected.
        return clocks.withStableClocks((times, accounts) -> {
            Archiving archiving = transactions.call(() -> archives.ofExpired(times::of));
            return expire(
                            consumerGroups(false, accounts),
                            times,
                            shard -> repository.deleteExpired(shard, times, archiving.in(shard)))
                    + expire(
                            consumerGroups(true, accounts),
                            times,
                            shard -> deleteExpiredFifo(shard, times, archiving.in(shard)));
        });
    }

    private int expire(
            List<MaintainedConsumerGroup> consumerGroups,
            Times times,
            Function<Shard<MaintainedConsumerGroup>, List<Expired>> delete) {
        return sum(remove(consumerGroups, shard -> {
            boolean isCurrent = clockGuard.holdAt(
                    clocks,
                    times,
                    account -> shard.rows().stream()
                            .anyMatch(group -> group.account().equals(account)));
            return isCurrent ? report(delete.apply(shard)) : 0;
        }));
    }

    private List<Expired> deleteExpiredFifo(Shard<MaintainedConsumerGroup> shard, Times times, Archiving archiving) {
        List<Expired> expired = new ArrayList<>();
        for (LockedMessageGroup group : repository.lockGroupsWithExpired(shard, times)) {
            long now = times.of(group.consumerGroup().account());
            int limit = archiving.maxMessages(MessageMaintenanceRepository.ROWS) - count(expired);
            if (limit == 0) {
                break;
            }
            expired.addAll(repository.deleteExpired(group, now, limit, archiving));
            messageGroups.updateHeads(
                    List.of(group.key()), now, now - group.consumerGroup().retention());
        }
        return expired;
    }

    /** Reports expired messages after the commit, and returns their number. */
    private int report(List<Expired> expired) {
        if (!expired.isEmpty()) {
            commitOrder.afterCommit(() -> expired.forEach(queue -> observer.expired(queue.queueId(), queue.ids())));
        }
        return count(expired);
    }

    private static int count(List<Expired> expired) {
        return expired.stream().mapToInt(queue -> queue.ids().size()).sum();
    }

    /** Removes what deleted or purged queues and consumer groups have left behind. */
    public int removeDiscarded() {
        long until = clocks.service().now() - LATE_WRITES_MILLIS;
        return sum(shardRunner.maintain(
                transactions.call(() -> repository.queuesWithDiscarded(until)),
                Long::longValue,
                shard -> List.of(deleteSomeRows(repository.lockDiscarded(shard, until)))));
    }

    /** Forgets the groups once nothing of them is left. */
    private int deleteSomeRows(Shard<Discarded> discarded) {
        int rows = repository.deleteSomeRows(discarded);
        if (rows > 0) {
            return rows;
        }
        return discarded.rows().stream()
                .mapToLong(Discarded::queueId)
                .distinct()
                .sorted() // so that two servers cannot deadlock
                .mapToInt(archives::deleteOrphans)
                .filter(archived -> archived > 0)
                .findFirst()
                .orElseGet(() -> repository.forget(discarded));
    }

    /**
     * Removes deduplication IDs and receive attempts that have expired, and message groups that have been empty for a
     * while.
     */
    public int removeExpiredFifoState() {
        long now = clocks.times().earliest();
        long from = Math.min(fifoStateRemovedUntil, now);
        Results<Integer> results = remove(
                consumerGroups(true),
                shard -> repository.deleteDeduplicationIds(shard, from, now)
                        + repository.deleteReceiveAttempts(shard, from, now)
                        + repository.deleteMessageGroups(shard, from - EMPTY_GROUP_MILLIS, now - EMPTY_GROUP_MILLIS));
        int removed = sum(results);
        if (removed == 0 && results.complete()) {
            fifoStateRemovedUntil = now - LATE_WRITES_MILLIS;
        }
        return removed;
    }

    /** Forgets where dead letters went once no late delete is expected, and the replays that must have expired. */
    public int removeOldDeadLetterAddresses() {
        long now = clocks.service().now();
        return sum(remove(
                Stream.concat(consumerGroups(false).stream(), consumerGroups(true).stream())
                        .toList(),
                shard -> repository.deleteDeadLetterAddresses(shard, now)
                        + repository.deleteReplayRecords(shard, now - REPLAY_RECORD_MILLIS)));
    }

    /** Removes the entries of {@code moved_delivery} whose deliveries are gone. */
    public int removeOldMoves() {
        Move last = lastMove;
        List<Move> moves = shardRunner
                .maintain(
                        consumerGroups(false),
                        MaintainedConsumerGroup::queueId,
                        shard -> repository.movesAfter(shard, last))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(Move::consumerGroupId).thenComparingLong(Move::id))
                .limit(MessageMaintenanceRepository.ROWS) // beyond that, a shard may have more than it has returned
                .toList();
        lastMove = moves.isEmpty() ? BEFORE_ALL_MOVES : moves.getLast();
        return sum(shardRunner.maintain(
                moves.stream().filter(move -> !move.current()).toList(),
                Move::queueId,
                shard -> shard.rows().stream().map(repository::deleteIfOutdated).toList()));
    }

    /**
     * Checks the next page of shared payloads, and removes those that no consumer group needs any more.
     *
     * @return the number of checked payloads; 0 after the last page of the last queue
     */
    public synchronized int removeSettledPayloads() {
        if (lastPayload == null) {
            long finished = payloadQueue;
            payloadQueue = shardRunner
                    .maintain(
                            consumerGroups(false),
                            MaintainedConsumerGroup::queueId,
                            shard -> repository.nextQueueWithPayloads(shard, finished))
                    .values()
                    .stream()
                    .min(Long::compare)
                    .orElse(0L);
            if (payloadQueue == 0) {
                return 0;
            }
        }
        long queueId = payloadQueue;
        long after = Objects.requireNonNullElse(lastPayload, 0L);
        List<CheckedPayloads> page = shardRunner
                .maintain(
                        List.of(queueId),
                        Long::longValue,
                        _ -> List.of(repository.deleteSettledPayloads(queueId, after)))
                .values();
        int checked = page.isEmpty() ? 0 : page.getFirst().count();
        if (lastPayload == null && checked > 0) {
            endOfPass = page.getFirst().newest();
        }
        lastPayload = checked > 0 && page.getFirst().last() < endOfPass
                ? page.getFirst().last()
                : null;
        return checked;
    }

    private List<MaintainedConsumerGroup> consumerGroups(boolean fifo) {
        return transactions.call(() -> repository.consumerGroups(fifo));
    }

    private List<MaintainedConsumerGroup> consumerGroups(boolean fifo, Predicate<String> accounts) {
        return consumerGroups(fifo).stream()
                .filter(group -> accounts.test(group.account()))
                .toList();
    }

    private Results<Integer> remove(
            List<MaintainedConsumerGroup> consumerGroups, ToIntFunction<Shard<MaintainedConsumerGroup>> statements) {
        return shardRunner.maintain(
                consumerGroups, MaintainedConsumerGroup::queueId, shard -> List.of(statements.applyAsInt(shard)));
    }

    private static int sum(Results<Integer> removed) {
        return removed.values().stream().mapToInt(Integer::intValue).sum();
    }
}
