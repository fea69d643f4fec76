package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes messages and their replays after they have moved to an archive or, except in MNS, to a dead-letter queue.
 * It forgets those beyond its limit.
 */
final class KnownMessages {

    static final int MAX_MESSAGES = 100_000;

    /** @param group the consumer group that it was sent to, because other groups' copies have the same ID */
    private record Key(long id, String group) {}

    private final Set<Key> keys = new HashSet<>();

    void add(Queue queue, ConsumerGroup group, long id) {
        if (!isFull()) {
            keys.add(new Key(id, queue.ownerOf(group).name()));
        }
    }

    /** Adds a message with its origin. */
    void add(Target target, Message message) {
        add(target.queue(), target.consumerGroup(), message.id());
        add(target.queue(), target.consumerGroup(), origin(message));
    }

    boolean includes(Target target, Message message) {
        String group = target.queue().ownerOf(target.consumerGroup()).name();
        return keys.contains(new Key(message.id(), group)) || keys.contains(new Key(origin(message), group));
    }

    private static long origin(Message message) {
        return ReplayOrigin.of(message.id(), message.sequence(), message.attributes())
                .id();
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    boolean isFull() {
        return keys.size() >= MAX_MESSAGES;
    }

    Set<Long> ids() {
        return keys.stream().map(Key::id).collect(Collectors.toSet());
    }
}
