package dev.polyqueue.api.aws.sns.provisioning;

import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.DELIVERY_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY_SCOPE;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.PROTOCOL;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.RAW;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.REDRIVE_POLICY;

import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.TopicAdminAdapter;
import dev.polyqueue.api.TopicMessage;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.function.FunctionDelivery;
import dev.polyqueue.api.aws.sns.publish.SnsPublishService;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.LockedTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.push.PushPolicy;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.RequestDeclaration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Describes and changes SNS topics and subscriptions for the console, with the readers of queue files. As in a file, a
 * new subscription needs no confirmation.
 */
@Service
class SnsTopicAdminAdapter implements TopicAdminAdapter {
    private static final Set<String> POLICIES = Set.of(FILTER_POLICY, DELIVERY_POLICY, REDRIVE_POLICY);

    private final TopicService topics;
    private final QueueService queues;
    private final PushPolicy pushPolicy;
    private final AwsSettings settings;
    private final ClockRegistry clocks;
    private final SnsPublishService messages;
    private final FunctionDelivery functions;

    SnsTopicAdminAdapter(
            TopicService topics,
            QueueService queues,
            PushPolicy pushPolicy,
            AwsSettings settings,
            ClockRegistry clocks,
            SnsPublishService messages,
            FunctionDelivery functions) {
        this.functions = functions;
        this.messages = messages;
        this.topics = topics;
        this.queues = queues;
        this.pushPolicy = pushPolicy;
        this.settings = settings;
        this.clocks = clocks;
    }

    @Override
    public Api api() {
        return Api.SNS;
    }

    @Override
    public TopicKey createTopic(Account owner, Map<String, ?> body) {
        DeclaredTopic topic = new RequestDeclaration(body)
                .ownedBy(owner)
                .withoutNested(TopicReader.SUBSCRIPTIONS)
                .read((value, problems) -> TopicReader.read(value, settings, AccountMapping.AS_DECLARED, problems));
        return topics.create(topic.key(), topic.definition(clocks.now(owner.id())))
                .orElseThrow(() -> InvalidRequestException.alreadyExists(
                        "topic", topic.key().name()))
                .key();
    }

    /** Sorts by endpoint, because the names are random. */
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
    public SubscriptionDescription describe(Topic topic, Subscription subscription) {
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        Map<String, String> shown = new TreeMap<>(attributes.stored());
        shown.keySet().retainAll(POLICIES);
        shown.put(RAW, Boolean.toString(attributes.raw()));
        shown.put(FILTER_POLICY_SCOPE, attributes.filterScope().wireName());
        String endpoint = HttpAddress.withoutSecrets(subscription.endpoint().address());
        return new SubscriptionDescription(
                Objects.requireNonNullElse(subscription.endpoint().queue(), endpoint),
                endpoint,
                attributes.protocol().wireName() + (attributes.raw() ? ", raw" : ""),
                shown.get(FILTER_POLICY),
                attributes.status() == SubscriptionStatus.PENDING,
                whyNoDeliveries(topic, subscription),
                shown);
    }

    private @Nullable String whyNoDeliveries(Topic topic, Subscription subscription) {
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        if (attributes.status() == SubscriptionStatus.PENDING) {
            return "Pending confirmation. Messages published in the meantime are never delivered to it.";
        }
        if (attributes.protocol() == SubscriptionProtocol.LAMBDA) {
            return functions
                    .refusal(topic, subscription)
                    .or(() -> functions.awaitsEndpoint(topic, subscription)
                            ? Optional.of(FunctionDelivery.whyNoEndpoint(subscription))
                            : Optional.empty())
                    .map(reason -> reason + ".")
                    .orElse(null);
        }
        return attributes.protocol().isQueueOrHttp()
                ? null
                : "Polyqueue does not deliver over the " + attributes.protocol().wireName() + " protocol.";
    }

    @Override
    public void subscribe(Topic topic, Map<String, ?> body) {
        Placement placement = Placement.of(topic.account(), topic.key().region());
        DeclaredSubscription declared = new RequestDeclaration(body)
                .read((value, problems) -> SubscriptionReader.read(value, rules(topic), placement, problems));
        checkDeadLetterQueue(body, placement);
        Subscription.Draft wanted = declared.draft(topic.definition());
        pushPolicy.checkEndpoint(wanted.endpoint(), InvalidRequestException::new);
        edit(topic, locked -> {
            TopicHeader current = locked.header();
            locked.subscriptionLike(wanted).ifPresent(existing -> {
                if (SubscriptionAttributes.exists(existing, clocks.now(topic.account()))) {
                    throw new InvalidRequestException("The topic already has a subscription with this endpoint");
                }
                locked.unsubscribe(existing);
            });
            return locked.subscribe(declared.draft(current.definition()));
        });
        pushPolicy.warnIfForbidden(topic.key(), wanted);
    }

    @Override
    public void change(Topic topic, Subscription subscription, Map<String, ?> body) {
        Placement placement = Placement.of(
                SubscriptionAttributes.of(subscription).owner(), topic.key().region());
        Map<String, String> attributes = new RequestDeclaration(body)
                .unchangeable(
                        SubscriptionReader.QUEUE, SubscriptionReader.FUNCTION, PROTOCOL, SubscriptionReader.ENDPOINT)
                .read((value, problems) -> SubscriptionReader.readChanges(value, rules(topic), placement, problems));
        checkDeadLetterQueue(body, placement);
        edit(topic, locked -> {
            Subscription current = current(locked, subscription);
            return locked.change(
                    current, rules(locked.header()).change(current.endpoint(), current.definition(), attributes));
        });
    }

    @Override
    public void confirm(Topic topic, Subscription subscription) {
        edit(topic, locked -> {
            Subscription current = current(locked, subscription);
            return SubscriptionAttributes.of(current).status() == SubscriptionStatus.PENDING
                    ? locked.changeState(current, SubscriptionRules.confirmed(current, true, true))
                    : current;
        });
    }

    @Override
    public String arn(Topic topic) {
        return TopicArn.of(topic.key()).toString();
    }

    @Override
    public CompletableFuture<Accepted> publish(Topic topic, TopicMessage message, String origin) {
        try {
            return messages.publish(topic, message, Objects.requireNonNullElse(settings.publicBaseUrl(), origin));
        } catch (AwsException refused) {
            throw new InvalidRequestException(Objects.toString(refused.getMessage()));
        }
    }

    /** SNS accepts any name, and then loses the dead letters. */
    private void checkDeadLetterQueue(Map<String, ?> body, Placement placement) {
        String name = Objects.toString(body.get(SubscriptionReader.DEAD_LETTER_QUEUE), "");
        QueueKey key = new QueueKey(Provider.AWS, placement.account(), placement.region(), name);
        if (!name.isEmpty() && queues.find(key).isEmpty()) {
            throw new InvalidRequestException("The dead-letter queue %s does not exist in account %s and region %s"
                    .formatted(name, key.account(), key.region()));
        }
    }

    private static Subscription current(LockedTopic locked, Subscription subscription) {
        return locked.subscription(subscription.name()).orElseThrow(SnsError.SUBSCRIPTION_NOT_FOUND::exception);
    }

    private SubscriptionRules rules(TopicHeader topic) {
        return new SubscriptionRules(TopicAttributes.of(topic), settings.oneRegion());
    }

    private void edit(Topic topic, Function<LockedTopic, Subscription> edit) {
        if (topics.edit(topic.key(), edit).isEmpty()) {
            throw SnsError.TOPIC_NOT_FOUND.exception();
        }
    }
}
