package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.api.oci.Lifecycle.State;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A queue with its OCI attributes. */
public record OciQueue(Queue queue) implements OciResource {

    /** The names of attributes stored with queues and consumer groups. */
    public static final String DISPLAY_NAME = "displayName";

    public static final String COMPARTMENT = "compartmentId";
    public static final String CHANNEL_LIMIT = "channelConsumptionLimit";
    public static final String ENCRYPTION_KEY = "customEncryptionKeyId";
    public static final String CAPABILITIES = "capabilities";
    public static final String DEFINED_TAGS = "definedTags";
    static final String ETAG = "etag";
    static final String LIFECYCLE = "lifecycle";
    static final String UPDATED = "timeUpdated";
    static final String CREATED = "timeCreated";

    /** The work request that created the resource. */
    static final String CREATED_BY = "createdBy";

    public static final String CONSUMER_GROUPS = "CONSUMER_GROUPS";
    static final String LARGE_MESSAGES = "LARGE_MESSAGES";

    public Ocid ocid() {
        return Ocid.of(queue.key());
    }

    @Override
    public String id() {
        return ocid().toString();
    }

    @Override
    public Map<String, String> attributes() {
        return queue.definition().attributes();
    }

    @Override
    public long createdAt() {
        return queue.createdAt();
    }

    public String compartment() {
        return Objects.requireNonNullElse(attribute(COMPARTMENT), "");
    }

    @Override
    public State state(long now) {
        return lifecycle().state(now, State.ACTIVE);
    }

    Set<String> capabilities() {
        String text = attribute(CAPABILITIES);
        return text == null || text.isEmpty() ? Set.of() : Set.of(text.split(","));
    }

    boolean supportsGroups() {
        return capabilities().contains(CONSUMER_GROUPS);
    }

    /** The consumer groups that are not deleted, the primary one first; none if the queue lacks the capability. */
    List<OciGroup> groups(long now) {
        return allGroups().stream()
                .filter(group -> group.state(now) != State.DELETED)
                .toList();
    }

    /** The consumer groups, including those whose deletion is complete. */
    List<OciGroup> allGroups() {
        return supportsGroups()
                ? queue.consumerGroups().stream()
                        .map(group -> new OciGroup(this, group))
                        .toList()
                : List.of();
    }

    /**
     * The consumer group that a request refers to; empty if it does not exist or has been deleted.
     *
     * @param id OCID of the group; null or the OCID of the queue for the primary group
     */
    Optional<OciGroup> findGroup(@Nullable String id, long now) {
        if (id == null || id.equals(id())) {
            return Optional.of(new OciGroup(this, queue.primary()));
        }
        return Optional.ofNullable(Ocid.parse(Ocid.GROUP, id))
                .filter(ocid -> ocid.region().equals(queue.key().region()))
                .flatMap(ocid -> queue.group(ocid.unique()))
                .map(group -> new OciGroup(this, group))
                .filter(group -> !group.lifecycle().isDeleted(now));
    }

    /** When a message expires, in epoch milliseconds. */
    long expiry(long sentAt) {
        return sentAt + queue.settings().retention().toMillis();
    }
}
