package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Finds all messages that match at one moment. Its steps share a snapshot, so it finds no message twice,
 * misses none that moves, and sees nothing that happens later.
 */
@Service
public class MessageScanService {

    private static final int MAX_PER_STEP = 1_000;

    /** Gets each step's messages, outside the snapshot's transaction. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * @param now the moment of the snapshot, on the account's clock
         * @return whether to go on
         */
        boolean visit(List<FoundMessage> messages, long now);
    }

    /** One part of a scan of several consumer groups and archives. */
    public record Part(Queue queue, ConsumerGroup consumerGroup, SearchCriteria criteria, Visitor visitor) {}

    private final MessageSearchService search;
    private final ClockRegistry clocks;
    private final DiskSpace disk;
    private final TransactionTemplate snapshot;
    private final TransactionTemplate outside;

    MessageScanService(
            MessageSearchService search, ClockRegistry clocks, DiskSpace disk, PlatformTransactionManager manager) {
        this.search = search;
        this.clocks = clocks;
        this.disk = disk;
        this.snapshot = new TransactionTemplate(manager);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        snapshot.setReadOnly(true);
        this.outside = new TransactionTemplate(manager);
        outside.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    }

    /**
     * Holds a connection until it ends, and is not retried. Returns false if the visitor has stopped it.
     *
     * @throws ScanAbortedException after the deadline, or if the archive must make room for sends
     */
    public boolean scan(
            Queue queue, ConsumerGroup consumerGroup, SearchCriteria criteria, Deadline deadline, Visitor visitor) {
        return Boolean.TRUE.equals(snapshot.execute(_ -> {
            // Any read takes the snapshot. With an earlier time, its newest messages would seem delayed
            search.groupsWithMessages(List.of(queue));
            long now = clocks.now(queue.account());
            SearchCursor cursor = null;
            do {
                SearchPage step = search.next(queue, consumerGroup, criteria, cursor, MAX_PER_STEP, now);
                if (!Boolean.TRUE.equals(outside.execute(_ -> visitor.visit(step.messages(), now)))) {
                    return false;
                }
                cursor = step.end();
                if (cursor != null) {
                    checkMayContinue(criteria, deadline);
                }
            } while (cursor != null);
            return true;
        }));
    }

    /**
     * Like {@link #scan}, for several parts in turn. They share the snapshot, which on Citus holds only within a node.
     * Empty consumer groups are left out.
     */
    public boolean scanAll(List<Part> parts, Deadline deadline) {
        return Boolean.TRUE.equals(snapshot.execute(_ -> {
            Set<Integer> withMessages = search.groupsWithMessages(
                    parts.stream().map(Part::queue).distinct().toList());
            return parts.stream()
                    .filter(part -> part.criteria.state() == MessageState.ARCHIVED
                            || withMessages.contains(part.consumerGroup.id()))
                    .allMatch(part -> {
                        checkMayContinue(part.criteria, deadline);
                        return scan(part.queue, part.consumerGroup, part.criteria, deadline, part.visitor);
                    });
        }));
    }

    /** @throws ScanAbortedException after the deadline */
    public static void checkInTime(Deadline deadline) {
        if (deadline.hasPassed()) {
            throw new ScanAbortedException("The search took more than "
                    + deadline.length().toMinutes() + " minutes. Choose a shorter period, or one state");
        }
    }

    /** The snapshot keeps deleted rows from being vacuumed, and its locks keep the archives from being emptied. */
    private void checkMayContinue(SearchCriteria criteria, Deadline deadline) {
        checkInTime(deadline);
        if (criteria.state() == MessageState.ARCHIVED && disk.isAboutToRefuse() && disk.spare() < 0) {
            throw new ScanAbortedException("The disk is nearly full, so the archive is being emptied");
        }
    }
}
