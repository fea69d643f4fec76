package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.engine.queue.Queue.QueueKind;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Queue settings without a name or a kind. A bean of this type supplies the settings of auto-created queues.
 *
 * @param attributes valid values, including those that only FIFO queues have
 * @param destinations the names of the queues that messages are copied and moved to; an empty name means none
 * @param tags valid tags
 */
public record QueueTemplate(
        Map<QueueAttribute, String> attributes,
        @Nullable DeadLetters deadLetters,
        Map<Forwarding, String> destinations,
        Map<String, String> tags) {

    static final QueueTemplate DEFAULTS = new QueueTemplate(Map.of(), null, Map.of(), Map.of());

    /** @param queue the name of the dead-letter queue, which may lack the suffix of a FIFO queue */
    public record DeadLetters(String queue, int maxReceiveCount) {}

    /** A new map of the attributes that a queue of this kind can have. */
    public Map<QueueAttribute, String> attributesFor(QueueKind kind) {
        Map<QueueAttribute, String> applicable = new EnumMap<>(QueueAttribute.class);
        applicable.putAll(attributes);
        applicable.keySet().removeIf(attribute -> attribute.fifoOnly() && kind != QueueKind.FIFO);
        return applicable;
    }
}
