package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciJson;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.consumergroup.CreateConsumerGroupDetails;
import dev.polyqueue.api.oci.consumergroup.UpdateConsumerGroupDetails;
import dev.polyqueue.api.oci.queue.Capabilities;
import dev.polyqueue.api.oci.queue.CapabilityDetails;
import dev.polyqueue.api.oci.queue.CreateQueueDetails;
import dev.polyqueue.api.oci.queue.FifoQueueConfig;
import dev.polyqueue.api.oci.queue.QueueType;
import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.validation.DetailsReader;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.DeclaredValues;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the declaration of a queue or consumer group, from a queue file or a console request, by the rules for the
 * API's request bodies. Each key is also read separately, so that a mistake is reported at its location.
 */
final class QueueReader {

    static final String CONSUMER_GROUPS = "consumerGroups";
    static final String RETENTION = "retentionInSeconds";

    /** The keys that only a new queue can have. */
    static final List<String> FIXED =
            List.of(ResourceAttributes.COMPARTMENT, RETENTION, QueueType.NAME, FifoQueueConfig.NAME);

    private static final List<String> FIFO_KEYS = DetailsReader.fieldNames(FifoQueueConfig.class);
    private static final List<String> ATTRIBUTES = DetailsReader.fieldNames(CreateQueueDetails.class);
    private static final List<String> KEYS = Stream.concat(
                    ATTRIBUTES.stream(), Stream.of(ArchivePeriod.KEY, CONSUMER_GROUPS))
            .toList();
    private static final List<String> CAPABILITY_KEYS = DetailsReader.fieldNames(CapabilityDetails.class);
    private static final List<String> CONSUMER_GROUP_KEYS = DetailsReader.fieldNames(UpdateConsumerGroupDetails.class);

    private static final Set<String> NUMBERS = Stream.concat(
                    keysOf(Integer.class), FIFO_KEYS.stream().filter(key -> !key.equals(FifoQueueConfig.CONTENT_BASED)))
            .collect(Collectors.toSet());
    private static final Set<String> FLAGS = keysOf(Boolean.class).collect(Collectors.toSet());

    private final DetailsReader reader;
    private final String region;
    private final Problems problems;

    QueueReader(DetailsReader reader, String region, Problems problems) {
        this.reader = reader;
        this.region = region;
        this.problems = problems;
    }

    /** Returns null if the declaration is invalid, and adds the reasons to the problems. */
    @Nullable
    DeclaredQueue read(Value value, @Nullable String defaultCompartment) {
        Section section = new Section(value, "an OCI queue", KEYS, problems);
        int before = problems.count();
        String name = section.requiredText(ResourceAttributes.DISPLAY_NAME);
        if (defaultCompartment == null) {
            section.requiredText(ResourceAttributes.COMPARTMENT);
        }
        checkCapabilityKeys(section);
        Map<String, UnaryOperator<QueueDefinition>> changesByKey = readEach(
                section,
                ATTRIBUTES,
                field -> reader.readPart(field, CreateQueueDetails.class).asUpdate()::applyTo);
        changesByKey.keySet().removeAll(FIXED);
        ArchivePeriod archive = ArchivePeriod.read(section);
        if (archive != null) {
            changesByKey.put(ArchivePeriod.KEY, archive::applyTo);
        }
        Map<String, Object> fifoConfig = fifoConfig(section);
        if (name == null || problems.count() > before) {
            consumerGroups(section, null);
            return null;
        }
        Map<String, Object> fields = fields(section, ATTRIBUTES);
        if (defaultCompartment != null) {
            fields.putIfAbsent(ResourceAttributes.COMPARTMENT, defaultCompartment);
        }
        fields.replace(FifoQueueConfig.NAME, fifoConfig);
        CreateQueueDetails queue = OciJson.convert(fields, CreateQueueDetails.class);
        Capabilities capabilities = Capabilities.of(queue.capabilities());
        if (queue.queueType() == QueueType.FIFO) {
            problems.check(
                    section.location(ResourceAttributes.CAPABILITIES),
                    OciException.class,
                    capabilities::checkAllowedForFifo);
        } else if (queue.fifoConfig() != null) { // the API would ignore it
            problems.add(
                    section.location(FifoQueueConfig.NAME),
                    "only a FIFO queue has a fifoConfig; add queueType: FIFO, or remove fifoConfig");
        }
        Ocid ocid = Ocid.deriveQueue(region, queue.compartmentId(), name);
        return new DeclaredQueue(
                section.location(),
                FIXED.stream().collect(Collectors.toMap(key -> key, section::location)),
                ocid,
                queue,
                DeclaredValues.of(section, changesByKey.keySet()),
                changesByKey,
                consumerGroups(section, capabilities).stream()
                        .map(group -> group.in(ocid))
                        .toList());
    }

