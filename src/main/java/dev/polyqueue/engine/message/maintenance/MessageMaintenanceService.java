package dev.polyqueue.engine.message.maintenance;

import dev.polyqueue.engine.database.CommitOrder;
import dev.polyqueue.engine.database.DatabaseTimeouts;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.Expired;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.LockedMessageGroup;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.Move;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Clocks.Times;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Removes data that is no longer needed. Each call is one bounded step and returns the number of rows removed, so that the caller can
 * pace itself. Several servers may do this at the same time.
 */
@Service
@Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
public class MessageMaintenanceService {

    private static final long LATE_WRITES_MILLIS = 10_000;
    private static final long EMPTY_GROUP_MILLIS = 10_000;
    private static final Move BEFORE_ALL_MOVES = new Move(0, 0, true);

    private final MessageMaintenanceRepository repository;
    private final MessageGroupRepository messageGroups;
    private final Clocks clocks;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    /** The expiry time at which the next search starts, because the index before it may be full of dead entries. */
    private volatile long windowsRemovedUntil;

    private volatile Move lastMove = BEFORE_ALL_MOVES;
    private volatile long lastPayloadQueue;

    MessageMaintenanceService(
            MessageMaintenanceRepository repository,
            MessageGroupRepository messageGroups,
            Clocks clocks,
            CommitOrder commitOrder,
            MessageObserver observer) {
        this.repository = repository;
        this.messageGroups = messageGroups;
        this.clocks = clocks;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    /** Removes messages whose retention period is over. */
    public int removeExpired() {
        Times times = clocks.times();
        List<Expired> expired = new ArrayList<>(repository.deleteExpired(times));
        for (LockedMessageGroup group : repository.lockGroupsWithExpired(times)) {
            expired.addAll(repository.deleteExpired(group));
            messageGroups.updateHeads(List.of(group.key()), group.now());
        }
        if (!expired.isEmpty()) {
            commitOrder.afterCommit(() -> expired.forEach(queue -> observer.expired(queue.queueId(), queue.ids())));
        }
        return expired.stream().mapToInt(queue -> queue.ids().size()).sum();
    }

    /** Removes what deleted or purged queues and consumer groups have left behind. */
    public int removeDiscarded() {
        return repository
                .lockDiscarded(clocks.service().now() - LATE_WRITES_MILLIS)
                .map(repository::deleteSomeRows)
                .orElse(0);
    }

    /** Removes deduplication IDs and receive attempts that have expired, and message groups that have been empty for a while. */
    public int removeOldWindows() {
        long now = clocks.times().earliest();
        long from = Math.min(windowsRemovedUntil, now);
        int removed = repository.deleteDeduplicationIds(from, now)
                + repository.deleteReceiveAttempts(from, now)
                + repository.deleteMessageGroups(from - EMPTY_GROUP_MILLIS, now - EMPTY_GROUP_MILLIS);
        if (removed == 0) {
            windowsRemovedUntil = now - LATE_WRITES_MILLIS;
        }
        return removed;
    }

    /** Removes the recorded keys of moved deliveries that are gone. */
    public int removeOldMoves() {
        List<Move> moves = repository.movesAfter(lastMove);
        lastMove = moves.isEmpty() ? BEFORE_ALL_MOVES : moves.get(moves.size() - 1);
        return moves.stream()
                .filter(move -> !move.current())
                .mapToInt(repository::deleteIfOutdated)
                .sum();
    }

    /** Removes the shared payloads of the next queue that no consumer group needs any more. */
    public int removeSettledPayloads() {
        long queueId = repository.nextQueueWithPayloads(lastPayloadQueue);
        lastPayloadQueue = queueId;
        return queueId == 0 ? 0 : repository.deleteSettledPayloads(queueId);
    }
}
