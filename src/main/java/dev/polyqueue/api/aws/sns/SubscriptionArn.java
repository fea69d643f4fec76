package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The ARN of a subscription (contract section 1.4).
 *
 * @param id a UUID, which is the name of the subscription in the engine
 */
public record SubscriptionArn(TopicArn topic, String id) {

    public static SubscriptionArn of(TopicKey topic, String id) {
        return new SubscriptionArn(TopicArn.of(topic), id);
    }

    /** Parses an ARN; empty if the text is not a subscription ARN. */
    public static Optional<SubscriptionArn> parse(String text) {
        return TopicArn.parse(text).flatMap(SubscriptionArn::split);
    }

    /**
     * Parses the parameter {@code SubscriptionArn}.
     *
     * @throws AwsException if it is absent or malformed
     */
    public static SubscriptionArn check(@Nullable String text) {
        return split(TopicArn.check(text, "SubscriptionArn")).orElseThrow(SnsError.SUBSCRIPTION_ID::exception);
    }

    private static Optional<SubscriptionArn> split(TopicArn whole) {
        String[] parts = whole.name().split(":", 2);
        return parts.length < 2 || parts[1].isEmpty()
                ? Optional.empty()
                : Optional.of(new SubscriptionArn(new TopicArn(whole.region(), whole.account(), parts[0]), parts[1]));
    }

    @Override
    public String toString() {
        return topic + ":" + id;
    }
}
