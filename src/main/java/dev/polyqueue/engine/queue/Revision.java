package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A change to a queue and its consumer groups, applied in one step.
 *
 * @param changed new definitions of existing consumer groups, by name
 * @param added new consumer groups, whose names must not be taken
 */
public record Revision(
        QueueDefinition definition, Map<String, ConsumerGroupDefinition> changed, List<ConsumerGroupDraft> added) {

    public Revision {
        changed = Map.copyOf(changed);
        added = List.copyOf(added);
    }

    /** A revision that changes nothing yet. */
    public static Revision of(Queue queue) {
        return new Revision(queue.definition(), Map.of(), List.of());
    }

    public Revision withDefinition(QueueDefinition value) {
        return new Revision(value, changed, added);
    }

    public Revision withConsumerGroup(String name, ConsumerGroupDefinition value) {
        Map<String, ConsumerGroupDefinition> more = new HashMap<>(changed);
        more.put(name, value);
        return new Revision(definition, more, added);
    }

    public Revision withNewConsumerGroup(ConsumerGroupDraft group) {
        List<ConsumerGroupDraft> more = new ArrayList<>(added);
        more.add(group);
        return new Revision(definition, changed, more);
    }
}
