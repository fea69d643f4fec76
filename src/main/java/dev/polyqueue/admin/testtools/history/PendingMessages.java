package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages that the events so far have left in each consumer group. A purge is logged without its
 * messages, and finds them here without looking at any others.
 */
final class PendingMessages {

    /** Has names, because a purge changes the IDs. */
    private record Group(QueueKey queue, String name) {

        Group(InQueue source, ConsumerGroup group) {
            this(source.queue().key(), group.name());
        }
    }

    /** Each message's latest event, by consumer group and {@link #key}. */
    private final Map<Group, Map<Object, MessageEvent>> groups = new HashMap<>();

    void update(MessageEvent event) {
        if (!(event.source() instanceof InQueue in)
                || event.type() == EventType.DEDUPLICATED
                || event.type().isRemark()) {
            return;
        }
        TracedMessage message = event.message();
        for (ConsumerGroup consumerGroup : in.consumerGroups()) {
            Group group = new Group(in, consumerGroup);
            if (event.type().isEnd()) {
                remove(group, message);
            } else {
                groups.computeIfAbsent(group, _ -> new HashMap<>()).put(key(message), event);
            }
        }
    }

    /** Removes the message from the consumer groups in which this event, which the log has dropped, was its latest. */
    void forget(MessageEvent event) {
        if (event.source() instanceof InQueue in) {
            for (ConsumerGroup consumerGroup : in.consumerGroups()) {
                Group group = new Group(in, consumerGroup);
                if (latest(group, event.message()) == event) {
                    remove(group, event.message());
                }
            }
        }
    }

    /** Whether any of the source's consumer groups has the message. */
    boolean contains(InQueue source, TracedMessage message) {
        return source.consumerGroups().stream().anyMatch(group -> latest(new Group(source, group), message) != null);
    }

    /** Lists the messages of the source's consumer groups, in no order. */
    List<TracedMessage> in(InQueue source) {
        return source.consumerGroups().stream()
                .flatMap(group -> groups.getOrDefault(new Group(source, group), Map.of()).values().stream())
                .map(MessageEvent::message)
                .distinct()
                .toList();
    }

    private @Nullable MessageEvent latest(Group group, TracedMessage message) {
        return groups.getOrDefault(group, Map.of()).get(key(message));
    }

    /** Removes empty maps too, because a map never shrinks and iterating takes as long as it once was large. */
    private void remove(Group group, TracedMessage message) {
        groups.computeIfPresent(group, (_, messages) -> {
            messages.remove(key(message));
            return messages.isEmpty() ? null : messages;
        });
    }

    /** The ID if it is known, because a message gets a new instance when its content becomes known. */
    private static Object key(TracedMessage message) {
        return message.id() == 0 ? message : Long.valueOf(message.id());
    }
}
