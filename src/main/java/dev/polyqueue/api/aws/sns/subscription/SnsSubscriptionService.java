package dev.polyqueue.api.aws.sns.subscription;

import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.AUTHENTICATE_ON_UNSUBSCRIBE;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.TOKEN;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus.CONFIRMED;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus.PENDING;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus.UNSUBSCRIBED;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Leniency;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.sns.InvalidAttributeException;
import dev.polyqueue.api.aws.sns.SnsAccessControl;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.signature.UnsubscribeLinkSigner;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.LockedTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Draft;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.push.PushPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Service;

/**
 * Creates, confirms, changes and ends subscriptions (contract section 3). Each change is decided under the lock of the
 * topic, and committed together with the message that tells the endpoint about it.
 */
@Service
class SnsSubscriptionService {

    private final TopicService topics;
    private final SnsTopicFinder topicFinder;
    private final SnsSubscriptionFinder finder;
    private final SnsAccessControl access;
    private final ConfirmationSender confirmations;
    private final UnsubscribeLinkSigner links;
    private final PushPolicy pushPolicy;
    private final Leniency leniency;
    private final AwsSettings settings;
    private final ClockRegistry clocks;

    SnsSubscriptionService(
            TopicService topics,
            SnsTopicFinder topicFinder,
            SnsSubscriptionFinder finder,
            SnsAccessControl access,
            ConfirmationSender confirmations,
            UnsubscribeLinkSigner links,
            PushPolicy pushPolicy,
            Leniency leniency,
            AwsSettings settings,
            ClockRegistry clocks) {
        this.topics = topics;
        this.topicFinder = topicFinder;
        this.finder = finder;
        this.access = access;
        this.confirmations = confirmations;
        this.links = links;
        this.pushPolicy = pushPolicy;
        this.leniency = leniency;
        this.settings = settings;
        this.clocks = clocks;
    }

    SubscribeResult subscribe(SubscribeRequest sent, AwsCaller caller) {
        // not from the cache: a subscription that another server has just removed must be created again
        TopicHeader topic = topicFinder
                .current(topicFinder.keyOf(sent.topicArn(), "TopicArn", caller))
                .orElseThrow(SnsError.TOPIC_NOT_FOUND::exception);
        // checked first, so that policy evaluation sees only texts of a bounded length
        SubscriptionRules.checkLength(sent.protocol(), addressOf(sent));
        // corrected before the access check, or a policy that denies the queue's real ARN could be bypassed
        SubscribeRequest addressed = withCorrectedQueueArn(sent, caller);
        access.check(
                caller,
                topic,
                Map.of(
                        "sns:protocol",
                        addressed.protocol().toLowerCase(Locale.ROOT),
                        "sns:endpoint",
                        addressOf(addressed)));
        SubscribeRequest request = addressed.withAttributes(withCorrectedRedrivePolicy(sent.attributes(), caller));
        Draft wanted = draft(topic, request, caller);
        access.checkQueue(caller, topic.key(), wanted.endpoint().queue());
        access.checkQueue(caller, topic.key(), wanted.definition().deadLetterQueue());
        FunctionArn.parse(wanted.endpoint().address())
                .ifPresent(function -> access.checkFunction(caller, topic.key(), function.name()));
        Subscription subscription = ifEqual(topics.findSubscriptionLike(topic, wanted), topic, wanted, request, caller)
                .filter(existing -> statusOf(existing) == CONFIRMED)
                .orElseGet(() -> add(topic.key(), wanted, request, caller));
        return new SubscribeResult(
                statusOf(subscription) == CONFIRMED || Boolean.TRUE.equals(request.returnSubscriptionArn())
                        ? SubscriptionArn.of(topic.key(), subscription.name()).toString()
                        : "pending confirmation");
    }

