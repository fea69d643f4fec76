package dev.polyqueue.api.aws.sns.console;

import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.DELIVERY_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY_SCOPE;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.PROTOCOL;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.RAW;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.REDRIVE_POLICY;

import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.TopicActions;
import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Described;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.api.aws.sns.topic.TopicDefinitions;
import dev.polyqueue.api.aws.sns.topic.TopicTags;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.LockedTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.push.PushPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Changes topics and subscriptions by the rules of SNS. As in a queue file, a subscription needs no confirmation. */
@Component
class SnsTopicActions implements TopicActions {

    private static final String ENDPOINT = "Endpoint";
    private static final Set<String> POLICIES = Set.of(FILTER_POLICY, DELIVERY_POLICY, REDRIVE_POLICY);

    private final TopicService topics;
    private final PushPolicy pushPolicy;
    private final AwsSettings settings;
    private final Clocks clocks;

    SnsTopicActions(TopicService topics, PushPolicy pushPolicy, AwsSettings settings, Clocks clocks) {
        this.topics = topics;
        this.pushPolicy = pushPolicy;
        this.settings = settings;
        this.clocks = clocks;
    }

    @Override
    public Api api() {
        return Api.SNS;
    }

    @Override
    public TopicKey createTopic(Account owner, Map<String, ?> fields) {
        Described.checkOwner(owner);
        Map<String, String> attributes = Described.attributes(fields);
        String name = Described.text(fields.get(Described.NAME));
        TopicKey key = new TopicArn(owner.region(), owner.id(), name).key();
        TopicDefinition definition = translateErrors(() -> TopicTags.added(
                TopicDefinitions.create(name, attributes, clocks.now(owner.id())),
                Objects.requireNonNullElse(Described.tags(fields), Map.of())));
        return topics.create(key, definition)
                .orElseThrow(() -> new InvalidRequestException("The topic " + name + " exists"))
                .key();
    }

    /** Sorts by endpoint, because subscription names are random. */
    @Override
    public List<Subscription> subscriptions(Topic topic) {
        long now = clocks.now(topic.account());
        return topic.subscriptions().stream()
                .filter(subscription -> SubscriptionAttributes.exists(subscription, now))
                .sorted(Comparator.comparing(
                        subscription -> subscription.endpoint().address()))
                .toList();
    }

    @Override
    public SubscriptionDescription describe(Subscription subscription) {
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        Map<String, String> shown = new TreeMap<>(attributes.stored());
        shown.keySet().retainAll(POLICIES);
        shown.put(RAW, Boolean.toString(attributes.raw()));
        shown.put(FILTER_POLICY_SCOPE, attributes.filterScope().wireName());
        String endpoint = HttpAddress.withoutPassword(subscription.endpoint().address());
        return new SubscriptionDescription(
                Objects.requireNonNullElse(subscription.endpoint().queue(), endpoint),
                endpoint,
                attributes.protocol().wireName() + (attributes.raw() ? ", raw" : ""),
                shown.get(FILTER_POLICY),
                attributes.status() == SubscriptionStatus.PENDING,
                whyNoDeliveries(attributes),
                shown);
    }

    private static @Nullable String whyNoDeliveries(SubscriptionAttributes attributes) {
        if (attributes.status() == SubscriptionStatus.PENDING) {
            return "Pending confirmation. It never gets what is published meanwhile.";
        }
        return attributes.protocol().delivers()
                ? null
                : "Polyqueue sends nothing by the protocol "
                        + attributes.protocol().wireName() + ".";
    }

    @Override
    public void subscribe(Topic topic, Map<String, ?> fields) {
        Map<String, String> attributes = attributes(topic, topic.account(), fields);
        String queue = attributes.remove("queue");
        String protocol = queue == null ? Described.text(attributes.remove(PROTOCOL)) : "sqs";
        String endpoint =
                queue == null ? Described.text(attributes.remove(ENDPOINT)) : arn(topic, topic.account(), queue);
        String principal =
                new Arn(Arn.partitionOf(topic.key().region()), "iam", "", topic.account(), "root").toString();
        Function<Topic, Subscription.Draft> draft =
                current -> rules(current).draft(protocol, endpoint, attributes, topic.account(), principal);
        Subscription.Draft wanted = translateErrors(() -> draft.apply(topic));
        pushPolicy.checkEndpoint(wanted.endpoint(), InvalidRequestException::new);
        edit(topic, locked -> {
            Topic current = locked.topic();
            SubscriptionRules.findByEndpoint(current, wanted).ifPresent(existing -> {
                if (SubscriptionAttributes.exists(existing, clocks.now(topic.account()))) {
                    throw new InvalidRequestException("The topic has a subscription with this endpoint");
                }
                locked.unsubscribe(existing);
            });
            return locked.subscribe(draft.apply(current));
        });
        pushPolicy.warnIfForbidden(topic.key(), wanted);
    }

    @Override
    public void change(Topic topic, Subscription subscription, Map<String, ?> fields) {
        Map<String, String> attributes =
                attributes(topic, SubscriptionAttributes.of(subscription).owner(), fields);
        edit(topic, locked -> {
            Subscription current = current(locked, subscription);
            return locked.change(
                    current, rules(locked.topic()).change(current.endpoint(), current.definition(), attributes));
        });
    }

    @Override
    public void confirm(Topic topic, Subscription subscription) {
        edit(topic, locked -> {
            Subscription current = current(locked, subscription);
            return SubscriptionAttributes.of(current).status() == SubscriptionStatus.PENDING
                    ? locked.change(current, SubscriptionRules.confirmed(current, true, true))
                    : current;
        });
    }

    private static Subscription current(LockedTopic locked, Subscription subscription) {
        return locked.topic().subscription(subscription.id()).orElseThrow(SnsError.SUBSCRIPTION_NOT_FOUND::exception);
    }

    /**
     * Converts the console's fields to the subscription attributes of the API.
     *
     * @param owner the account of the subscription, and so of its dead-letter queue
     */
    private static Map<String, String> attributes(Topic topic, String owner, Map<String, ?> fields) {
        Map<String, String> attributes = Described.texts(fields);
        String deadLetterQueue = attributes.remove("deadLetterQueue");
        if (deadLetterQueue != null) {
            attributes.put(
                    REDRIVE_POLICY,
                    deadLetterQueue.isEmpty()
                            ? ""
                            : Json.write(Map.of("deadLetterTargetArn", arn(topic, owner, deadLetterQueue))));
        }
        return attributes;
    }

    private static String arn(Topic topic, String account, String queue) {
        return QueueArn.of(new QueueKey(
                        topic.key().provider(), account, topic.key().region(), queue))
                .toString();
    }

    private SubscriptionRules rules(Topic topic) {
        return new SubscriptionRules(TopicAttributes.of(topic), settings.oneRegion());
    }

    private void edit(Topic topic, Function<LockedTopic, Subscription> edit) {
        translateErrors(() -> topics.edit(topic.key(), edit).orElseThrow(SnsError.TOPIC_NOT_FOUND::exception));
    }

    private static <T> T translateErrors(Supplier<T> action) {
        try {
            return action.get();
        } catch (AwsException refused) {
            throw new InvalidRequestException(String.valueOf(refused.getMessage()));
        }
    }
}
