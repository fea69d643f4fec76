package dev.polyqueue.engine.message.archive;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.citus.ShardRunner.Results;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.message.archive.ArchiveGapRecorder.Gap;
import dev.polyqueue.engine.message.archive.ArchiveRepository.StoredMessage;
import dev.polyqueue.engine.message.archive.ArchiveRepository.UsedArchive;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** Keeps the archives within their periods and their size limit. Several servers may do that at the same time. */
@Service
public class ArchiveService {

    private static final Logger log = LoggerFactory.getLogger(ArchiveService.class);

    /** Gets more time than other maintenance, because it must delete messages as fast as consumers finish them. */
    private static final Pacing TRIMMING = Pacing.times(2).atLeast(Duration.ofMillis(5));

    /** A table without messages still has its indexes' first pages. */
    private static final long EMPTY_FILE_BYTES = 64 << 10;

    /** The part of the archives that stays when an external database's disk is full. */
    private static final double KEPT_ON_FULL_DISK = 0.9;

    /**
     * All archives together, as this server last measured them.
     *
     * @param limit the size limit, which is lower than the setting if the disk is short
     * @param shortened the number of archives that lack messages from their period, for want of room
     */
    public record Totals(long messages, long bytes, long limit, long shortened) {}

    private final ArchiveRepository repository;
    private final ArchivePolicy policy;
    private final DiskSpace disk;
    private final DiskShortage shortage;
    private final ShardRunner shards;
    private final TransactionRunner transactions;
    private final ClockRegistry clocks;
    private final ClockGuard clockGuard;

    private final LongAdder evicted = new LongAdder();
    private final LogRateLimiter evictionLog = LogRateLimiter.oncePer(Duration.ofHours(1));
    private volatile Totals totals;

    ArchiveService(
            ArchiveRepository repository,
            ArchivePolicy policy,
            DiskSpace disk,
            ShardRunner shards,
            TransactionRunner transactions,
            ClockRegistry clocks,
            ClockGuard clockGuard) {
        this.repository = repository;
        this.policy = policy;
        this.disk = disk;
        this.shortage = new DiskShortage(disk, System::nanoTime);
        this.shards = shards;
        this.transactions = transactions;
        this.clocks = clocks;
        this.clockGuard = clockGuard;
        this.totals = new Totals(0, 0, policy.maxBytes(), 0);
    }

    public Totals totals() {
        return totals;
    }

    /** How many messages this server has deleted early, to make room. */
    public long evicted() {
        return evicted.sum();
    }

    /**
     * The usage of the queues' archives, by consumer group ID. Leaves out archives that have had no message, and those
     * on a Citus worker that is down.
     */
    public Map<Integer, ArchiveUsage> usage(List<Queue> queues) {
        return byGroup(pollUsage(queues));
    }

    /**
     * Like {@link #usage}, for work that must not miss an archive.
     *
     * @throws StoreUnavailableException if a Citus worker has not answered
     */
    public Map<Integer, ArchiveUsage> completeUsage(List<Queue> queues) {
        Results<UsedArchive> found = pollUsage(queues);
        if (!found.complete()) {
            throw StoreUnavailableException.unreachable();
        }
        return byGroup(found);
    }

    private Results<UsedArchive> pollUsage(List<Queue> queues) {
        List<Archive> archives = queues.stream()
                .flatMap(queue -> queue.allConsumerGroups().stream().map(group -> policy.archiveOf(queue, group)))
                .toList();
        return shards.poll(archives, Archive::queueId, repository::usage);
    }

    private static Map<Integer, ArchiveUsage> byGroup(Results<UsedArchive> found) {
        return found.values().stream()
                .collect(Collectors.toMap(used -> used.archive().consumerGroupId(), UsedArchive::usage));
    }

    @Scheduled(fixedDelay = 5, initialDelay = 5, timeUnit = TimeUnit.SECONDS)
    void trimAll() {
        TRIMMING.repeat(this::trim);
    }

    /**
     * Deletes some messages whose period is over, and then some beyond the size limit. Returns 0 once it has caught
     * up, because a busy archive always has a few more.
     */
    private int trim() {
        // The time is read before the settings, so a period that was raised by then is respected
        return clocks.withStableClocks((times, stable) -> {
            List<UsedArchive> used = measure();
            List<StoredMessage> expired = expire(
                    used.stream()
                            .filter(each -> stable.test(each.archive().account()))
                            .toList(),
                    times);
            List<StoredMessage> last =
                    ArchiveRepository.fillsStep(expired) ? expired : evict(sizesWithout(expired, used));
            return ArchiveRepository.fillsStep(last) ? last.size() : 0;
        });
    }