    /** A much-copied init script for LocalStack writes {@code arn:aws:sns:} at the start of a queue's ARN. */
    private SubscribeRequest withCorrectedQueueArn(SubscribeRequest request, AwsCaller caller) {
        QueueArn arn = QueueArn.parse(addressOf(request)).orElse(null);
        if (arn == null
                || !arn.service().equals("sns")
                || SubscriptionProtocol.named(request.protocol()).orElse(null) != SubscriptionProtocol.SQS
                || !leniency.tolerates(
                        caller, "Subscribe was called with a queue ARN that has sns in place of sqs: " + arn)) {
            return request;
        }
        QueueArn corrected = new QueueArn(arn.partition(), "sqs", arn.region(), arn.account(), arn.name());
        return new SubscribeRequest(
                request.topicArn(),
                request.protocol(),
                corrected.toString(),
                request.attributes(),
                request.returnSubscriptionArn());
    }

    /** People copy a queue's redrive policy, with its {@code maxReceiveCount}, and other emulators accept that. */
    private Map<String, String> withCorrectedRedrivePolicy(Map<String, String> attributes, AwsCaller caller) {
        List<String> extra = RedrivePolicy.extraMembers(attributes);
        if (extra.isEmpty()) {
            return attributes;
        }
        String mistake = "A subscription's RedrivePolicy includes members that SNS does not support: "
                + String.join(", ", extra);
        return leniency.tolerates(caller, mistake) ? RedrivePolicy.withoutExtraMembers(attributes) : attributes;
    }

    private Subscription add(TopicKey key, Draft wanted, SubscribeRequest request, AwsCaller caller) {
        pushPolicy.checkEndpoint(wanted.endpoint(), SnsError.HOST_NOT_ALLOWED::exception);
        if (needsConfirmation(wanted, caller)) {
            confirmations.prepare();
        }
        Subscription subscription = topics.edit(key, locked -> add(locked, request, caller))
                .orElseThrow(SnsError.TOPIC_NOT_FOUND::exception);
        pushPolicy.warnIfForbidden(key, wanted);
        return subscription;
    }

    private Subscription add(LockedTopic locked, SubscribeRequest request, AwsCaller caller) {
        TopicHeader topic = locked.header();
        Draft wanted = draft(topic, request, caller); // again, because the topic may have changed
        Optional<Subscription> stored = locked.subscriptionLike(wanted);
        Subscription existing = ifEqual(stored, topic, wanted, request, caller).orElse(null);
        if (existing == null) {
            stored.ifPresent(locked::unsubscribe); // an obsolete one
        } else if (statusOf(existing) == CONFIRMED) {
            return existing;
        }
        Subscription subscription = existing == null ? locked.subscribe(wanted) : existing;
        if (needsConfirmation(wanted, caller)) {
            return awaitConfirmation(locked, subscription, PENDING, caller);
        }
        return existing == null // a draft is confirmed already
                ? subscription
                : locked.changeState(subscription, SubscriptionRules.confirmed(subscription, true, true));
    }

    private Draft draft(TopicHeader topic, SubscribeRequest request, AwsCaller caller) {
        try {
            return rules(topic)
                    .draft(
                            request.protocol(),
                            addressOf(request),
                            request.attributes(),
                            caller.account(),
                            caller.arn());
        } catch (InvalidAttributeException e) {
            throw e.atCreation();
        }
    }

    /**
     * @throws dev.polyqueue.api.aws.error.AwsException if the endpoint has a subscription with other attributes or
     *     another owner
     */
    private Optional<Subscription> ifEqual(
            Optional<Subscription> stored,
            TopicHeader topic,
            Draft wanted,
            SubscribeRequest request,
            AwsCaller caller) {
        Optional<Subscription> existing = stored.filter(subscription -> finder.exists(topic.key(), subscription))
                .filter(subscription -> !isReplaceableBy(caller, topic, subscription));
        if (caller.signer() != null && existing.isPresent() && !mayDelete(caller, topic, existing.get())) {
            throw SnsError.SUBSCRIPTION_EXISTS.exception(); // its ARN would let the caller unsubscribe it
        }
        if (existing.isPresent()
                && !SubscriptionRules.agree(
                        existing.get().definition(),
                        wanted.definition(),
                        request.attributes().keySet())) {
            throw SnsError.SUBSCRIPTION_EXISTS.exception();
        }
        return existing;
    }

