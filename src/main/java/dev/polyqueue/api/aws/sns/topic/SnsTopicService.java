package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.Leniency;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.sns.InvalidAttributeException;
import dev.polyqueue.api.aws.sns.Page;
import dev.polyqueue.api.aws.sns.SnsAccessControl;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicListing;
import dev.polyqueue.engine.topic.TopicService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Creates, lists, changes and deletes topics: contract sections 2.1, 2.2. */
@Service
class SnsTopicService {

    private static final String TOPIC_ARN = "TopicArn";
    private static final String RESOURCE_ARN = "ResourceArn";

    private final TopicService topics;
    private final SnsTopicFinder finder;
    private final SnsAccessControl access;
    private final Leniency leniency;
    private final ClockRegistry clocks;

    SnsTopicService(
            TopicService topics,
            SnsTopicFinder finder,
            SnsAccessControl access,
            Leniency leniency,
            ClockRegistry clocks) {
        this.topics = topics;
        this.finder = finder;
        this.access = access;
        this.leniency = leniency;
        this.clocks = clocks;
    }

    /** Creates a topic, or only reads it if it exists, because frameworks call this to turn a name into an ARN. */
    CreateTopicResult create(CreateTopicRequest request, AwsCaller caller) {
        TopicArn arn = new TopicArn(caller.region(), caller.account(), request.name());
        TopicKey key = arn.key();
        access.checkName(caller, key);
        if (!request.tags().isEmpty()) {
            access.checkName(caller, "TagResource", key);
        }
        Map<String, String> attributes = withoutInventedAttributes(request, caller);
        TopicDefinition wanted = definitionOf(request, attributes, clocks.now(key.account()));
        TopicDefinition actual = findOrCreate(key, wanted).definition();
        if (!attributes.keySet().stream().allMatch(name -> TopicDefinitions.agree(key, wanted, actual, name))) {
            throw SnsError.TOPIC_EXISTS.exception();
        }
        if (!actual.tags().entrySet().containsAll(wanted.tags().entrySet())) {
            throw SnsError.TOPIC_EXISTS_WITH_OTHER_TAGS.exception();
        }
        return new CreateTopicResult(arn.toString());
    }

    private Map<String, String> withoutInventedAttributes(CreateTopicRequest request, AwsCaller caller) {
        List<String> invented = request.attributes().keySet().stream()
                .filter(name -> !TopicAttribute.exists(name))
                .sorted()
                .toList();
        Map<String, String> attributes = new LinkedHashMap<>(request.attributes());
        if (!invented.isEmpty()
                && leniency.tolerates(
                        caller,
                        "CreateTopic includes attributes that SNS does not support: " + String.join(", ", invented))) {
            invented.forEach(attributes::remove);
        }
        return attributes;
    }

    private static TopicDefinition definitionOf(CreateTopicRequest request, Map<String, String> attributes, long now) {
        TopicDefinition definition;
        try {
            definition = TopicDefinitions.create(request.name(), attributes, now);
        } catch (InvalidAttributeException invalid) {
            throw invalid.atCreation();
        }
        return TopicTags.added(
                withDataProtectionPolicy(definition, request.dataProtectionPolicy()), TopicTags.toMap(request.tags()));
    }

    /** Bypasses the cache, which may still hold a topic that another server has deleted; none would be created then. */
    private TopicHeader findOrCreate(TopicKey key, TopicDefinition definition) {
        return topics.findHeader(key)
                .or(() -> topics.create(key, definition))
                .or(() -> topics.findHeader(key))
                .orElseThrow(AwsError.SERVICE_UNAVAILABLE::exception); // created and deleted concurrently
    }

    void delete(DeleteTopicRequest request, AwsCaller caller) {
        TopicKey key = finder.keyOf(request.topicArn(), TOPIC_ARN, caller);
        access.checkName(caller, key);
        finder.current(key).ifPresent(topic -> {
            access.check(caller, topic);
            if (TopicAttributes.of(topic).hasArchive()) {
                throw SnsError.TOPIC_HAS_ARCHIVE.exception();
            }
            topics.delete(key);
        });
    }

    ListTopicsResult list(ListTopicsRequest request, AwsCaller caller) {
        BiFunction<@Nullable String, Integer, List<String>> names = (after, limit) ->
                topics.listNames(new TopicListing(Provider.AWS, caller.account(), caller.region(), "", after, limit));
        Page<String> page = Page.read(
                request.nextToken(),
                "topics " + caller.account() + " " + caller.region(),
                (after, limit) -> caller.rights().select(after, limit, names, Function.identity()),
                Function.identity());
        return new ListTopicsResult(
                page.items().stream()
                        .map(name -> new TopicKey(Provider.AWS, caller.account(), caller.region(), name))
                        .map(key -> new ListTopicsResult.ListedTopic(
                                TopicArn.of(key).toString()))
                        .toList(),
                page.nextToken());
    }

    GetTopicAttributesResult getAttributes(GetTopicAttributesRequest request, AwsCaller caller) {
        Topic topic = finder.findWhole(request.topicArn(), TOPIC_ARN, caller);
        return new GetTopicAttributesResult(TopicDefinitions.attributes(topic, clocks.now(topic.account())));
    }

    void setAttribute(SetTopicAttributesRequest request, AwsCaller caller) {
        TopicHeader topic = finder.findCurrent(request.topicArn(), TOPIC_ARN, caller);
        Map<String, String> attribute =
                Map.of(request.attributeName(), Objects.requireNonNullElse(request.attributeValue(), ""));
        long now = clocks.now(topic.account());
        Optional<Topic> stored = topics.edit(topic.key(), locked -> {
            TopicDefinition changed = TopicDefinitions.change(locked.header().definition(), attribute, now);
            if (attribute.containsKey(TopicAttribute.MAXIMUM_MESSAGE_SIZE)) {
                TopicDefinitions.checkSubscribers(locked.topic(), changed, now);
            }
            return locked.define(changed);
        });
        if (stored.isEmpty()) {
            throw SnsError.TOPIC_NOT_FOUND.exception();
        }
    }

    void putDataProtectionPolicy(PutDataProtectionPolicyRequest request, AwsCaller caller) {
        TopicKey key =
                finder.findCurrent(request.resourceArn(), RESOURCE_ARN, caller).key();
        change(key, definition -> withDataProtectionPolicy(definition, request.dataProtectionPolicy()));
    }

    GetDataProtectionPolicyResult getDataProtectionPolicy(GetDataProtectionPolicyRequest request, AwsCaller caller) {
        TopicHeader topic = finder.findCurrent(request.resourceArn(), RESOURCE_ARN, caller);
        return new GetDataProtectionPolicyResult(
                topic.definition().attributes().get(TopicDefinitions.DATA_PROTECTION_POLICY));
    }

    /** Sets the data protection policy; null or empty removes it. */
    private static TopicDefinition withDataProtectionPolicy(TopicDefinition definition, @Nullable String policy) {
        String stored = policy == null || policy.isEmpty() ? null : policy;
        if (stored != null) {
            TopicAttribute.object(TopicDefinitions.DATA_PROTECTION_POLICY, stored);
        }
        return TopicDefinitions.with(definition, TopicDefinitions.DATA_PROTECTION_POLICY, stored);
    }

    void change(TopicKey key, UnaryOperator<TopicDefinition> change) {
        if (topics.change(key, change).isEmpty()) {
            throw SnsError.TOPIC_NOT_FOUND.exception();
        }
    }
}
