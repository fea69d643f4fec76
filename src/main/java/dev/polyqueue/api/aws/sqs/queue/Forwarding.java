package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Copies or moves messages that are sent to a queue to another queue. SQS lacks this feature of ElasticMQ, so it can be
 * set in queue files and console requests, but not through the API. It is stored with the queue's attributes, under
 * names that SQS does not use.
 */
public enum Forwarding {
    /** Messages go to both queues. */
    COPY_TO("copyTo"),
    /** Messages go to the other queue only. */
    MOVE_TO("moveTo");

    private final String key;

    Forwarding(String key) {
        this.key = key;
    }

    /** The key in queue files. */
    public String key() {
        return key;
    }

    /** The other queue, which need not exist; empty if none is set. */
    public Optional<QueueKey> target(Queue queue) {
        return Optional.ofNullable(queue.definition().attributes().get(key)).map(queue.key()::sibling);
    }

    /** Whether a queue copies or moves its messages. Called for every send. */
    public static boolean isSet(Queue queue) {
        Map<String, String> attributes = queue.definition().attributes();
        return attributes.containsKey(COPY_TO.key) || attributes.containsKey(MOVE_TO.key);
    }

    /** The names of the queues that messages are copied and moved to. */
    public static Map<Forwarding, String> of(QueueDefinition definition) {
        Map<Forwarding, String> names = new EnumMap<>(Forwarding.class);
        for (Forwarding forwarding : values()) {
            String name = definition.attributes().get(forwarding.key);
            if (name != null) {
                names.put(forwarding, name);
            }
        }
        return names;
    }

    /** Sets the names of the other queues. An empty name removes the setting. */
    public static QueueDefinition changed(QueueDefinition definition, Map<Forwarding, String> names) {
        if (names.isEmpty()) {
            return definition;
        }
        Map<String, String> attributes = new HashMap<>(definition.attributes());
        names.forEach((forwarding, name) -> attributes.put(forwarding.key, name));
        names.forEach((forwarding, _) -> attributes.remove(forwarding.key, ""));
        return definition.withAttributes(attributes);
    }
}