    /** Returns the valid values in {@code fifoConfig} as a request would have them, and reports the others. */
    private Map<String, Object> fifoConfig(Section queue) {
        if (!(queue.value(FifoQueueConfig.NAME) instanceof Value.Entries mapping)) {
            return Map.of();
        }
        Section section = new Section(mapping, FifoQueueConfig.NAME, FIFO_KEYS, problems);
        Map<String, Object> fields = fields(section, FIFO_KEYS);
        return section.readEach(FIFO_KEYS, OciException.class, key -> {
            Object value = asInRequest(Objects.requireNonNull(fields.get(key)));
            OciJson.convert(Map.of(key, value), FifoQueueConfig.class)
                    .applyTo(new QueueDefinition(CreateQueueDetails.DEFAULTS, Map.of(), Map.of()));
            return value;
        });
    }

    /** YAML reads even the API's TRUE and FALSE as flags, and gives every integer as a long. */
    private static Object asInRequest(Object value) {
        if (value instanceof Boolean flag) {
            return flag ? FifoQueueConfig.TRUE : FifoQueueConfig.FALSE;
        }
        return value instanceof Long number && number.longValue() == number.intValue()
                ? (Object) number.intValue()
                : value;
    }

    /**
     * Reads changes to an existing queue or consumer group. Returns null if they are invalid.
     *
     * @param what the object in messages, such as {@code an OCI queue}
     * @param type the body of the API's update request
     */
    <T extends Record> @Nullable T readChanges(Value value, String what, Class<T> type) {
        List<String> keys = DetailsReader.fieldNames(type);
        Section section = new Section(value, what, keys, problems);
        checkCapabilityKeys(section);
        return problems.check(section.location(), OciException.class, () -> reader.read(fields(section, keys), type));
    }

    /** The API ignores unknown fields, but in a declaration they are probably typos. */
    private void checkCapabilityKeys(Section queue) {
        queue.items(ResourceAttributes.CAPABILITIES)
                .forEach(capability -> new Section(capability, "a capability", CAPABILITY_KEYS, problems));
    }

    /** @param capabilities null if the queue is invalid, so that they are unknown */
    private List<DeclaredConsumerGroup> consumerGroups(Section section, @Nullable Capabilities capabilities) {
        Capabilities known = Objects.requireNonNullElse(capabilities, Capabilities.of(null));
        Map<String, DeclaredConsumerGroup> consumerGroups = new LinkedHashMap<>();
        String queue = String.valueOf(section.text(ResourceAttributes.DISPLAY_NAME));
        for (Value value : section.items(CONSUMER_GROUPS)) {
            DeclaredConsumerGroup consumerGroup = readConsumerGroup(value, queue);
            if (consumerGroup != null) {
                add(consumerGroup, consumerGroups, known.primaryName());
            }
        }
        boolean lacksCapability = section.value(ResourceAttributes.CAPABILITIES) == null
                || capabilities != null && !known.supportsConsumerGroups();
        boolean isFifo = Value.text(section.value(QueueType.NAME)).equals(QueueType.FIFO.name());
        if (!consumerGroups.isEmpty() && isFifo) {
            problems.add(
                    section.location(CONSUMER_GROUPS),
                    "a FIFO queue has no consumer groups; remove them, or use a standard queue");
        } else if (!consumerGroups.isEmpty() && lacksCapability) {
            problems.add(
                    section.location(CONSUMER_GROUPS),
                    "consumer groups must be enabled on the queue; add capabilities: [{type: "
                            + QueueCapability.CONSUMER_GROUPS + "}]");
        }
        return List.copyOf(consumerGroups.values());
    }