    /**
     * Whether the caller's request replaces a third account's pending subscription. Otherwise the owner of the topic or
     * the queue would unknowingly confirm that account's filter and dead-letter queue, and leave it in control.
     */
    private static boolean isReplaceableBy(AwsCaller caller, TopicHeader topic, Subscription subscription) {
        String owner = SubscriptionAttributes.of(subscription).owner();
        return statusOf(subscription) == PENDING
                && !owner.equals(caller.account())
                && !owner.equals(topic.account())
                && mayDelete(caller, topic, subscription);
    }

    private static boolean needsConfirmation(Draft draft, AwsCaller caller) {
        return switch (SubscriptionAttributes.of(draft.definition().attributes())
                .protocol()) {
            case SQS -> !SubscriptionRules.isQueueOf(draft.endpoint(), caller.account());
            case HTTP, HTTPS, EMAIL, EMAIL_JSON -> true;
            case SMS, LAMBDA, FIREHOSE, APPLICATION -> false;
        };
    }

    ConfirmSubscriptionResult confirm(ConfirmSubscriptionRequest request, AwsCaller caller) {
        checkRegion(request.topicArn(), caller.region());
        topicFinder.checkPartition(request.topicArn(), "Topic", caller);
        ConfirmationToken token = ConfirmationToken.check(request.token());
        // anybody may send this, so the topic is locked only for a valid token
        Topic topic = token.topic().flatMap(topicFinder::whole).orElseThrow(SnsError.UNKNOWN_TOKEN::exception);
        String name = topic.subscriptions().stream()
                .filter(subscription -> accepts(topic, subscription, token))
                .findFirst()
                .orElseThrow(SnsError.UNKNOWN_TOKEN::exception)
                .name();
        // unlike AWS's links, ours have no region in the host name, so only the token reveals an altered ARN
        checkRegion(request.topicArn(), topic.key().region());
        access.checkName(caller, topic.key());
        boolean signed = caller.isSigned();
        boolean protect = signed && Boolean.parseBoolean(request.authenticateOnUnsubscribe());
        return topics.edit(topic.key(), locked -> {
                    Subscription subscription = locked.subscription(name)
                            .filter(found -> accepts(topic, found, token))
                            .orElseThrow(SnsError.UNKNOWN_TOKEN::exception);
                    if (statusOf(subscription) != CONFIRMED) {
                        locked.changeState(subscription, SubscriptionRules.confirmed(subscription, signed, protect));
                    }
                    return new ConfirmSubscriptionResult(
                            SubscriptionArn.of(topic.key(), subscription.name()).toString());
                })
                .orElseThrow(SnsError.UNKNOWN_TOKEN::exception);
    }

    private void checkRegion(String topicArn, String region) {
        if (TopicArn.parse(topicArn)
                .filter(arn -> arn.region().equals(region) || settings.oneRegion())
                .isEmpty()) {
            throw SnsError.invalidParameter("Topic");
        }
    }

    private boolean accepts(TopicHeader topic, Subscription subscription, ConfirmationToken token) {
        return token.belongsTo(subscription) && !subscription.hasExpired(clocks.now(topic.account()));
    }

    void unsubscribe(UnsubscribeRequest request, AwsCaller caller) {
        SubscriptionArn arn = finder.parse(request.subscriptionArn(), caller);
        TopicKey key = finder.keyOf(arn, caller);
        if (mayDeleteAny(caller, key) && SnsTopicFinder.canExist(key)) { // others are checked before they get the lock
            topics.edit(key, locked -> {
                access.checkName(caller, key);
                return unsubscribe(locked, arn, caller);
            });
            return;
        }
        topicFinder.current(key).ifPresent(topic -> {
            access.checkName(caller, topic.key());
            topics.findSubscription(topic, arn.id()).ifPresent(subscription -> {
                if (!mayDelete(caller, topic, subscription)) {
                    if (!links.accepts(subscription, request.token())) {
                        throw SnsError.UNSUBSCRIBE_NEEDS_OWNER.exception();
                    }
                    confirmations.prepare();
                }
                topics.edit(topic.key(), locked -> unsubscribe(locked, arn, caller));
            });
        });
    }

