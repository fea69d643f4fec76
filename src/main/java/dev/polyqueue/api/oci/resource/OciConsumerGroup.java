package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Queue;
import java.util.Map;

/** A consumer group with its OCI attributes or, in message operations, the dead letters of a consumer group. */
public record OciConsumerGroup(OciQueue queue, ConsumerGroup engineConsumerGroup) implements OciResource {

    public Queue engineQueue() {
        return queue.engineQueue();
    }

    public ConsumerGroupDefinition definition() {
        return engineConsumerGroup.definition();
    }

    public boolean isPrimary() {
        return engineConsumerGroup.primary();
    }

    /** The primary consumer group has the OCID of its queue. */
    @Override
    public String id() {
        return isPrimary()
                ? queue.id()
                : new Ocid(Ocid.CONSUMER_GROUP, queue.key().region(), engineConsumerGroup.name()).toString();
    }

    @Override
    public Map<String, String> attributes() {
        return definition().attributes();
    }

    @Override
    public long createdAt() {
        return engineConsumerGroup.createdAt();
    }

    /** A consumer group is deleted with its queue. */
    @Override
    public LifecycleState state(long now) {
        LifecycleState queueState = queue.state(now);
        return queueState == LifecycleState.DELETING || queueState == LifecycleState.DELETED
                ? queueState
                : lifecycle().state(now, definition().enabled() ? LifecycleState.ACTIVE : LifecycleState.INACTIVE);
    }
}
