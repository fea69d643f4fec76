package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.engine.queue.ConsumerGroup.GroupDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.api.oci.GroupDetails;
import dev.polyqueue.api.oci.JsonFields;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciQueue;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.QueueDetails;
import dev.polyqueue.api.oci.QueueDetails.Capabilities;
import dev.polyqueue.api.oci.QueueDetails.NewQueue;
import dev.polyqueue.provisioning.DialectPart.Declared;
import dev.polyqueue.provisioning.Place;
import dev.polyqueue.provisioning.Problems;
import dev.polyqueue.provisioning.Section;
import dev.polyqueue.provisioning.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the declaration of a queue with its consumer groups, as if its sections were the bodies of requests. Each key is
 * also read separately, so that errors are reported at its position.
 */
final class QueueReader {

    private static final String GROUPS = "consumerGroups";
    private static final List<String> KEYS = List.of(
            OciQueue.DISPLAY_NAME,
            OciQueue.COMPARTMENT,
            NewQueue.RETENTION,
            "visibilityInSeconds",
            "timeoutInSeconds",
            "deadLetterQueueDeliveryCount",
            OciQueue.CHANNEL_LIMIT,
            OciQueue.ENCRYPTION_KEY,
            OciQueue.CAPABILITIES,
            "freeformTags",
            OciQueue.DEFINED_TAGS,
            GROUPS);
    private static final List<String> CAPABILITY_KEYS =
            List.of("type", "isPrimaryConsumerGroupEnabled", "primaryConsumerGroupDisplayName");
    private static final List<String> GROUP_KEYS = List.of(
            OciQueue.DISPLAY_NAME,
            "filter",
            "isEnabled",
            "deadLetterQueueDeliveryCount",
            "freeformTags",
            OciQueue.DEFINED_TAGS);

    /**
     * A queue that a file declares. Its display name identifies it within its compartment.
     *
     * @param retentionPlace position of the retention in the file
     * @param ocid the OCID that the queue gets if it is created
     * @param byKey for each key in the file, how it changes a queue
     */
    record DeclaredQueue(
            Place place,
            Place retentionPlace,
            Ocid ocid,
            String displayName,
            NewQueue queue,
            Map<String, UnaryOperator<QueueDefinition>> byKey,
            List<DeclaredGroup> groups)
            implements Declared {

        @Override
        public String title() {
            return "OCI queue " + displayName;
        }
    }

    /**
     * A consumer group that a file declares. Its display name identifies it within its queue, ignoring case.
     *
     * @param queue display name of the queue
     * @param byKey for each key in the file, how it changes a group
     */
    record DeclaredGroup(
            Place place,
            String queue,
            String displayName,
            GroupDetails group,
            Map<String, UnaryOperator<GroupDefinition>> byKey)
            implements Declared {

        @Override
        public String title() {
            return "OCI consumer group " + displayName + " of " + queue;
        }
    }

    private final String region;
    private final Problems problems;

    QueueReader(String region, Problems problems) {
        this.region = region;
        this.problems = problems;
    }

    /** Returns null if the declaration is invalid, and adds the reasons to the problems. */
    @Nullable
    DeclaredQueue read(Value value, @Nullable String defaultCompartment) {
        Section section = new Section(value, "an OCI queue", KEYS, problems);
        int before = problems.count();
        String name = section.requiredText(OciQueue.DISPLAY_NAME);
        if (defaultCompartment == null) {
            section.requiredText(OciQueue.COMPARTMENT);
        }
        section.items(OciQueue.CAPABILITIES)
                .forEach(capability -> new Section(capability, "a capability", CAPABILITY_KEYS, problems));
        List<String> attributes = KEYS.subList(0, KEYS.size() - 1);
        Map<String, UnaryOperator<QueueDefinition>> byKey = readEach(section, attributes, QueueReader::readOne);
        byKey.keySet().removeAll(List.of(OciQueue.COMPARTMENT, NewQueue.RETENTION));
        if (name == null || problems.count() > before) {
            groups(section, null);
            return null;
        }
        Map<String, Object> fields = fields(section, attributes);
        if (defaultCompartment != null) {
            fields.putIfAbsent(OciQueue.COMPARTMENT, defaultCompartment);
        }
        NewQueue queue = NewQueue.read(JsonFields.of(fields));
        return new DeclaredQueue(
                section.place(),
                section.place(NewQueue.RETENTION),
                Ocid.deriveQueue(region, queue.compartment(), name),
                name,
                queue,
                byKey,
                groups(section, queue.details().capabilities()));
    }

