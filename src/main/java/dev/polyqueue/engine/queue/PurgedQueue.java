package dev.polyqueue.engine.queue;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * All that a purge with SQL has changed in a queue, so that a cached copy can follow without being read again. It
 * also ends the pauses, and starts new archives.
 *
 * @param previousVersion the version at which the purge locked it
 * @param consumerGroupIds the new ID of each consumer group and dead-letter group, by name
 */
public record PurgedQueue(long previousVersion, long version, Map<String, Integer> consumerGroupIds) {

    /** @param previous the queue in its {@link #previousVersion} */
    Queue applyTo(Queue previous) {
        List<ConsumerGroup> groups =
                previous.allConsumerGroups().stream().map(this::renumbered).toList();
        return new Queue(
                previous.id(),
                previous.key(),
                previous.kind(),
                previous.definition(),
                groups,
                previous.createdAt(),
                previous.modifiedAt(),
                version,
                List.of());
    }

    private ConsumerGroup renumbered(ConsumerGroup group) {
        int id = Objects.requireNonNull(consumerGroupIds.get(group.name()));
        return new ConsumerGroup(
                id,
                id,
                group.name(),
                group.primary(),
                group.deadLettersOf(),
                group.definition(),
                group.createdAt(),
                group.modifiedAt());
    }
}
