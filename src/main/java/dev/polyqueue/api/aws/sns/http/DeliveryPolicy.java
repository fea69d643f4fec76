package dev.polyqueue.api.aws.sns.http;

import dev.polyqueue.api.aws.protocol.Json;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code DeliveryPolicy} of a topic or a subscription, which controls how messages are posted to HTTP endpoints
 * (contract section 5.6). Immutable. Absent members have their defaults.
 */
public final class DeliveryPolicy {

    static final String DEFAULT_CONTENT_TYPE = "text/plain; charset=UTF-8";

    private static final String HTTP = "http";
    private static final String RATE = "maxReceivesPerSecond";
    private static final String CONTENT_TYPE = "headerContentType";
    private static final Pattern MEDIA_TYPE = Pattern.compile("([^; ]+) *(;[ -~]*)?");
    private static final Set<String> ENVELOPE_TYPES = Set.of("text/plain", "application/json");
    private static final Set<String> RAW_TYPES = Set.of(
            "text/css",
            "text/csv",
            "text/html",
            "text/xml",
            "application/xml",
            "application/atom+xml",
            "application/soap+xml",
            "application/xhtml+xml",
            "application/octet-stream",
            "application/x-www-form-urlencoded");

    /** The names of the members, which differ between topics and subscriptions. */
    private record Names(String healthy, String sickly, String throttle, String request, String flag) {

        String[] all() {
            return new String[] {healthy, sickly, throttle, request, flag};
        }
    }

    private static final Names TOPIC = new Names(
            "defaultHealthyRetryPolicy",
            "defaultSicklyRetryPolicy",
            "defaultThrottlePolicy",
            "defaultRequestPolicy",
            "disableSubscriptionOverrides");
    private static final Names SUBSCRIPTION =
            new Names("healthyRetryPolicy", "sicklyRetryPolicy", "throttlePolicy", "requestPolicy", "guaranteed");

    private final Names names;
    private final @Nullable RetryPolicy healthy;

    /** Deprecated by AWS, and only stored. */
    private final @Nullable RetryPolicy sickly;

    private final @Nullable Integer rate;
    private final @Nullable String contentType;

    /**
     * For a topic, {@code disableSubscriptionOverrides}. For a subscription, {@code guaranteed}, which is only stored.
     */
    private final boolean flag;

    private DeliveryPolicy(
            Names names,
            @Nullable RetryPolicy healthy,
            @Nullable RetryPolicy sickly,
            @Nullable Integer rate,
            @Nullable String contentType,
            boolean flag) {
        this.names = names;
        this.healthy = healthy;
        this.sickly = sickly;
        this.rate = rate;
        this.contentType = contentType;
        this.flag = flag;
    }

    /**
     * Reads the attribute of a topic.
     *
     * @param text null or empty if it is not set
     * @throws InvalidDeliveryPolicyException if it is not valid
     */
    public static DeliveryPolicy ofTopic(@Nullable String text) {
        PolicyObject http = PolicyObject.parse(orEmptyObject(text), HTTP)
                .object(HTTP, TOPIC.all())
                .orElseGet(() -> new PolicyObject(Map.of()));
        return read(TOPIC, http, false);
    }

    /**
     * Reads the attribute of a subscription.
     *
     * @param text null or empty if it is not set
     * @param raw whether the subscription has {@code RawMessageDelivery}, which allows more content types
     * @throws InvalidDeliveryPolicyException if it is not valid
     */
    public static DeliveryPolicy ofSubscription(@Nullable String text, boolean raw) {
        return read(SUBSCRIPTION, PolicyObject.parse(orEmptyObject(text), SUBSCRIPTION.all()), raw);
    }

    private static String orEmptyObject(@Nullable String text) {
        return text == null || text.isEmpty() ? "{}" : text;
    }

    private static DeliveryPolicy read(Names names, PolicyObject json, boolean raw) {
        return new DeliveryPolicy(
                names,
                RetryPolicy.of(json, names.healthy),
                RetryPolicy.of(json, names.sickly),
                json.object(names.throttle, RATE)
                        .flatMap(throttle -> throttle.integer(RATE, 1, Integer.MAX_VALUE))
                        .orElse(null),
                json.object(names.request, CONTENT_TYPE)
                        .flatMap(request -> request.text(CONTENT_TYPE))
                        .map(type -> checkContentType(type, raw))
                        .orElse(null),
                json.flag(names.flag));
    }

    private static String checkContentType(String text, boolean raw) {
        Matcher parts = MEDIA_TYPE.matcher(text);
        String type = parts.matches() ? parts.group(1).toLowerCase(Locale.ROOT) : "";
        if (ENVELOPE_TYPES.contains(type) || (raw && RAW_TYPES.contains(type))) {
            return text;
        }
        throw new InvalidDeliveryPolicyException(CONTENT_TYPE + " " + text + " is not supported"
                + (RAW_TYPES.contains(type) ? " without raw message delivery" : ""));
    }

    /** Merges this subscription policy with the topic's policy into the effective one. */
    public DeliveryPolicy under(DeliveryPolicy topic) {
        DeliveryPolicy first = topic.flag ? topic : this;
        return new DeliveryPolicy(
                SUBSCRIPTION,
                first.healthy != null ? first.healthy : topic.healthy,
                first.sickly != null ? first.sickly : topic.sickly,
                first.rate != null ? first.rate : topic.rate,
                first.contentType != null ? first.contentType : topic.contentType,
                flag);
    }

    /**
     * Milliseconds to wait after a failed attempt; empty if there is no further retry.
     *
     * @param failures number of failed attempts so far, at least 1
     */
    public OptionalLong pauseMillis(int failures) {
        return retryPolicy().pauseMillis(failures);
    }

    /** The endpoint's average rate limit in messages per second; empty if there is none. */
    public OptionalInt maxReceivesPerSecond() {
        return rate == null ? OptionalInt.empty() : OptionalInt.of(rate);
    }

    /** The {@code Content-Type} of notifications. */
    String contentType() {
        return Objects.requireNonNullElse(contentType, DEFAULT_CONTENT_TYPE);
    }

    private RetryPolicy retryPolicy() {
        return Objects.requireNonNullElse(healthy, RetryPolicy.DEFAULT);
    }

    /** The normalised value of {@code DeliveryPolicy}, which is stored and returned. */
    public String text() {
        return write(healthy == null ? null : healthy.given(), sickly == null ? null : sickly.given(), contentType);
    }

    /** The value of {@code EffectiveDeliveryPolicy}. For a subscription, call {@link #under} first. */
    public String effectiveText() {
        return write(retryPolicy().effective(), sickly == null ? null : sickly.effective(), contentType());
    }

    private String write(@Nullable Object healthyMembers, @Nullable Object sicklyMembers, @Nullable String type) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        Object request = type == null ? null : Map.of(CONTENT_TYPE, type);
        members.put(names.healthy, healthyMembers);
        members.put(names.sickly, sicklyMembers);
        if (names.equals(TOPIC)) {
            members.put(names.flag, flag); // fixes the member order: here for a topic, last for a subscription
        }
        members.put(names.throttle, rate == null ? null : Map.of(RATE, rate));
        members.put(names.request, request);
        members.put(names.flag, flag);
        if (names.equals(SUBSCRIPTION)) {
            return Json.write(members);
        }
        members.values().removeIf(Objects::isNull);
        return Json.write(Map.of(HTTP, members));
    }
}
