package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.archive.ArchiveUsage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.provisioning.ArchivePeriod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a queue keeps of its deleted and expired messages.
 *
 * @param setting the queue's own {@code archive}, such as {@code 7d} or {@code off}; absent if the server's default
 *     applies
 * @param period how many seconds messages are kept; 0 if no new ones are archived
 * @param suspended whether this server archives nothing now, because the disk is nearly full
 * @param groups the archives that have had messages, by the name of their consumer group
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ArchiveView(@Nullable String setting, long period, boolean suspended, Map<String, GroupArchive> groups) {

    /**
     * A consumer group's archive.
     *
     * @param period how many seconds its messages are kept. After the archive is turned off, its last period applies
     * @param evictedUntil messages that finished until this time were deleted early, to make room; absent if none were
     *     that would still be kept
     * @param droppedFrom some messages that finished from this time were not archived, because the disk was too full;
     *     absent if there are none that would still be kept
     * @param droppedUntil when the last of those finished
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record GroupArchive(
            long messages,
            long bytes,
            long period,
            @Nullable Instant evictedUntil,
            @Nullable Instant droppedFrom,
            @Nullable Instant droppedUntil) {

        private static GroupArchive of(ArchiveUsage usage, long now) {
            long keptAfter = now - usage.period();
            boolean hasGap = usage.lacksDropped(now);
            return new GroupArchive(
                    usage.messages(),
                    usage.bytes(),
                    Duration.ofMillis(usage.period()).toSeconds(),
                    usage.lacksEvicted(now) ? Instant.ofEpochMilli(usage.evictedUntil()) : null,
                    hasGap ? Instant.ofEpochMilli(Math.max(usage.droppedFrom(), keptAfter)) : null,
                    hasGap ? Instant.ofEpochMilli(usage.droppedUntil()) : null);
        }
    }

    /** @param now the time on the account's clock */
    static ArchiveView of(Queue queue, ArchivePolicy policy, ArchiveService archives, long now) {
        Map<String, GroupArchive> groups = new TreeMap<>();
        archives.usage(List.of(queue))
                .forEach((id, usage) ->
                        groups.put(queue.consumerGroup(id).orElseThrow().name(), GroupArchive.of(usage, now)));
        Duration period = policy.periodOf(queue);
        return new ArchiveView(
                ArchivePeriod.of(queue.definition()).text(),
                period.toSeconds(),
                !period.isZero() && policy.isSuspended(),
                groups);
    }
}