    private static UnaryOperator<QueueDefinition> readOne(JsonFields in) {
        if (in.has(OciQueue.COMPARTMENT)) {
            in.requiredIdentifier(OciQueue.COMPARTMENT);
        }
        NewQueue.retention(in);
        return QueueDetails.read(in)::applyTo;
    }

    private List<DeclaredGroup> groups(Section section, @Nullable Capabilities capabilities) {
        Capabilities known = Objects.requireNonNullElse(capabilities, Capabilities.NONE);
        Map<String, DeclaredGroup> groups = new LinkedHashMap<>();
        for (Value value : section.items(GROUPS)) {
            DeclaredGroup group = group(value, String.valueOf(section.text(OciQueue.DISPLAY_NAME)));
            if (group != null) {
                add(group, groups, known.primaryGroupName());
            }
        }
        boolean lacksCapability =
                section.value(OciQueue.CAPABILITIES) == null || capabilities != null && !known.supportsGroups();
        if (!groups.isEmpty() && lacksCapability) { // D11
            problems.add(
                    section.place(GROUPS),
                    "consumer groups require a capability of the queue; add capabilities: [{type: "
                            + OciQueue.CONSUMER_GROUPS + "}]");
        }
        return List.copyOf(groups.values());
    }

    private @Nullable DeclaredGroup group(Value value, String queue) {
        Section section = new Section(value, "an OCI consumer group", GROUP_KEYS, problems);
        String name = section.requiredText(OciQueue.DISPLAY_NAME);
        int before = problems.count();
        Map<String, UnaryOperator<GroupDefinition>> byKey =
                readEach(section, GROUP_KEYS, in -> GroupDetails.readNew(in)::applyTo);
        if (name == null || problems.count() > before) {
            return null;
        }
        GroupDetails details = GroupDetails.readNew(JsonFields.of(fields(section, GROUP_KEYS)));
        return new DeclaredGroup(section.place(), queue, name, details, byKey);
    }

    /** @param primaryGroup display name of the primary group, which no other group can have */
    private void add(DeclaredGroup group, Map<String, DeclaredGroup> groups, String primaryGroup) {
        if (group.displayName().equalsIgnoreCase(primaryGroup)) {
            problems.add(
                    group.place(),
                    "the name " + primaryGroup
                            + " is used by the primary consumer group; choose another name, or rename the primary consumer group with primaryConsumerGroupDisplayName");
        }
        String what = "the consumer group " + group.displayName() + " of this queue";
        problems.addUnique(groups, group.displayName().toLowerCase(Locale.ROOT), group, what);
    }

    /** The values of the keys that are present. Null becomes an empty text, because the API would ignore null. */
    private static Map<String, Object> fields(Section section, List<String> keys) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String key : keys) {
            Value value = section.value(key);
            if (value != null) {
                fields.put(key, Objects.requireNonNullElse(value.plain(), ""));
            }
        }
        return fields;
    }

    /**
     * Reads each key that is present. Refused ones are added to the problems and left out.
     *
     * @return for each key, how it changes a definition
     */
    private static <D> Map<String, UnaryOperator<D>> readEach(
            Section section, List<String> keys, Function<JsonFields, UnaryOperator<D>> reader) {
        return section.readEach(
                keys, OciException.class, key -> reader.apply(JsonFields.of(fields(section, List.of(key)))));
    }
}
