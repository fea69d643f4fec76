package dev.polyqueue.engine.task;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues that the messages of a queue are moved to. Looks up each queue once, because missing queues are not
 * cached.
 */
public final class DestinationResolver {

    private final QueueCache queues;
    private final Queue source;
    private final @Nullable String destination;
    private final Map<String, Optional<Queue>> known = new HashMap<>();

    /**
     * @param destination the name of the only queue to move them to; null to return each to where it was dead-lettered
     *     from
     */
    public DestinationResolver(QueueCache queues, Queue source, @Nullable String destination) {
        this.queues = queues;
        this.source = source;
        this.destination = destination;
    }

    /** @param origin the name of the queue that a message was dead-lettered from, or null if it was not */
    public Optional<Queue> find(@Nullable String origin) {
        String name = destination == null ? origin : destination;
        return name == null ? Optional.empty() : known.computeIfAbsent(name, this::lookUp);
    }

    private Optional<Queue> lookUp(String name) {
        return queues.find(source.key().sibling(name)).filter(source::mayMoveTo);
    }

    Queue source() {
        return source;
    }

    /** The queues that were found so far. */
    public Stream<Queue> found() {
        return known.values().stream().flatMap(Optional::stream);
    }
}
