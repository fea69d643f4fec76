package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.topic.TopicDefinitions;
import dev.polyqueue.api.aws.sns.topic.TopicTags;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the declaration of a topic, from a queue file or a console request. */
final class TopicReader {

    static final String TAGS = "tags";
    static final String MAXIMUM_MESSAGE_SIZE = "MaximumMessageSize";

    static final String NAME = "name";
    static final String SUBSCRIPTIONS = "subscriptions";
    private static final Predicate<String> BOOLEAN =
            Pattern.compile("(?i)true|false").asMatchPredicate();
    private static final List<String> FIFO_ONLY = List.of(
            TopicAttributes.CONTENT_BASED_DEDUPLICATION,
            TopicAttributes.FIFO_THROUGHPUT_SCOPE,
            TopicAttributes.ARCHIVE_POLICY);
    static final List<String> ATTRIBUTES = Stream.of(
                    Stream.of(
                            "DisplayName",
                            MAXIMUM_MESSAGE_SIZE,
                            TopicAttributes.SIGNATURE_VERSION,
                            TopicAttributes.POLICY,
                            TopicAttributes.DELIVERY_POLICY,
                            "KmsMasterKeyId",
                            "TracingConfig"),
                    FIFO_ONLY.stream(),
                    Stream.of("HTTP", "SQS", "Lambda", "Firehose", "Application")
                            .flatMap(protocol -> Stream.of(
                                    protocol + "SuccessFeedbackRoleArn",
                                    protocol + "FailureFeedbackRoleArn",
                                    protocol + "SuccessFeedbackSampleRate")))
            .flatMap(names -> names)
            .toList();
    private static final List<String> KEYS = Stream.concat(
                    Stream.of(
                            NAME, Placement.ACCOUNT, Placement.REGION, SUBSCRIPTIONS, TAGS, TopicAttributes.FIFO_TOPIC),
                    ATTRIBUTES.stream())
            .toList();

    private final Section section;
    private final Placement placement;
    private final AttributeReader reader;
    private final Problems problems;
    private final boolean oneRegion;

    private TopicReader(Value value, AwsSettings settings, AccountMapping accounts, Problems problems) {
        this.section = new Section(value, "an SNS topic", KEYS, problems);
        this.placement = Placement.read(section, settings, accounts);
        this.reader = new AttributeReader(section, placement, problems);
        this.problems = problems;
        this.oneRegion = settings.oneRegion();
    }

    /** Returns null if the declaration has no valid name, or if its account is skipped. */
    static @Nullable DeclaredTopic read(Value value, AwsSettings settings, AccountMapping accounts, Problems problems) {
        return new TopicReader(value, settings, accounts, problems).read();
    }

    private @Nullable DeclaredTopic read() {
        String given = section.requiredText(NAME);
        boolean fifo =
                Boolean.parseBoolean(section.text(TopicAttributes.FIFO_TOPIC, "false", BOOLEAN, "be true or false"));
        String name = given != null && isValidName(given, fifo) ? given : null;
        String placeholder = fifo ? "any" + QueueNames.FIFO_SUFFIX : "any"; // to report other mistakes too
        TopicKey key = new TopicArn(
                        placement.region(), placement.account(), Objects.requireNonNullElse(name, placeholder))
                .key();
        TopicDefinition initial = DeclaredTopic.initial(key.name());
        Map<String, String> attributes = attributes(initial, fifo);
        Map<String, String> tags = Objects.requireNonNullElse(section.texts(TAGS), Map.of());
        reader.check(TAGS, () -> TopicTags.added(initial, tags));
        List<DeclaredSubscription> subscriptions =
                subscriptions(new TopicAttributes(key, TopicDefinitions.change(initial, attributes, 0)));
        return name != null && placement.wanted()
                ? new DeclaredTopic(
                        section.location(),
                        section.location(TopicAttributes.POLICY),
                        key,
                        attributes,
                        tags,
                        subscriptions)
                : null;
    }

    private boolean isValidName(String name, boolean fifo) {
        if (TopicDefinitions.isValidName(name, fifo)) {
            return true;
        }
        String mistake =
                "the name \"" + name + "\" must consist of at most 256 letters, digits, hyphens and underscores";
        if (TopicDefinitions.isValidName(name, !fifo)) {
            mistake = fifo
                    ? "a FIFO topic's name must end with .fifo; change it to " + name + QueueNames.FIFO_SUFFIX
                    : "only a FIFO topic's name can end with .fifo; add FifoTopic: true";
        }
        problems.add(section.location(NAME), mistake);
        return false;
    }

    /** Returns the valid attributes, and adds a problem for each invalid one. */
    private Map<String, String> attributes(TopicDefinition initial, boolean fifo) {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (String name : ATTRIBUTES) {
            String text = reader.text(name);
            if (text == null) {
                continue;
            }
            boolean tolerated =
                    name.equals(TopicAttributes.CONTENT_BASED_DEDUPLICATION) && text.equalsIgnoreCase("false");
            if (!fifo && FIFO_ONLY.contains(name) && !tolerated) {
                problems.add(
                        section.location(name), name + " is only for FIFO topics; remove it, or add FifoTopic: true");
            } else if (reader.check(name, () -> TopicDefinitions.change(initial, Map.of(name, text), 0)) != null) {
                attributes.put(name, text);
            }
        }
        return attributes;
    }

    private List<DeclaredSubscription> subscriptions(TopicAttributes topic) {
        Map<String, DeclaredSubscription> subscriptions = new LinkedHashMap<>();
        for (Value value : section.items(SUBSCRIPTIONS)) {
            DeclaredSubscription subscription =
                    SubscriptionReader.read(value, new SubscriptionRules(topic, oneRegion), placement, problems);
            if (subscription != null) {
                String key = subscription.protocol() + " " + subscription.endpoint();
                problems.addUnique(subscriptions, key, subscription, "a subscription to this topic with this endpoint");
            }
        }
        return List.copyOf(subscriptions.values());
    }
}
