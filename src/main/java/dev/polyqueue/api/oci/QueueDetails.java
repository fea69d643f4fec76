package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.GroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.GroupDraft;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.api.oci.WorkRequests.Work;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The queue attributes that can be set at creation and changed later (contract section 2.2). Durations are in seconds.
 *
 * @param deadLetterCount 0 to disable dead letters
 * @param encryptionKey empty for none
 */
public record QueueDetails(
        @Nullable String displayName,
        @Nullable Integer visibility,
        @Nullable Integer timeout,
        @Nullable Integer deadLetterCount,
        @Nullable Integer channelLimit,
        @Nullable String encryptionKey,
        @Nullable Capabilities capabilities,
        Tags tags) {

    static final int MAX_NAME_LENGTH = 255;
    static final int MESSAGE_BYTES = 256 * 1024;
    static final int LARGE_MESSAGE_BYTES = 512 * 1024;

    /** The settings of a queue that is created without any attributes. */
    private static final QueueSettings DEFAULTS = new QueueSettings(
            Duration.ZERO,
            Duration.ofSeconds(30),
            Duration.ofDays(1),
            Duration.ofSeconds(30),
            MESSAGE_BYTES,
            null,
            DeduplicationScope.QUEUE,
            Bucketing.CHANNEL);

    /** @throws OciException if a value is out of its range */
    public static QueueDetails read(JsonFields in) {
        return new QueueDetails(
                in.text(OciQueue.DISPLAY_NAME, 1, MAX_NAME_LENGTH),
                in.integer("visibilityInSeconds", 1, 43_200),
                in.integer("timeoutInSeconds", 0, 30),
                in.integer("deadLetterQueueDeliveryCount", 0, 20),
                in.integer(OciQueue.CHANNEL_LIMIT, 1, 100),
                in.text(OciQueue.ENCRYPTION_KEY, 0, MAX_NAME_LENGTH),
                Capabilities.read(in),
                Tags.read(in));
    }

    /**
     * Applies these attributes to a queue and its primary group.
     *
     * @throws OciException if the capability for consumer groups is removed while groups besides the primary one exist
     */
    public Revision revise(OciQueue before, Work work) {
        Revision revision = Revision.of(before.queue())
                .withDefinition(applyTo(before.queue().definition()));
        if (capabilities == null || capabilities.supportsGroups() == before.supportsGroups()) {
            return revision;
        }
        if (before.groups(work.acceptedAt()).size() > 1) { // D10
            throw OciErrors.conflict(
                    "The queue still has consumer groups other than the primary one; delete them first");
        }
        return revision.withGroup(ConsumerGroup.PRIMARY, capabilities.primaryGroup(work));
    }

    /** Returns a queue definition with these attributes changed. */
    public QueueDefinition applyTo(QueueDefinition before) {
        Map<String, String> attributes = new HashMap<>(before.attributes());
        put(attributes, OciQueue.DISPLAY_NAME, displayName);
        put(attributes, OciQueue.CHANNEL_LIMIT, channelLimit);
        put(attributes, OciQueue.ENCRYPTION_KEY, encryptionKey);
        if (encryptionKey != null && encryptionKey.isEmpty()) {
            attributes.remove(OciQueue.ENCRYPTION_KEY);
        }
        if (capabilities != null) {
            attributes.put(OciQueue.CAPABILITIES, String.join(",", new TreeSet<>(capabilities.types())));
        }
        tags.addTo(attributes);
        return new QueueDefinition(settings(before.settings()), attributes, tags.freeformOr(before.tags()));
    }

    private static void put(Map<String, String> attributes, String name, @Nullable Object value) {
        if (value != null) {
            attributes.put(name, value.toString());
        }
    }

    private QueueSettings settings(QueueSettings before) {
        return new QueueSettings(
                before.delay(),
                visibility == null ? before.visibilityTimeout() : Duration.ofSeconds(visibility),
                before.retention(),
                timeout == null ? before.receiveWait() : Duration.ofSeconds(timeout),
                capabilities == null ? before.maximumMessageSize() : capabilities.messageBytes(),
                redrive(before.redrive()),
                before.deduplicationScope(),
                before.bucketing());
    }

    private @Nullable Redrive redrive(@Nullable Redrive before) {
        if (deadLetterCount == null) {
            return before;
        }
        return deadLetterCount == 0 ? null : new Redrive(null, deadLetterCount);
    }

    /**
     * A queue to be created.
     *
     * @param retention in seconds, null for one day; cannot be changed later
     * @param details the attributes that can be changed later
     */
    public record NewQueue(String compartment, @Nullable Integer retention, QueueDetails details) {

        /** The name of the retention attribute. */
        public static final String RETENTION = "retentionInSeconds";

        /** @throws OciException if a required value is missing or a value is out of range */
        public static NewQueue read(JsonFields in) {
            in.requiredText(OciQueue.DISPLAY_NAME);
            return new NewQueue(in.requiredIdentifier(OciQueue.COMPARTMENT), retention(in), QueueDetails.read(in));
        }

        /** @throws OciException if the retention is out of range */
        public static @Nullable Integer retention(JsonFields in) {
            return in.integer(RETENTION, 10, 604_800);
        }

        /** Returns the draft of the queue that an operation creates. */
        public QueueDraft draft(Ocid ocid, Work work) {
            Capabilities capabilities = Objects.requireNonNullElse(details.capabilities, Capabilities.NONE);
            GroupDraft primary = new GroupDraft(ConsumerGroup.PRIMARY, true, capabilities.primaryGroup(work));
            Map<String, String> attributes = work.markCreated(Map.of(OciQueue.COMPARTMENT, compartment));
            QueueSettings settings =
                    retention == null ? DEFAULTS : DEFAULTS.withRetention(Duration.ofSeconds(retention));
            QueueDefinition definition = details.applyTo(new QueueDefinition(settings, attributes, Map.of()));
            return new QueueDraft(ocid.key(), QueueKind.STANDARD, definition, primary);
        }
    }

    /**
     * The capabilities requested for a queue (contract section 2.3).
     *
     * @param types types of all capabilities
     * @param primaryEnabled whether to enable the primary group; null for the default
     * @param primaryName display name of the primary group; null for the default
     */
    public record Capabilities(
            Set<String> types,
            @Nullable Boolean primaryEnabled,
            @Nullable String primaryName) {

        private static final Set<String> KNOWN = Set.of(OciQueue.CONSUMER_GROUPS, OciQueue.LARGE_MESSAGES);

        public static final Capabilities NONE = new Capabilities(Set.of(), null, null);

        private static @Nullable Capabilities read(JsonFields in) {
            List<JsonFields> entries = in.objects("capabilities");
            if (entries == null) {
                return null;
            }
            Set<String> types = new HashSet<>();
            Boolean enabled = null;
            String name = null;
            for (JsonFields entry : entries) {
                String type = entry.requiredText("type");
                if (!KNOWN.contains(type)) {
                    throw OciErrors.invalid("Unknown capability: " + type);
                }
                types.add(type);
                if (type.equals(OciQueue.CONSUMER_GROUPS)) {
                    // The SDKs have fields for a filter and a delivery count, but primary groups support neither (D9).
                    String filter = entry.text("primaryConsumerGroupFilter");
                    GroupDetails.checkForPrimary(filter, entry.has("primaryConsumerGroupDeadLetterQueueDeliveryCount"));
                    enabled = entry.flag("isPrimaryConsumerGroupEnabled");
                    name = entry.text("primaryConsumerGroupDisplayName", 1, MAX_NAME_LENGTH);
                }
            }
            return new Capabilities(types, enabled, name);
        }

        public boolean supportsGroups() {
            return types.contains(OciQueue.CONSUMER_GROUPS);
        }

        private int messageBytes() {
            return types.contains(OciQueue.LARGE_MESSAGES) ? LARGE_MESSAGE_BYTES : MESSAGE_BYTES;
        }

        /** The display name of the primary group when the capability is added. */
        public String primaryGroupName() {
            return Objects.requireNonNullElse(primaryName, "Primary Consumer Group");
        }

        /** The initial definition of the primary group, with or without the capability {@code CONSUMER_GROUPS}. */
        private GroupDefinition primaryGroup(Work work) {
            if (!supportsGroups()) {
                return GroupDefinition.ALL;
            }
            Map<String, String> attributes = Map.of(OciQueue.DISPLAY_NAME, primaryGroupName());
            return GroupDefinition.ALL
                    .withEnabled(!Boolean.FALSE.equals(primaryEnabled))
                    .withAttributes(work.markCreated(attributes));
        }
    }
}
