package dev.polyqueue.api.aws.sns.subscription.attribute;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kind of a subscription's endpoint (contract section 3.1). */
public enum SubscriptionProtocol {
    SQS,
    HTTP,
    HTTPS,
    EMAIL,
    EMAIL_JSON,
    SMS,
    LAMBDA,
    FIREHOSE,
    APPLICATION;

    private final String wireName = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Finds a protocol by name, ignoring case; empty if there is none. */
    public static Optional<SubscriptionProtocol> named(String name) {
        return Arrays.stream(values())
                .filter(protocol -> protocol.wireName.equalsIgnoreCase(name))
                .findFirst();
    }

    /** The name in the API, such as {@code email-json}. */
    public String wireName() {
        return wireName;
    }

    public boolean isHttp() {
        return this == HTTP || this == HTTPS;
    }

    /** Whether the endpoint is a phone number or an email address. */
    public boolean isForPeople() {
        return this == SMS || this == EMAIL || this == EMAIL_JSON;
    }

    /** Whether the endpoint can get any body, such as a raw message or a confirmation. */
    public boolean isQueueOrHttp() {
        return this == SQS || isHttp();
    }

    /**
     * Whether it may subscribe to a topic whose {@code MaximumMessageSize} is above the default (contract section 2.2).
     */
    public boolean acceptsLargeMessages() {
        return this == SQS || this == LAMBDA || this == FIREHOSE;
    }
}
