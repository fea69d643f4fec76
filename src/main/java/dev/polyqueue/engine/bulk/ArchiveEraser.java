package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.archive.ArchiveKey;
import dev.polyqueue.engine.message.archive.ArchiveOriginRepository;
import dev.polyqueue.engine.message.archive.ArchiveRepository;
import dev.polyqueue.engine.message.archive.ReplayRecordRepository;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Deletes archived messages with all other rows of their origins, in the caller's transaction. It skips a message while
 * a replay of it is in a queue, because that would return to the archive.
 */
@Component
class ArchiveEraser {

    private final ReplayRepository replays;
    private final ReplayPolicy policy;
    private final ArchiveOriginRepository origins;
    private final ArchiveRepository archives;
    private final ReplayRecordRepository records;

    ArchiveEraser(
            ReplayRepository replays,
            ReplayPolicy policy,
            ArchiveOriginRepository origins,
            ArchiveRepository archives,
            ReplayRecordRepository records) {
        this.replays = replays;
        this.policy = policy;
        this.origins = origins;
        this.archives = archives;
        this.records = records;
    }

    /** Deletes only these rows, and the records of their replays. Returns the IDs of those that were there. */
    Set<Long> eraseExactly(BulkOperation operation, List<Archived> messages) {
        replays.takeTurn(operation);
        records.forget(operation.queue(), operation.consumerGroup(), Archived.origins(messages));
        return archives.delete(
                operation.queue(),
                operation.consumerGroup(),
                messages.stream().map(Archived::key).toList());
    }

    /** Returns the IDs of those of the messages whose origins had a row. */
    Set<Long> erase(BulkOperation operation, List<Archived> messages) {
        replays.takeTurn(operation);
        // Before the copies are read, so that a replay that finishes meanwhile is seen by one of the two
        Set<Long> queued = policy.stillQueued(operation, messages);
        Map<ArchiveKey, Long> rows = new LinkedHashMap<>();
        messages.forEach(message -> rows.put(message.key(), message.originId()));
        origins.copies(operation.queue(), operation.consumerGroup(), Archived.origins(messages))
                .forEach(copy -> rows.put(copy.key(), copy.originId()));
        rows.values().removeIf(queued::contains);
        Set<Long> deleted = archives.delete(operation.queue(), operation.consumerGroup(), List.copyOf(rows.keySet()));
        rows.keySet().removeIf(key -> !deleted.contains(key.id()));
        Set<Long> erased = Set.copyOf(rows.values());
        return messages.stream()
                .filter(message -> erased.contains(message.originId()))
                .map(Archived::id)
                .collect(Collectors.toSet());
    }
}
