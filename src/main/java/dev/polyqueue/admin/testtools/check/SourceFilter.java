package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventSource.ToPhone;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.api.aws.sns.PhoneNumbers;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects queues or topics. Every component that is not null must match; see {@link SourceNameResolver}.
 *
 * @param acceptsGroupName whether {@code queue} may also be a consumer group's name, such as {@code billing-dlq}. A
 *     queue with that name takes precedence, so only {@link SourceFinder} can decide this
 */
record SourceFilter(
        @Nullable String queue,
        @Nullable String consumerGroup,
        @Nullable String topic,
        @Nullable String subscription,
        @Nullable String region,
        boolean acceptsGroupName) {

    static final Set<String> PARAMETERS =
            Set.of("queue", "consumerGroup", "topic", "subscription", "endpoint", "region");

    SourceFilter {
        if ((queue != null || consumerGroup != null) && (topic != null || subscription != null)) {
            throw new InvalidRequestException(
                    "Filter events either by queue and consumer group or by topic and subscription, not"
                            + " both. A message that a topic pushes to a queue is a sent event in that queue");
        }
    }

    SourceFilter(
            @Nullable String queue,
            @Nullable String consumerGroup,
            @Nullable String topic,
            @Nullable String subscription,
            @Nullable String region) {
        this(queue, consumerGroup, topic, subscription, region, false);
    }

    /** The parameter {@code endpoint} is a synonym of {@code subscription} that reads better for a phone number. */
    static SourceFilter of(Map<String, String> parameters) {
        if (parameters.containsKey("subscription") && parameters.containsKey("endpoint")) {
            throw new InvalidRequestException("Specify either subscription or endpoint, not both");
        }
        return new SourceFilter(
                parameters.get("queue"),
                parameters.get("consumerGroup"),
                parameters.get("topic"),
                parameters.getOrDefault("subscription", parameters.get("endpoint")),
                parameters.get("region"));
    }

    static SourceFilter ofQueue(@Nullable String queue, @Nullable String consumerGroup, @Nullable String region) {
        return new SourceFilter(queue, consumerGroup, null, null, region);
    }

    /** @throws InvalidRequestException if both a topic and a queue or consumer group are named */
    static SourceFilter ofRequests(@Nullable String queue, @Nullable String consumerGroup, @Nullable String topic) {
        if ((queue != null || consumerGroup != null) && topic != null) {
            throw new InvalidRequestException("Specify either queue or topic, not both");
        }
        return new SourceFilter(queue, consumerGroup, topic, null, null);
    }

    boolean isAboutQueues() {
        return queue != null || consumerGroup != null;
    }

    boolean isAboutTopics() {
        return topic != null || subscription != null;
    }

    /** Whether it selects a phone number in any topic. SNS can publish to that without a subscription. */
    boolean isAboutPhone() {
        return topic == null && subscription != null && PhoneNumbers.isNumber(subscription);
    }

    boolean selectsAll() {
        return !isAboutQueues() && !isAboutTopics() && region == null;
    }

    /** The name of the queue or the topic; null for any. */
    @Nullable
    String name() {
        return queue != null ? queue : topic;
    }

    /** Returns a copy without the consumer group and subscription. */
    SourceFilter whole() {
        return new SourceFilter(queue, null, topic, null, region, acceptsGroupName);
    }

    /** A subscription goes by the name of its queue or function. */
    SourceFilter withPhysicalNames(LogicalIds ids) {
        return new SourceFilter(
                ids.nameOf(queue, Kind.QUEUE),
                consumerGroup,
                ids.nameOf(topic, Kind.TOPIC),
                ids.nameOf(subscription, Kind.QUEUE, Kind.FUNCTION),
                region,
                acceptsGroupName);
    }

    SourceFilter acceptingGroupName() {
        return new SourceFilter(queue, consumerGroup, topic, subscription, region, true);
    }

    boolean selects(EventSource source, SourceNameResolver names) {
        String name = name();
        return !(source instanceof InQueue ? isAboutTopics() : isAboutQueues())
                && (region == null || region.equals(source.region()))
                && (name == null
                        || !(source instanceof ToPhone) && names.isNamed(source, name)
                        || acceptsGroupName && names.hasGroupName(source, name))
                && (consumerGroup == null || names.hasConsumerGroup(source, consumerGroup))
                && (subscription == null
                        || source.hasEndpoint(subscription)
                        || source instanceof InTopic in
                                && in.subscriptions().stream().anyMatch(each -> names.isNamed(in, each, subscription)));
    }

    /** Limits a {@code skipped} event to the selected subscription. Other events are returned unchanged. */
    MessageEvent narrow(MessageEvent event, SourceNameResolver names) {
        return subscription != null && event.source() instanceof InTopic in
                ? event.narrowedTo(each -> names.isNamed(in, each, subscription))
                : event;
    }

    /** Describes the filter, such as " in orders for consumer group billing"; empty if it selects everything. */
    @Override
    public String toString() {
        return after("in");
    }

    /** Like {@link #toString}, with another preposition before the queue name, such as "from". */
    String after(String preposition) {
        return part(" " + preposition + " ", queue)
                + part(" in topic ", topic)
                + part(" for consumer group ", consumerGroup)
                + part(isAboutPhone() ? " for " : " for subscription ", subscription)
                + part(" in region ", region);
    }

    private static String part(String words, @Nullable String name) {
        return name == null ? "" : words + name;
    }
}