    /** Returns the archives that have messages. */
    private List<UsedArchive> measure() {
        List<UsedArchive> used = shards.maintain(transactions.call(repository::all), Archive::queueId, shard -> {
                    List<UsedArchive> found = repository.usage(shard);
                    found.stream()
                            .filter(each -> each.entries() > 1 || !each.usage().equals(each.stored()))
                            .map(UsedArchive::archive)
                            .sorted(Comparator.comparingInt(Archive::id))
                            .forEach(repository::merge);
                    return found;
                })
                .values();
        long bytes = used.stream().mapToLong(each -> each.usage().bytes()).sum();
        totals = new Totals(
                used.stream().mapToLong(each -> each.usage().messages()).sum(),
                bytes,
                limit(bytes),
                used.stream().filter(this::isShortened).count());
        return used.stream().filter(each -> each.usage().messages() > 0).toList();
    }

    private boolean isShortened(UsedArchive used) {
        long now = clocks.now(used.archive().account());
        return used.usage().lacksEvicted(now) || used.usage().lacksDropped(now);
    }

    /** The archives get half of the space that the disk could give them, because deleted rows take space too. */
    private long limit(long bytes) {
        if (policy.isDiskFull()) {
            boolean isLowered = totals.limit() < policy.maxBytes();
            return isLowered ? totals.limit() : Math.min(policy.maxBytes(), (long) (bytes * KEPT_ON_FULL_DISK));
        }
        long spare = disk.spare();
        if (spare < 0 && !shortage.isSerious()) {
            return totals.limit();
        }
        return spare / 2 >= policy.maxBytes()
                ? policy.maxBytes()
                : Math.clamp((transactions.call(repository::fileBytes) + spare) / 2, 0, policy.maxBytes());
    }

    private List<StoredMessage> expire(List<UsedArchive> used, Times times) {
        return shards.maintain(used, UsedArchive::queueId, shard -> {
                    boolean isCurrent = clockGuard.holdAt(
                            clocks,
                            times,
                            account -> shard.rows().stream()
                                    .anyMatch(each -> each.archive().account().equals(account)));
                    return isCurrent ? repository.deleteExpired(shard, times::of) : List.<StoredMessage>of();
                })
                .values();
    }

    private static Map<Archive, Long> sizesWithout(List<StoredMessage> deleted, List<UsedArchive> used) {
        Map<Integer, Long> freed = deleted.stream()
                .collect(Collectors.groupingBy(StoredMessage::archiveId, Collectors.summingLong(StoredMessage::bytes)));
        return used.stream()
                .collect(Collectors.toMap(
                        UsedArchive::archive,
                        each -> each.usage().bytes()
                                - freed.getOrDefault(each.archive().id(), 0L)));
    }

    private List<StoredMessage> evict(Map<Archive, Long> sizes) {
        Map<Archive, Long> plan = EvictionPlan.of(sizes, totals.limit());
        long excess = plan.values().stream().mapToLong(Long::longValue).sum();
        List<StoredMessage> deleted = new ArrayList<>();
        for (Map.Entry<Archive, Long> share : plan.entrySet()) {
            if (excess <= 0 || ArchiveRepository.fillsStep(deleted)) {
                break;
            }
            long wanted = Math.min(share.getValue(), excess);
            List<StoredMessage> some = evict(share.getKey(), wanted);
            excess -= Math.max(wanted, ArchiveRepository.bytes(some)); // another server may have been first
            deleted.addAll(some);
        }
        return deleted;
    }

    private List<StoredMessage> evict(Archive archive, long bytes) {
        List<StoredMessage> deleted = shards.maintain(
                        List.of(archive), Archive::queueId, shard -> repository.evict(shard, bytes))
                .values();
        evicted.add(deleted.size());
        if (!deleted.isEmpty() && evictionLog.tryAcquire(archive.id())) {
            log.warn(
                    "The archives have reached their limit of {} MB, so the oldest messages are deleted early from"
                            + " that of queue {} (account {}, group {}). Raise POLYQUEUE_ARCHIVE_MAX_SIZE, free up disk"
                            + " space, or shorten the queue's archive",
                    totals.limit() >> 20,
                    archive.queueName(),
                    archive.account(),
                    archive.groupName());
        }
        return deleted;
    }

    @Scheduled(fixedDelay = 1, initialDelay = 1, timeUnit = TimeUnit.SECONDS)
    void storeGaps() {
        List<Gap> gaps = policy.gaps().unstored();
        if (!gaps.isEmpty()) {
            shards.maintain(gaps, Gap::queueId, shard -> {
                        shard.rows().forEach(repository::addGap);
                        return shard.rows();
                    })
                    .values()
                    .forEach(policy.gaps()::forget);
        }
    }

    /** The last resort before sends are refused. Only an emptied table returns its space to the file system. */
    @Scheduled(fixedDelay = 1, initialDelay = 1, timeUnit = TimeUnit.SECONDS)
    void giveWayToSends() {
        if (shortage.isSerious() && transactions.call(repository::fileBytes) > EMPTY_FILE_BYTES) {
            if (disk.isAboutToRefuse() && transactions.call(repository::endReaders) > 0) {
                log.warn("The disk is nearly full, so a backup or another reader of the archives was disconnected");
            }
            long messages = transactions.call(() -> repository.truncate(clocks::now));
            evicted.add(messages);
            log.warn("The disk is nearly full, so all {} archived messages were deleted to make room", messages);
        }
    }
}
