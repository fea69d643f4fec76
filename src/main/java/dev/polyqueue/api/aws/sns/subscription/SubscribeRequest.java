package dev.polyqueue.api.aws.sns.subscription;

import jakarta.validation.constraints.NotNull;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** @param returnSubscriptionArn whether to return the ARN even if the subscription is pending */
record SubscribeRequest(
        @Nullable String topicArn,
        @NotNull String protocol,
        @Nullable String endpoint,
        Map<String, String> attributes,
        @Nullable Boolean returnSubscriptionArn) {

    SubscribeRequest withAttributes(Map<String, String> changed) {
        return new SubscribeRequest(topicArn, protocol, endpoint, changed, returnSubscriptionArn);
    }
}
