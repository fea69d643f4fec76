package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A queue with its OCI attributes. */
public record OciQueue(Queue engineQueue) implements OciResource {

    public Ocid ocid() {
        return Ocid.of(key());
    }

    public QueueKey key() {
        return engineQueue.key();
    }

    public String account() {
        return engineQueue.account();
    }

    public QueueDefinition definition() {
        return engineQueue.definition();
    }

    public QueueSettings settings() {
        return engineQueue.settings();
    }

    @Override
    public String id() {
        return ocid().toString();
    }

    @Override
    public Map<String, String> attributes() {
        return definition().attributes();
    }

    @Override
    public long createdAt() {
        return engineQueue.createdAt();
    }

    public String compartment() {
        return attributes().getOrDefault(ResourceAttributes.COMPARTMENT, "");
    }

    @Override
    public LifecycleState state(long now) {
        return lifecycle().state(now, LifecycleState.ACTIVE);
    }

    /** A human-readable description of the operation in progress; null if there is none. */
    public @Nullable String lifecycleDetails(long now) {
        Lifecycle lifecycle = lifecycle();
        return lifecycle.isInProgress(now) ? lifecycle.details() : null;
    }

    /** The capabilities, in the order of the last request that set them. */
    public List<QueueCapability> capabilities() {
        String names = attributes().getOrDefault(ResourceAttributes.CAPABILITIES, "");
        return names.isEmpty()
                ? List.of()
                : Stream.of(names.split(",")).map(QueueCapability::valueOf).toList();
    }

    public boolean isFifo() {
        return engineQueue.isFifo();
    }

    /** Whether a message's content stands in for a missing deduplication ID. */
    public boolean deduplicatesByContent() {
        return Boolean.parseBoolean(attributes().get(ResourceAttributes.CONTENT_BASED_DEDUPLICATION));
    }

    /** @throws OciException if a request names any consumer group of a FIFO queue, even the primary one */
    public void checkMayNameConsumerGroup(@Nullable String consumerGroupId) {
        if (consumerGroupId != null && isFifo()) {
            throw OciErrors.noConsumerGroups("leave out consumerGroupId");
        }
    }

    public boolean supportsConsumerGroups() {
        return capabilities().contains(QueueCapability.CONSUMER_GROUPS);
    }

    /** Whether texts must name a consumer group to tell it from the others. */
    public boolean hasSeveralGroups() {
        return engineQueue().consumerGroups().size() > 1;
    }

    /** The consumer groups that are not deleted, the primary one first; none if the queue lacks the capability. */
    public List<OciConsumerGroup> consumerGroups(long now) {
        return allConsumerGroups().stream()
                .filter(consumerGroup -> consumerGroup.state(now) != LifecycleState.DELETED)
                .toList();
    }

    /** The consumer groups, including those whose deletion is complete. */
    List<OciConsumerGroup> allConsumerGroups() {
        return supportsConsumerGroups()
                ? engineQueue.consumerGroups().stream()
                        .map(consumerGroup -> new OciConsumerGroup(this, consumerGroup))
                        .toList()
                : List.of();
    }

    /**
     * The consumer group that a message operation refers to; empty if it does not exist or has been deleted.
     *
     * @param id OCID of the consumer group; null or the OCID of the queue for the primary one
     */
    Optional<OciConsumerGroup> findConsumerGroup(@Nullable String id, long now) {
        if (id == null || id.equals(id())) {
            return Optional.of(new OciConsumerGroup(this, engineQueue.primary()));
        }
        return Optional.ofNullable(Ocid.parse(Ocid.CONSUMER_GROUP, id))
                .filter(ocid -> ocid.region().equals(key().region()))
                .flatMap(ocid -> engineQueue.consumerGroup(ocid.unique()))
                .map(consumerGroup -> new OciConsumerGroup(this, consumerGroup))
                .filter(consumerGroup -> !consumerGroup.lifecycle().isDeleted(now));
    }

    /** When a message expires, in epoch milliseconds. */
    public long expiry(long sentAt) {
        return sentAt + settings().retention().toMillis();
    }
}
