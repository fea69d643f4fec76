package dev.polyqueue.api.aws.sns.subscription;

import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.AUTHENTICATED;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.AUTHENTICATE_ON_UNSUBSCRIBE;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.DELIVERY_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY_SCOPE;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.OWNER;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.PRINCIPAL;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.PROTOCOL;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.RAW;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.REDRIVE_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.ROLE_ARN;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.STATUS;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.SubscriptionSyntax;
import dev.polyqueue.api.aws.sns.InvalidAttributeException;
import dev.polyqueue.api.aws.sns.JsonAttribute;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.filter.FilterPolicy;
import dev.polyqueue.api.aws.sns.filter.FilterPolicyScope;
import dev.polyqueue.api.aws.sns.http.DeliveryPolicy;
import dev.polyqueue.api.aws.sns.http.InvalidDeliveryPolicyException;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Definition;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks the endpoints and attributes of a topic's subscriptions (contract sections 3.1, 3.2). It needs no database,
 * and refuses with an {@link dev.polyqueue.api.aws.error.AwsException}. Attributes with their default value are not
 * stored.
 *
 * @param oneRegion whether all queues are in the region of the topic, whatever their ARNs say
 */
public record SubscriptionRules(TopicAttributes topic, boolean oneRegion) {

    private static final String REPLAY_POLICY = "ReplayPolicy";

    /** The attributes that clients can set, and therefore read. */
    static final Set<String> SETTABLE =
            Set.of(RAW, FILTER_POLICY, FILTER_POLICY_SCOPE, REDRIVE_POLICY, DELIVERY_POLICY, ROLE_ARN, REPLAY_POLICY);

    private static final Set<String> JSON_ATTRIBUTES = Set.of(FILTER_POLICY, REDRIVE_POLICY);
    private static final int MAX_CHARS = 4_096;

    /**
     * Drafts a new, confirmed subscription with a random name.
     *
     * @param owner the subscriber's account
     * @param principal the subscriber's ARN
     * @throws InvalidAttributeException for an invalid attribute, worded as by SetSubscriptionAttributes
     */
    public Subscription.Draft draft(
            String protocolName, String address, Map<String, String> attributes, String owner, String principal) {
        checkLength(protocolName, address);
        SubscriptionProtocol protocol = protocol(protocolName);
        Endpoint endpoint = endpoint(protocol, address);
        Definition initial = Definition.of(
                Map.of(
                        PROTOCOL,
                        protocol.wireName(),
                        OWNER,
                        owner,
                        PRINCIPAL,
                        principal,
                        STATUS,
                        SubscriptionStatus.CONFIRMED.name(),
                        AUTHENTICATED,
                        "true",
                        AUTHENTICATE_ON_UNSUBSCRIBE,
                        "true"),
                null);
        return new Subscription.Draft(
                UUID.randomUUID().toString(), endpoint, protocol.wireName(), change(endpoint, initial, attributes));
    }

    /**
     * Applies attribute changes to a definition. An empty value removes a policy.
     *
     * @throws InvalidAttributeException if an attribute is invalid or conflicts with the others
     */
    public Definition change(Endpoint endpoint, Definition definition, Map<String, String> changes) {
        SubscriptionAttributes attributes = SubscriptionAttributes.of(definition.attributes());
        for (Map.Entry<String, String> change : changes.entrySet()) {
            attributes = attributes.with(change.getKey(), normalize(change.getKey(), change.getValue()));
        }
        checkProtocol(attributes);
        var _ = attributes.filter(); // compiling checks the policy against its scope
        attributes = attributes.with(DELIVERY_POLICY, deliveryPolicy(attributes));
        return Definition.of(attributes.stored(), deadLetterQueue(endpoint, attributes))
                .withExpiry(definition.expiresAt());
    }

    /** Whether two definitions agree on the named attributes. Policies are compared as JSON. */
    public static boolean agree(Definition first, Definition second, Set<String> names) {
        return names.stream().allMatch(name -> Objects.equals(comparable(first, name), comparable(second, name)));
    }

    /**
     * @param authenticated whether the request was signed
     * @param protect whether only an owner may unsubscribe
     */
    public static Definition confirmed(Subscription subscription, boolean authenticated, boolean protect) {
        SubscriptionAttributes attributes = withStatus(
                SubscriptionAttributes.of(subscription), SubscriptionStatus.CONFIRMED, authenticated, protect);
        return subscription.definition().withAttributes(attributes.stored()).withExpiry(null);
    }

