package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.ConsumerGroup.GroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.GroupDraft;
import dev.polyqueue.api.oci.WorkRequests.Work;
import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.api.oci.filter.InvalidFilterException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The consumer group attributes that a request sets (contract section 2.4).
 *
 * @param filter blank to receive every message
 * @param deadLetterCount 0 to disable dead letters, {@link #INHERITED} to use the count of the queue
 */
public record GroupDetails(
        @Nullable String displayName,
        @Nullable String filter,
        @Nullable Boolean enabled,
        @Nullable Integer deadLetterCount,
        Tags tags) {

    private static final int INHERITED = -1;
    private static final int MAX_DELIVERIES = 20;
    private static final FilterLanguage FILTERS = new FilterLanguage();

    /**
     * Reads the attributes of a new group.
     *
     * @throws OciException if a value is out of range or the filter is invalid
     */
    public static GroupDetails readNew(JsonFields in) {
        return read(in, 0);
    }

    /** Reads the attributes of an existing group, whose dead-letter count can also be unset. */
    static GroupDetails readUpdate(JsonFields in) {
        return read(in, INHERITED);
    }

    private static GroupDetails read(JsonFields in, int minDeadLetterCount) {
        return new GroupDetails(
                in.text(OciQueue.DISPLAY_NAME, 1, QueueDetails.MAX_NAME_LENGTH),
                filter(in.text("filter")),
                in.flag("isEnabled"),
                in.integer("deadLetterQueueDeliveryCount", minDeadLetterCount, MAX_DELIVERIES),
                Tags.read(in));
    }

    private static @Nullable String filter(@Nullable String text) {
        try {
            if (text != null) {
                FILTERS.compile(text);
            }
            return text;
        } catch (InvalidFilterException invalid) {
            throw OciErrors.invalid(String.valueOf(invalid.getMessage()));
        }
    }

    /** @throws OciException if an attribute is set that a primary group cannot have */
    void checkForPrimary() {
        checkForPrimary(filter, deadLetterCount != null);
    }

    static void checkForPrimary(@Nullable String filter, boolean hasDeadLetterCount) {
        if (filter != null && !filter.isEmpty()) {
            throw OciErrors.invalid("The primary consumer group cannot have a filter");
        }
        if (hasDeadLetterCount) {
            throw OciErrors.invalid(
                    "The dead-letter delivery count of the primary consumer group is that of its queue and cannot be set");
        }
    }

    /**
     * Checks that the display name is unique within the queue, ignoring case.
     *
     * @param id OCID of the group to be changed, or null for a new one
     * @throws OciException if another group has the name
     */
    void checkName(OciQueue queue, @Nullable String id, long now) {
        for (OciGroup other : queue.groups(now)) {
            if (other.displayName().equalsIgnoreCase(displayName) && !other.id().equals(id)) {
                throw OciErrors.conflict("The queue already has a consumer group " + other.displayName());
            }
        }
    }

    /**
     * Returns the draft of the group that an operation creates.
     *
     * @param name internal name of the group, the unique part of its OCID
     */
    public GroupDraft draft(String name, Work work) {
        GroupDefinition definition = applyTo(GroupDefinition.ALL);
        return new GroupDraft(name, true, definition.withAttributes(work.markCreated(definition.attributes())));
    }

    /** Returns a group definition with these attributes changed. */
    public GroupDefinition applyTo(GroupDefinition before) {
        Map<String, String> attributes = new HashMap<>(before.attributes());
        if (displayName != null) {
            attributes.put(OciQueue.DISPLAY_NAME, displayName);
        }
        tags.addTo(attributes);
        return new GroupDefinition(
                enabled == null ? before.enabled() : enabled,
                filter == null ? before.filter() : filter.isBlank() ? null : filter,
                deadLetterCount(before.maxReceiveCount()),
                attributes,
                tags.freeformOr(before.tags()));
    }

    private @Nullable Integer deadLetterCount(@Nullable Integer before) {
        if (deadLetterCount == null) {
            return before;
        }
        return deadLetterCount == INHERITED ? null : deadLetterCount;
    }
}
