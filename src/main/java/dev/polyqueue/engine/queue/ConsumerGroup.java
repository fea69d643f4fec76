package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An independent reader of a queue: it gets a delivery of every message that its filter selects.
 *
 * <p>A consumer group may have a dead-letter group, which is itself a consumer group. Nothing is sent to a dead-letter
 * group, but its messages are received and settled like any others.
 *
 * @param id the key under which its deliveries are stored; a purge assigns a new one
 * @param archiveId the key under which its finished messages are stored, which a purge keeps
 * @param name unique within the queue
 * @param primary  whether this is the default consumer group, which every queue has
 * @param deadLettersOf for a dead-letter group, the name of the consumer group that it belongs to; otherwise null
 * @param createdAt epoch milliseconds
 * @param modifiedAt when the definition last changed, in epoch milliseconds
 */
public record ConsumerGroup(
        int id,
        int archiveId,
        String name,
        boolean primary,
        @Nullable String deadLettersOf,
        ConsumerGroupDefinition definition,
        long createdAt,
        long modifiedAt) {

    /** Name of the primary consumer group. */
    public static final String PRIMARY = "primary";

    /** The name of the dead-letter group of a consumer group. */
    public static String deadLetterGroup(String group) {
        return group + "-dlq";
    }

    /** Whether new messages are delivered to it. */
    public boolean enabled() {
        return definition.enabled();
    }

    /** The filter in the API's syntax, or null to select every message. */
    public @Nullable String filter() {
        return definition.filter();
    }

    public boolean isDeadLetterGroup() {
        return deadLettersOf != null;
    }

    /**
     * The part of a consumer group that its owner may change.
     *
     * @param enabled whether new messages are delivered to it
     * @param filter the filter in the API's syntax, or null to select every message
     * @param maxReceiveCount deliveries allowed before a message goes to the dead-letter group, 0 for no limit; null to
     *     use the queue's setting
     * @param attributes values that only the API interprets, stored and returned unchanged
     * @param tags the owner's labels
     */
    public record ConsumerGroupDefinition(
            boolean enabled,
            @Nullable String filter,
            @Nullable Integer maxReceiveCount,
            Map<String, String> attributes,
            Map<String, String> tags) {

        /** Accepts every message. */
        public static final ConsumerGroupDefinition ALL =
                new ConsumerGroupDefinition(true, null, null, Map.of(), Map.of());

        /** Accepts no message. */
        public static final ConsumerGroupDefinition DISABLED = ALL.withEnabled(false);

        public ConsumerGroupDefinition {
            attributes = Map.copyOf(attributes);
            tags = Map.copyOf(tags);
        }

        public ConsumerGroupDefinition withEnabled(boolean value) {
            return new ConsumerGroupDefinition(value, filter, maxReceiveCount, attributes, tags);
        }

        public ConsumerGroupDefinition withAttributes(Map<String, String> value) {
            return new ConsumerGroupDefinition(enabled, filter, maxReceiveCount, value, tags);
        }
    }

    /**
     * A consumer group to be added.
     *
     * @param name unique within the queue
     * @param deadLetters whether it gets a dead-letter group
     */
    public record ConsumerGroupDraft(String name, boolean deadLetters, ConsumerGroupDefinition definition) {

        /** The only consumer group of SQS and MNS queues. */
        public static final ConsumerGroupDraft PRIMARY =
                new ConsumerGroupDraft(ConsumerGroup.PRIMARY, false, ConsumerGroupDefinition.ALL);
    }
}