    /** @param protect whether only an owner may unsubscribe */
    static SubscriptionAttributes withStatus(
            SubscriptionAttributes attributes, SubscriptionStatus status, boolean authenticated, boolean protect) {
        return attributes
                .with(STATUS, status.name())
                .with(AUTHENTICATED, Boolean.toString(authenticated))
                .with(AUTHENTICATE_ON_UNSUBSCRIBE, Boolean.toString(protect));
    }

    private static @Nullable Object comparable(Definition definition, String name) {
        String value = definition.attributes().get(name);
        return value != null && JSON_ATTRIBUTES.contains(name) ? JsonAttribute.parse(name, value) : value;
    }

    /** Refuses a protocol or an endpoint that is far longer than any valid one. */
    static void checkLength(String protocolName, String address) {
        if (protocolName.length() > MAX_CHARS) {
            throw SnsError.UNKNOWN_PROTOCOL.exception(protocolName);
        }
        if (address.length() > MAX_CHARS) {
            throw SnsError.ENDPOINT.exception();
        }
    }

    private SubscriptionProtocol protocol(String name) {
        SubscriptionProtocol protocol =
                SubscriptionProtocol.named(name).orElseThrow(() -> SnsError.UNKNOWN_PROTOCOL.exception(name));
        if (topic.isFifo() && protocol != SubscriptionProtocol.SQS) {
            throw SnsError.PROTOCOL_NOT_FIFO.exception(name);
        }
        if (topic.maximumMessageSize() > TopicAttributes.DEFAULT_MAXIMUM_MESSAGE_SIZE
                && !protocol.acceptsLargeMessages()) {
            throw SnsError.PROTOCOL_NOT_FOR_LARGE_MESSAGES.exception(name);
        }
        return protocol;
    }

    private Endpoint endpoint(SubscriptionProtocol protocol, String address) {
        boolean isWellFormed = !SubscriptionSyntax.isMalformed(protocol.wireName(), address);
        return switch (protocol) {
            case SQS -> queueEndpoint(address);
            case HTTP, HTTPS -> {
                if (!SubscriptionSyntax.hasScheme(protocol.wireName(), address)) {
                    throw SnsError.ENDPOINT_OF_OTHER_PROTOCOL.exception();
                }
                yield external(address, isWellFormed);
            }
            case SMS -> {
                if (!isWellFormed) {
                    throw SnsError.SMS_ENDPOINT.exception(address);
                }
                yield Endpoint.external(address);
            }
            case EMAIL, EMAIL_JSON -> external(address, isWellFormed);
            case LAMBDA, FIREHOSE, APPLICATION -> external(address, isWellFormed && isArn(address));
        };
    }

    private static Endpoint external(String address, boolean valid) {
        if (!valid) {
            throw SnsError.ENDPOINT.exception();
        }
        return Endpoint.external(address);
    }

    private Endpoint queueEndpoint(String address) {
        QueueKey queue = queue(address).orElseThrow(SnsError.SQS_ENDPOINT::exception);
        if (isFifo(queue.name()) && !topic.isFifo()) {
            throw SnsError.FIFO_QUEUE_OF_STANDARD_TOPIC.exception();
        }
        return Endpoint.of(address, queue);
    }

    private Optional<QueueKey> queue(String text) {
        return QueueArn.parse(text)
                .filter(arn -> arn.service().equals("sqs") && QueueNames.isVisibleAscii(text))
                .map(QueueArn::key)
                .map(key -> oneRegion ? new QueueKey(key.provider(), key.account(), region(), key.name()) : key);
    }