    /** Returns false if nothing changed. */
    private boolean unsubscribe(LockedTopic locked, SubscriptionArn arn, AwsCaller caller) {
        TopicHeader topic = locked.header();
        Subscription subscription = locked.subscription(arn.id()).orElse(null);
        if (subscription == null) {
            return false;
        }
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        if (mayDelete(caller, topic, subscription)) {
            finder.checkAccess(caller, topic, subscription);
            locked.unsubscribe(subscription);
        } else if (attributes.status() == PENDING) {
            locked.unsubscribe(subscription);
        } else if (attributes.status() == UNSUBSCRIBED) {
            return false;
        } else if (attributes.flag(AUTHENTICATE_ON_UNSUBSCRIBE)) {
            throw SnsError.UNSUBSCRIBE_NEEDS_OWNER.exception();
        } else {
            awaitConfirmation(locked, subscription, UNSUBSCRIBED, caller);
        }
        return true;
    }

    /**
     * Whether the caller may delete a subscription permanently, without a message to its endpoint. On a server without
     * keys, every signed request may.
     */
    private static boolean mayDelete(AwsCaller caller, TopicHeader topic, Subscription subscription) {
        return mayDeleteAny(caller, topic.key())
                || caller.isSigned() && SnsSubscriptionFinder.isSubscriber(caller, subscription);
    }

    private static boolean mayDeleteAny(AwsCaller caller, TopicKey topic) {
        return caller.isSigned() && (caller.signer() == null || caller.account().equals(topic.account()));
    }

    void setAttribute(SetSubscriptionAttributesRequest request, AwsCaller caller) {
        SubscriptionArn arn = finder.parse(request.subscriptionArn(), caller);
        Map<String, String> change =
                Map.of(request.attributeName(), Objects.requireNonNullElse(request.attributeValue(), ""));
        Optional<Subscription> changed = finder.topicOf(arn, caller)
                .flatMap(found -> topics.edit(found.key(), locked -> {
                    TopicHeader topic = locked.header();
                    Subscription subscription =
                            finder.in(topic, arn).orElseThrow(SnsError.SUBSCRIPTION_NOT_FOUND::exception);
                    finder.checkAccess(caller, topic, subscription);
                    Subscription.Definition definition = rules(topic)
                            .change(
                                    subscription.endpoint(),
                                    subscription.definition(),
                                    withCorrectedRedrivePolicy(change, caller));
                    if (change.containsKey(SubscriptionAttributes.RAW)) { // SNS refuses even false here
                        SubscriptionRules.checkRawDelivery(
                                SubscriptionAttributes.of(subscription).protocol());
                    }
                    if (change.containsKey(SubscriptionAttributes.REDRIVE_POLICY)) {
                        access.checkQueue(caller, topic.key(), definition.deadLetterQueue());
                    }
                    return locked.change(subscription, definition);
                }));
        if (changed.isEmpty()) {
            throw SnsError.SUBSCRIPTION_NOT_FOUND.exception();
        }
    }

    /**
     * Sends the endpoint a token, and makes the subscription expire with it. A pending subscription keeps its token.
     */
    private Subscription awaitConfirmation(
            LockedTopic locked, Subscription subscription, SubscriptionStatus status, AwsCaller caller) {
        TopicKey topic = locked.header().key();
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        if (attributes.status() != PENDING) {
            attributes = SubscriptionRules.withStatus(attributes, status, false, false)
                    .with(TOKEN, ConfirmationToken.random(topic).text());
        }
        long expiresAt = clocks.now(topic.account()) + ConfirmationToken.VALIDITY.toMillis();
        Subscription changed = locked.changeState(
                subscription,
                subscription.definition().withAttributes(attributes.stored()).withExpiry(expiresAt));
        confirmations.send(locked, changed, caller.endpoint());
        return changed;
    }

    private SubscriptionRules rules(TopicHeader topic) {
        return new SubscriptionRules(TopicAttributes.of(topic), settings.oneRegion());
    }

    private static SubscriptionStatus statusOf(Subscription subscription) {
        return SubscriptionAttributes.of(subscription).status();
    }

    private static String addressOf(SubscribeRequest request) {
        return Objects.requireNonNullElse(request.endpoint(), "");
    }
}
