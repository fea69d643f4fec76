package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.api.oci.Lifecycle.State;
import java.util.Map;

/** A consumer group with its OCI attributes or, in message operations, the dead-letter group of a consumer group. */
public record OciGroup(OciQueue queue, ConsumerGroup group) implements OciResource {

    Queue engineQueue() {
        return queue.queue();
    }

    /** The primary group has the OCID of its queue. */
    @Override
    public String id() {
        return group.primary()
                ? queue.id()
                : new Ocid(Ocid.GROUP, engineQueue().key().region(), group.name()).toString();
    }

    @Override
    public Map<String, String> attributes() {
        return group.definition().attributes();
    }

    @Override
    public long createdAt() {
        return group.createdAt();
    }

    /** A group is deleted with its queue. */
    @Override
    public State state(long now) {
        State queueState = queue.state(now);
        return queueState == State.DELETING || queueState == State.DELETED
                ? queueState
                : lifecycle().state(now, group.enabled() ? State.ACTIVE : State.INACTIVE);
    }
}
