package dev.polyqueue.engine.message.archive;

import dev.polyqueue.engine.transaction.CommitOrder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.stereotype.Component;

/**
 * Collects the times at which messages finished without being archived. {@link ArchiveService} stores them later,
 * because a deletion must not depend on a write to a full disk.
 */
@Component
public class ArchiveGapRecorder {

    /** Both times are inclusive, on the account's clock. */
    record Gap(long queueId, int archiveId, long from, long until) {

        private Gap joinedWith(Gap other) {
            return new Gap(queueId, archiveId, Math.min(from, other.from), Math.max(until, other.until));
        }
    }

    private final CommitOrder commitOrder;
    private final Map<Integer, Gap> unstored = new ConcurrentHashMap<>();
    private final LongAdder dropped = new LongAdder();

    ArchiveGapRecorder(CommitOrder commitOrder) {
        this.commitOrder = commitOrder;
    }

    /** How many messages this server has left out of their archives. */
    public long dropped() {
        return dropped.sum();
    }

    /** Call it in the transaction that deletes the messages. */
    void add(Archive archive, int messages, long now) {
        commitOrder.afterCommit(() -> {
            dropped.add(messages);
            unstored.merge(archive.id(), new Gap(archive.queueId(), archive.id(), now, now), Gap::joinedWith);
        });
    }

    List<Gap> unstored() {
        return List.copyOf(unstored.values());
    }

    /** Keeps a gap that has grown meanwhile. */
    void forget(Gap gap) {
        unstored.remove(gap.archiveId(), gap);
    }
}
