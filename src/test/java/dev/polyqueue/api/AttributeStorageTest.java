package dev.polyqueue.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.queue.QueueAttributes;
import dev.polyqueue.api.mns.subscription.NotifyStrategy;
import dev.polyqueue.api.mns.subscription.SubscriptionAttributes;
import dev.polyqueue.api.mns.topic.TopicAttributes;
import dev.polyqueue.api.oci.consumergroup.UpdateConsumerGroupDetails;
import dev.polyqueue.api.oci.queue.CapabilityDetails;
import dev.polyqueue.api.oci.queue.FifoQueueConfig;
import dev.polyqueue.api.oci.queue.QueueType;
import dev.polyqueue.api.oci.queue.UpdateQueueDetails;
import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.testing.PlainQueue;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;

/**
 * OCI and MNS accept every component of a request record. Each must therefore change the stored definition, without
 * erasing anything else. A new component is tested automatically.
 */
class AttributeStorageTest {

    private static final Map<String, String> OTHER = Map.of("other", "kept");
    private static final QueueDefinition QUEUE = new QueueDefinition(PlainQueue.SETTINGS, OTHER, Map.of());

    /** An update may only repeat these, which {@code FifoSettingsIT} checks. */
    private static final Set<Class<?>> FIXED = Set.of(QueueType.class, FifoQueueConfig.class);

    private static final Map<Class<?>, Object> SAMPLES = Map.of(
            Integer.class,
            7,
            String.class,
            "sample",
            Boolean.class,
            false,
            Map.class,
            Map.of("key", "value"),
            List.class,
            List.of(new CapabilityDetails(QueueCapability.LARGE_MESSAGES, null, null, null, null)),
            DefinedTags.class,
            new DefinedTags(Map.of("namespace", Map.of("key", "value"))),
            NotifyStrategy.class,
            NotifyStrategy.EXPONENTIAL_DECAY_RETRY);

    @Test
    void ociStoresEveryQueueAttribute() {
        check(UpdateQueueDetails.class, UpdateQueueDetails::applyTo, QUEUE, QueueDefinition::attributes);
    }

    @Test
    void ociStoresEveryConsumerGroupAttribute() {
        check(
                UpdateConsumerGroupDetails.class,
                UpdateConsumerGroupDetails::applyTo,
                ConsumerGroupDefinition.ALL.withAttributes(OTHER),
                ConsumerGroupDefinition::attributes);
    }

    @Test
    void mnsStoresEveryQueueAttribute() {
        check(QueueAttributes.class, QueueAttributes::applyTo, QUEUE, QueueDefinition::attributes);
    }

    @Test
    void mnsStoresEveryTopicAttribute() {
        check(
                TopicAttributes.class,
                TopicAttributes::applyTo,
                new TopicDefinition(1024, Duration.ofDays(1), OTHER),
                TopicDefinition::attributes);
    }

    @Test
    void mnsStoresEverySubscriptionAttribute() {
        check(
                SubscriptionAttributes.class,
                SubscriptionAttributes::applyTo,
                Subscription.Definition.of(OTHER, null),
                Subscription.Definition::attributes);
    }

    private static <R extends Record, D> void check(
            Class<R> type, BiFunction<R, D, D> apply, D before, Function<D, Map<String, String>> attributes) {
        for (RecordComponent component : type.getRecordComponents()) {
            if (FIXED.contains(component.getType())) {
                continue;
            }
            D after = apply.apply(requestWithOnly(component.getName(), type), before);

            assertThat(after).as("after setting %s", component.getName()).isNotEqualTo(before);
            assertThat(attributes.apply(after))
                    .as("after setting %s", component.getName())
                    .containsAllEntriesOf(OTHER);
            assertThat(apply.apply(requestWithOnly("", type), after))
                    .as("after an update without %s", component.getName())
                    .isEqualTo(after);
        }
    }

    private static <R extends Record> R requestWithOnly(String name, Class<R> type) {
        Object[] values = Stream.of(type.getRecordComponents())
                .map(component -> component.getName().equals(name)
                        ? Objects.requireNonNull(SAMPLES.get(component.getType()), "Add a sample for " + component)
                        : null)
                .toArray();
        return BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(type), values);
    }
}
