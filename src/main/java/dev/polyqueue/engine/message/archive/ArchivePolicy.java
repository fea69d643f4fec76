package dev.polyqueue.engine.message.archive;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which finished messages are archived. None are while the disk is short, so that deletions keep working. */
public final class ArchivePolicy {

    private static final Logger log = LoggerFactory.getLogger(ArchivePolicy.class);

    private static final Duration FULL_DISK_PAUSE = Duration.ofMinutes(1);

    private final Duration defaultPeriod;
    private final long maxBytes;
    private final DiskSpace disk;
    private final ArchiveGapRecorder gaps;

    /** The {@link System#nanoTime} until which the database's disk counts as full. */
    private volatile long fullUntil = System.nanoTime();

    /**
     * @param defaultPeriod for the queues that have no period of their own; zero to archive nothing there
     * @param maxBytes the size limit for all archives together
     */
    public ArchivePolicy(Duration defaultPeriod, long maxBytes, DiskSpace disk, ArchiveGapRecorder gaps) {
        this.defaultPeriod = defaultPeriod;
        this.maxBytes = maxBytes;
        this.disk = disk;
        this.gaps = gaps;
    }

    /** How long a queue keeps finished messages; zero if it does not. */
    public Duration periodOf(Queue queue) {
        return periodOf(queue.definition());
    }

    public Duration periodOf(QueueDefinition queue) {
        return Objects.requireNonNullElse(queue.archive(), defaultPeriod);
    }

    /** Whether finished messages are dropped now, for lack of space. */
    public boolean isSuspended() {
        return isDiskFull() || disk.spare() < 0;
    }

    /** For a statement that deletes messages of one consumer group. */
    public Archiving archiving(ArchiveOutcome outcome, Queue queue, ConsumerGroup group, long now) {
        return archiving(outcome, Stream.of(archiveOf(queue, group)), _ -> now);
    }

    /** For a statement that deletes messages of any of the queues' consumer groups. */
    public Archiving archiving(ArchiveOutcome outcome, Stream<Queue> queues, Times times) {
        Stream<Archive> archives = queues.filter(queue -> !periodOf(queue).isZero())
                .flatMap(queue -> queue.allConsumerGroups().stream().map(group -> archiveOf(queue, group)));
        return archiving(outcome, archives, times::of);
    }

    /** @param now gives an account's time */
    Archiving archiving(ArchiveOutcome outcome, Stream<Archive> archives, ToLongFunction<String> now) {
        // Jobs can have different versions of a queue, and each message must match only one archive
        Map<Integer, Archive> byGroup = new HashMap<>();
        archives.filter(each -> each.period() > 0).forEach(each -> byGroup.put(each.consumerGroupId(), each));
        return byGroup.isEmpty() ? Archiving.NONE : new Archiving(outcome, List.copyOf(byGroup.values()), now, this);
    }

    Archive archiveOf(Queue queue, ConsumerGroup group) {
        return new Archive(
                queue.id(),
                group.id(),
                group.archiveId(),
                queue.account(),
                queue.key().name(),
                group.name(),
                queue.settings().retention().toMillis(),
                queue.modifiedAt(),
                periodOf(queue).toMillis());
    }

    Duration defaultPeriod() {
        return defaultPeriod;
    }

    ArchiveGapRecorder gaps() {
        return gaps;
    }

    long maxBytes() {
        return maxBytes;
    }

    /** Whether the database has just refused to archive messages. An external one gives no earlier warning. */
    boolean isDiskFull() {
        return System.nanoTime() - fullUntil < 0;
    }

    void suspend() {
        log.warn(
                "The database is out of disk space. Finished messages are not archived for the next {} seconds",
                FULL_DISK_PAUSE.toSeconds());
        fullUntil = System.nanoTime() + FULL_DISK_PAUSE.toNanos();
    }
}
