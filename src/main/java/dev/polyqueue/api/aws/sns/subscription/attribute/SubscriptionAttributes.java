package dev.polyqueue.api.aws.sns.subscription.attribute;

import dev.polyqueue.api.aws.sns.filter.FilterPolicy;
import dev.polyqueue.api.aws.sns.filter.FilterPolicyScope;
import dev.polyqueue.engine.topic.Subscription;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A typed view of the attributes that are stored with a subscription (contract section 3.2). They have been checked,
 * and are stored under their names in the API.
 *
 * @param stored includes the secret {@link #TOKEN}, so it is not for display
 */
public record SubscriptionAttributes(Map<String, String> stored) {

    public static final String PROTOCOL = "Protocol";
    public static final String OWNER = "Owner";
    public static final String PRINCIPAL = "SubscriptionPrincipal";
    public static final String AUTHENTICATED = "ConfirmationWasAuthenticated";
    public static final String RAW = "RawMessageDelivery";
    public static final String FILTER_POLICY = "FilterPolicy";
    public static final String FILTER_POLICY_SCOPE = "FilterPolicyScope";
    public static final String REDRIVE_POLICY = "RedrivePolicy";
    public static final String DELIVERY_POLICY = "DeliveryPolicy";
    public static final String ROLE_ARN = "SubscriptionRoleArn";

    // not attributes in the API
    public static final String STATUS = "Status";
    public static final String TOKEN = "Token";
    public static final String AUTHENTICATE_ON_UNSUBSCRIBE = "AuthenticateOnUnsubscribe";

    public SubscriptionAttributes {
        stored = Map.copyOf(stored);
    }

    public static SubscriptionAttributes of(Map<String, String> stored) {
        return new SubscriptionAttributes(stored);
    }

    public static SubscriptionAttributes of(Subscription subscription) {
        return of(subscription.definition().attributes());
    }

    /**
     * Whether the API treats a stored subscription as existing: it has neither expired nor been unsubscribed.
     *
     * @param now the time of the topic's account, in epoch milliseconds
     */
    public static boolean exists(Subscription subscription, long now) {
        return !subscription.hasExpired(now) && of(subscription).status() != SubscriptionStatus.UNSUBSCRIBED;
    }

    public SubscriptionProtocol protocol() {
        return SubscriptionProtocol.named(required(PROTOCOL)).orElseThrow();
    }

    public SubscriptionStatus status() {
        return SubscriptionStatus.valueOf(required(STATUS));
    }

    /** The account that owns the subscription, which may differ from the topic's. */
    public String owner() {
        return required(OWNER);
    }

    /** Whether messages are delivered without an envelope. */
    public boolean raw() {
        return flag(RAW);
    }

    public FilterPolicyScope filterScope() {
        String scope = stored.get(FILTER_POLICY_SCOPE);
        return scope == null ? FilterPolicyScope.MESSAGE_ATTRIBUTES : FilterPolicyScope.parse(scope);
    }

    /** Whether there is a filter policy that applies to message attributes. */
    public boolean filtersOnAttributes() {
        return stored.containsKey(FILTER_POLICY) && filterScope() == FilterPolicyScope.MESSAGE_ATTRIBUTES;
    }

    /**
     * The compiled filter policy, usually from a cache; null if the subscription gets every message.
     *
     * @throws dev.polyqueue.api.aws.sns.InvalidAttributeException if the policy is invalid
     */
    public @Nullable FilterPolicy filter() {
        String text = stored.get(FILTER_POLICY);
        return text == null ? null : FilterPolicy.parse(text, filterScope());
    }

    /** In JSON; null if it is not set. */
    public @Nullable String deliveryPolicy() {
        return stored.get(DELIVERY_POLICY);
    }

    /** A boolean attribute; false if it is not set. */
    public boolean flag(String name) {
        return Boolean.parseBoolean(stored.get(name));
    }

    /** A copy with one attribute set, without validation; null removes the attribute. */
    public SubscriptionAttributes with(String name, @Nullable String value) {
        Map<String, String> changed = new HashMap<>(stored);
        changed.compute(name, (_, _) -> value);
        return of(changed);
    }

    private String required(String name) {
        return Objects.requireNonNull(stored.get(name), name);
    }
}
