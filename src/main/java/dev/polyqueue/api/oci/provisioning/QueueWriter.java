package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.queue.Capabilities;
import dev.polyqueue.api.oci.queue.CreateQueueDetails;
import dev.polyqueue.api.oci.queue.FifoQueueConfig;
import dev.polyqueue.api.oci.queue.QueueType;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciResource;
import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.FileEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes queues and consumer groups in the format that {@link QueueReader} reads.
 *
 * @param now the account's time, in epoch milliseconds
 */
record QueueWriter(QueueService queues, long now) {

    private static final String VISIBILITY = "visibilityInSeconds";
    private static final String TIMEOUT = "timeoutInSeconds";
    private static final String FILTER = "filter";
    private static final String ENABLED = "isEnabled";
    private static final String DELIVERY_COUNT = "deadLetterQueueDeliveryCount";
    private static final String FREEFORM_TAGS = "freeformTags";
    private static final String DEFINED_TAGS = "definedTags";
    static final String NO_CHANNEL_LIMIT = "100";

    /** Leaves room for a number in a display name, which has at most 255 characters. */
    private static final int MAX_NUMBERED_NAME = 240;

    Stream<FileEntry> write(String account) {
        Set<List<String>> names = new HashSet<>();
        return queues.ofAccount(account).stream()
                .filter(queue -> queue.key().provider() == Provider.OCI)
                .map(OciQueue::new)
                .filter(queue -> remains(queue.state(now)))
                .sorted(Comparator.comparingLong(OciResource::timeCreated))
                .map(queue -> write(queue, distinctName(queue, names)));
    }

    private static boolean remains(LifecycleState state) {
        return state != LifecycleState.DELETING && state != LifecycleState.DELETED;
    }

    /** OCI lets a compartment's queues share a name, but a file identifies them by it. The oldest one keeps it. */
    private static String distinctName(OciQueue queue, Set<List<String>> taken) {
        String name = queue.displayName();
        int[] start = name.codePoints().limit(MAX_NUMBERED_NAME).toArray();
        for (int number = 2; !taken.add(List.of(queue.compartment(), name)); number++) {
            name = new String(start, 0, start.length) + " (" + number + ")";
        }
        return name;
    }

    private FileEntry write(OciQueue queue, String name) {
        QueueSettings settings = queue.settings();
        QueueSettings defaults = CreateQueueDetails.DEFAULTS;
        Redrive redrive = settings.redrive();
        String channelLimit = queue.attributes().getOrDefault(ResourceAttributes.CHANNEL_LIMIT, NO_CHANNEL_LIMIT);
        return new FileEntry()
                .put(ResourceAttributes.DISPLAY_NAME, name)
                .put(ResourceAttributes.COMPARTMENT, queue.compartment())
                .put(QueueType.NAME, QueueType.ofQueue(queue).name(), QueueType.STANDARD.name())
                .put(FifoQueueConfig.NAME, fifoConfig(queue))
                .put(
                        QueueReader.RETENTION,
                        settings.retention().toSeconds(),
                        defaults.retention().toSeconds())
                .put(
                        VISIBILITY,
                        settings.visibilityTimeout().toSeconds(),
                        defaults.visibilityTimeout().toSeconds())
                .put(
                        TIMEOUT,
                        settings.receiveWait().toSeconds(),
                        defaults.receiveWait().toSeconds())
                .put(DELIVERY_COUNT, redrive == null ? 0 : redrive.maxReceiveCount(), 0)
                .put(ResourceAttributes.CHANNEL_LIMIT, Integer.valueOf(channelLimit), Integer.valueOf(NO_CHANNEL_LIMIT))
                .put(ResourceAttributes.ENCRYPTION_KEY, queue.attributes().get(ResourceAttributes.ENCRYPTION_KEY), "")
                .putEntries(
                        ResourceAttributes.CAPABILITIES,
                        queue.capabilities().stream().map(type -> write(queue, type)))
                .put(ArchivePeriod.KEY, ArchivePeriod.of(queue.definition()).text())
                .put(FREEFORM_TAGS, queue.definition().tags())
                .put(DEFINED_TAGS, queue.definedTags().namespaces())
                .putEntries(
                        QueueReader.CONSUMER_GROUPS,
                        queue.consumerGroups(now).stream()
                                .filter(group -> !group.isPrimary() && remains(group.state(now)))
                                .map(QueueWriter::write));
    }

    /** A queue's value for a key that a file can change. */
    static @Nullable Object valueOf(QueueDefinition queue, String key) {
        Redrive redrive = queue.settings().redrive();
        return switch (key) {
            case VISIBILITY -> queue.settings().visibilityTimeout().toSeconds();
            case TIMEOUT -> queue.settings().receiveWait().toSeconds();
            case DELIVERY_COUNT -> redrive == null ? 0 : redrive.maxReceiveCount();
            case FREEFORM_TAGS -> queue.tags();
            case ArchivePeriod.KEY -> ArchivePeriod.of(queue).text();
            default -> queue.attributes().get(key);
        };
    }

    /** A consumer group's value for a key that a file can change. */
    static @Nullable Object valueOf(ConsumerGroupDefinition group, String key) {
        return switch (key) {
            case FILTER -> group.filter();
            case ENABLED -> group.enabled();
            case DELIVERY_COUNT -> group.maxReceiveCount();
            case FREEFORM_TAGS -> group.tags();
            default -> group.attributes().get(key);
        };
    }

    /** The values that differ from the defaults. */
    private static Map<String, Object> fifoConfig(OciQueue queue) {
        Map<String, Object> values = new HashMap<>();
        if (queue.deduplicatesByContent()) {
            values.put(FifoQueueConfig.CONTENT_BASED, true);
        }
        Duration window = queue.settings().deduplicationWindow();
        if (!window.equals(QueueSettings.DEFAULT_DEDUPLICATION_WINDOW)) {
            values.put(FifoQueueConfig.WINDOW, window.toSeconds());
        }
        return values;
    }

    /** Has the primary consumer group's current settings, whereas GetQueue keeps reporting the initial ones. */
    private static FileEntry write(OciQueue queue, QueueCapability type) {
        FileEntry entry = new FileEntry().put("type", type.name());
        if (type != QueueCapability.CONSUMER_GROUPS) {
            return entry;
        }
        OciConsumerGroup primary =
                new OciConsumerGroup(queue, queue.engineQueue().primary());
        return entry.put("isPrimaryConsumerGroupEnabled", primary.definition().enabled(), true)
                .put("primaryConsumerGroupDisplayName", primary.displayName(), Capabilities.DEFAULT_PRIMARY_NAME)
                .put(
                        "primaryConsumerGroupDeadLetterQueueDeliveryCount",
                        primary.definition().maxReceiveCount());
    }

    private static FileEntry write(OciConsumerGroup group) {
        ConsumerGroupDefinition definition = group.definition();
        return new FileEntry()
                .put(ResourceAttributes.DISPLAY_NAME, group.displayName())
                .put(FILTER, definition.filter())
                .put(ENABLED, definition.enabled(), true)
                .put(DELIVERY_COUNT, definition.maxReceiveCount())
                .put(FREEFORM_TAGS, definition.tags())
                .put(DEFINED_TAGS, group.definedTags().namespaces());
    }
}