    /** Returns null if the consumer group is invalid. */
    @Nullable
    DeclaredConsumerGroup readConsumerGroup(Value value, String queue) {
        Section section = new Section(value, "an OCI consumer group", CONSUMER_GROUP_KEYS, problems);
        String name = section.requiredText(ResourceAttributes.DISPLAY_NAME);
        int before = problems.count();
        Map<String, UnaryOperator<ConsumerGroupDefinition>> changesByKey = readEach(
                section,
                CONSUMER_GROUP_KEYS,
                field ->
                        reader.readPart(field, CreateConsumerGroupDetails.class).asUpdate()::applyTo);
        if (name == null || problems.count() > before) {
            return null;
        }
        CreateConsumerGroupDetails details =
                OciJson.convert(fields(section, CONSUMER_GROUP_KEYS), CreateConsumerGroupDetails.class);
        return new DeclaredConsumerGroup(
                section.location(), queue, details, DeclaredValues.of(section, changesByKey.keySet()), changesByKey);
    }

    /** @param primaryName display name of the primary consumer group, which no other can have */
    private void add(
            DeclaredConsumerGroup consumerGroup,
            Map<String, DeclaredConsumerGroup> consumerGroups,
            String primaryName) {
        if (consumerGroup.displayName().equalsIgnoreCase(primaryName)) {
            problems.add(
                    consumerGroup.location(),
                    "the name " + primaryName
                            + " is used by the primary consumer group; choose another name, or rename the primary consumer group with primaryConsumerGroupDisplayName");
        }
        String what = "the consumer group " + consumerGroup.displayName() + " in this queue";
        problems.addUnique(consumerGroups, consumerGroup.displayName().toLowerCase(Locale.ROOT), consumerGroup, what);
    }

    /** The values of the keys that are present. Null becomes an empty text, because the API would ignore null. */
    private static Map<String, Object> fields(Section section, List<String> keys) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String key : keys) {
            Value value = section.value(key);
            if (value != null) {
                fields.put(key, Objects.requireNonNullElse(field(key, value), ""));
            }
        }
        return fields;
    }

    /** As for the other APIs, a number or a flag may be in quotes, although a request must not have them. */
    private static @Nullable Object field(String key, Value value) {
        if (key.equals(ResourceAttributes.CAPABILITIES) && value instanceof Value.Items list) {
            return list.values().stream().map(QueueReader::capability).toList();
        }
        String text = Value.text(value);
        if (NUMBERS.contains(key) && text.matches("-?[0-9]{1,18}")) {
            return Long.valueOf(text);
        }
        return FLAGS.contains(key) && text.matches("(?i)true|false") ? Boolean.valueOf(text) : value.plain();
    }

    private static @Nullable Object capability(Value value) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        Value.members(value).forEach((key, member) -> fields.put(key, field(key, member)));
        return fields.isEmpty() ? value.plain() : fields;
    }

    private static Stream<String> keysOf(Class<?> type) {
        return Stream.<Class<?>>of(CreateQueueDetails.class, CapabilityDetails.class, UpdateConsumerGroupDetails.class)
                .flatMap(details -> Stream.of(details.getRecordComponents()))
                .filter(component -> component.getType() == type)
                .map(RecordComponent::getName);
    }

    /**
     * Reads each key that is present. Refused ones are added to the problems and left out.
     *
     * @return for each key, how it changes a definition
     */
    private static <D> Map<String, UnaryOperator<D>> readEach(
            Section section, List<String> keys, Function<Map<String, Object>, UnaryOperator<D>> read) {
        return section.readEach(keys, OciException.class, key -> read.apply(fields(section, List.of(key))));
    }
}
