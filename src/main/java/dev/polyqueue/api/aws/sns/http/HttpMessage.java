package dev.polyqueue.api.aws.sns.http;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message for an HTTP endpoint (contract section 5.5).
 *
 * @param type {@code Notification}, {@code SubscriptionConfirmation} or {@code UnsubscribeConfirmation}
 * @param body the envelope, or the bare message if raw, in UTF-8
 * @param raw whether the subscription has {@code RawMessageDelivery}; ignored for confirmations
 * @param traceHeader the {@code X-Amzn-Trace-Id} of the publisher's request, or null
 */
public record HttpMessage(
        String type,
        String messageId,
        String topicArn,
        String subscriptionArn,
        byte[] body,
        boolean raw,
        @Nullable String traceHeader) {

    /** @param contentType the content type to use if this is a notification */
    Map<String, String> headers(String contentType) {
        boolean notification = type.equals("Notification");
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("x-amz-sns-message-type", type);
        headers.put("x-amz-sns-message-id", messageId);
        headers.put("x-amz-sns-topic-arn", topicArn);
        if (!type.equals("SubscriptionConfirmation")) {
            headers.put("x-amz-sns-subscription-arn", subscriptionArn);
        }
        if (notification && raw) {
            headers.put("x-amz-sns-rawdelivery", "true");
        }
        if (traceHeader != null) {
            headers.put("X-Amzn-Trace-Id", traceHeader);
        }
        headers.put("Content-Type", notification ? contentType : DeliveryPolicy.DEFAULT_CONTENT_TYPE);
        headers.put("User-Agent", "Amazon Simple Notification Service Agent");
        headers.put("Accept-Encoding", "gzip,deflate");
        return headers;
    }
}