    /** The value to store; null for the default. */
    private static @Nullable String normalize(String name, String value) {
        if (!SETTABLE.contains(name)) {
            throw SnsError.invalidAttribute("AttributeName");
        }
        return switch (name) {
            case RAW -> {
                if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
                    throw invalid(RAW, "Invalid value [" + value + "]. Must be true or false.");
                }
                yield Boolean.parseBoolean(value) ? "true" : null;
            }
            case FILTER_POLICY_SCOPE -> FilterPolicyScope.parse(value) == FilterPolicyScope.MESSAGE_BODY ? value : null;
            case FILTER_POLICY -> value.isEmpty() || isEmptyObject(FilterPolicy.document(value)) ? null : value;
            case REDRIVE_POLICY -> value.isEmpty() ? null : checkRedriveMembers(value);
            case DELIVERY_POLICY -> value.isEmpty() ? null : value;
            case ROLE_ARN -> {
                if (!value.isEmpty() && !isArn(value)) {
                    throw invalid(ROLE_ARN, value + " is not a valid ARN");
                }
                yield value.isEmpty() ? null : value;
            }
            case REPLAY_POLICY -> {
                if (!value.isEmpty() && !isEmptyObject(JsonAttribute.parse(name, value))) {
                    throw invalid(REPLAY_POLICY, "Polyqueue does not archive messages, so it cannot replay them");
                }
                yield null;
            }
            default -> throw new IllegalStateException("No rule checks the attribute " + name);
        };
    }

    private static String checkRedriveMembers(String policy) {
        List<String> unknown = RedrivePolicy.unknownMembers(JsonAttribute.parse(REDRIVE_POLICY, policy));
        if (!unknown.isEmpty()) {
            throw invalid(REDRIVE_POLICY, "invalid JSON. Attribute " + unknown.getFirst() + " is unknown.");
        }
        return policy;
    }

    private static boolean isEmptyObject(JsonNode policy) {
        return policy.isObject() && policy.isEmpty();
    }

    static void checkRawDelivery(SubscriptionProtocol protocol) {
        if (!protocol.isQueueOrHttp() && protocol != SubscriptionProtocol.FIREHOSE) {
            throw SnsError.invalidAttribute(
                    "Delivery protocol [" + protocol.wireName() + "] does not support raw message delivery.");
        }
    }

    private static void checkProtocol(SubscriptionAttributes attributes) {
        SubscriptionProtocol protocol = attributes.protocol();
        boolean firehose = protocol == SubscriptionProtocol.FIREHOSE;
        if (attributes.raw()) {
            checkRawDelivery(protocol);
        }
        if (firehose && !attributes.stored().containsKey(ROLE_ARN)) {
            throw invalid(ROLE_ARN, "is required for the protocol firehose");
        }
    }

    private static @Nullable String deliveryPolicy(SubscriptionAttributes attributes) {
        String text = attributes.deliveryPolicy();
        try {
            return text == null
                    ? null
                    : DeliveryPolicy.ofSubscription(text, attributes.raw()).text();
        } catch (InvalidDeliveryPolicyException e) {
            throw invalid(DELIVERY_POLICY, e.getMessage());
        }
    }

    private @Nullable QueueKey deadLetterQueue(Endpoint endpoint, SubscriptionAttributes attributes) {
        String text = attributes.stored().get(REDRIVE_POLICY);
        if (text == null) {
            return null;
        }
        JsonNode target = JsonAttribute.parse(REDRIVE_POLICY, text).path(RedrivePolicy.TARGET);
        QueueKey queue = target.stringValueOpt()
                .flatMap(this::queue)
                .orElseThrow(() -> invalid(REDRIVE_POLICY, "deadLetterTargetArn is an invalid arn"));
        if (!isFifo(queue.name()) && isFifo(Objects.requireNonNullElse(endpoint.queue(), ""))) {
            throw invalid(REDRIVE_POLICY, "must use a FIFO queue as DLQ for a FIFO Subscription to a FIFO Topic.");
        }
        if (isFifo(queue.name()) && !topic.isFifo()) {
            throw invalid(REDRIVE_POLICY, "must use a standard queue as DLQ for a Subscription to a standard Topic.");
        }
        if (!queue.region().equals(region())
                || !queue.account().equals(attributes.owner()) && !isQueueOf(endpoint, queue.account())) {
            throw invalid(REDRIVE_POLICY, "deadLetterTargetArn must be in the account and region of the subscription");
        }
        return queue;
    }

    /** Whether the endpoint is a queue that the account owns. */
    static boolean isQueueOf(Endpoint endpoint, String account) {
        Subscription.Location location = endpoint.location();
        return location != null && location.account().equals(account);
    }

    private String region() {
        return topic.key().region();
    }

    private static boolean isFifo(String queueName) {
        return queueName.endsWith(QueueNames.FIFO_SUFFIX);
    }

    private static boolean isArn(String text) {
        return text.length() <= Limits.MAX_ARN_CHARS
                && QueueNames.isVisibleAscii(text)
                && Arn.parse(text).isPresent();
    }

    private static InvalidAttributeException invalid(String name, String reason) {
        return SnsError.invalidAttribute(name + ": " + reason);
    }
}
