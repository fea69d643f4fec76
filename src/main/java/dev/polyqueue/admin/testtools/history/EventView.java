package dev.polyqueue.admin.testtools.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventSource.ToPhone;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.topic.Subscription;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in the life of a message.
 *
 * @param number its position in the sequence of all events and requests
 * @param type in a queue: {@code sent} (also for the arrival of a dead letter), {@code deduplicated}, {@code dropped},
 *     {@code received}, {@code extended} (its timeout was changed to any value but 0), {@code released},
 *     {@code lateDelete} and {@code lateExtension} (a consumer came after its visibility timeout),
 *     {@code invokeFailed} (a Lambda function failed),
 *     {@code deadLettered}, {@code redriven}, {@code deleted}, {@code expired} or {@code purged}. In a topic:
 *     {@code published}, {@code deduplicated}, {@code skipped} (one event for all subscriptions that did not select
 *     the message or are not confirmed, and one for each function without an endpoint), {@code pushed},
 *     {@code pushFailed}, {@code pushAbandoned} or {@code confirmationFailed}
 * @param time the time on the account's clock
 * @param api the API of the queue or topic: {@code SQS}, {@code SNS}, {@code OCI} or {@code MNS}
 * @param queue the queue's name; absent in topic events. An OCI dead-letter queue is named after its consumer group
 *     or, if there is only one, after its queue, with the suffix {@code -dlq}
 * @param queueKey identifies the queue in console requests: its name, or the last part of its OCID
 * @param parentQueue in OCI, the queue's name if {@code queue} is a dead-letter queue that is named after its group
 * @param groupKey in OCI, identifies the consumer group or dead-letter group in console requests, even after it is
 *     renamed. Absent if the message was sent to more than one group
 * @param consumerGroup in OCI, the consumer group's display name, also for events in its dead-letter queue. Absent if
 *     the message was sent to more than one group
 * @param consumerGroups the consumer groups that the message was sent to, if there is more than one
 * @param subscription the subscription's name, if a push or skip concerns exactly one subscription or the request
 *     selects one. In SNS, the last part of its ARN
 * @param subscriptionName a readable name for that subscription: in SNS, its queue's name or, if it has no queue, its
 *     endpoint
 * @param endpoint the subscription's endpoint, without a password, or the phone number that was published to. A
 *     secured server also hides a URL's path and query
 * @param messageId the ID as the API shows it; absent if unknown
 * @param messageGroup the message group or, in OCI, the channel
 * @param body absent if the message was sent before the server started
 * @param decodedBody the decoded content, if the body is Base64 or an envelope
 * @param attributes the message attributes by name; binary values are in Base64
 * @param visibleAt when the message becomes visible
 * @param visibilityTimeout the new timeout in seconds; only in {@code extended}
 * @param receiveCount the message's receive count at the time of the event
 * @param client the address of the client that received the message
 * @param deadLetterQueue the queue that the message was moved to
 * @param maxReceiveCount the number of receives after which its queue moves a message to the dead-letter queue; only
 *     in {@code deadLettered}
 * @param attempt the number of this push attempt, starting at 1
 * @param reason how late a consumer was, why the push or the invocation failed,
 *     why nothing was sent, why subscriptions were skipped (up to ten
 *     of them), why a {@code dropped} message reached no consumer group or function, or why enabled groups skipped a
 *     {@code sent} message
 * @param reasons the same explanation as a list, if more than one consumer group or subscription skipped the message
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventView(
        long number,
        String type,
        Instant time,
        String api,
        String account,
        String region,
        @Nullable String queue,
        @Nullable String queueKey,
        @Nullable String parentQueue,
        @Nullable String groupKey,
        @Nullable String consumerGroup,
        @Nullable List<String> consumerGroups,
        @Nullable String topic,
        @Nullable String subscription,
        @Nullable String subscriptionName,
        @Nullable String endpoint,
        @Nullable String messageId,
        @Nullable String messageGroup,
        @Nullable String body,
        @Nullable String decodedBody,
        @Nullable Map<String, String> attributes,
        @Nullable Instant visibleAt,
        @Nullable Long visibilityTimeout,
        @Nullable Integer receiveCount,
        @Nullable String client,
        @Nullable String deadLetterQueue,
        @Nullable Integer maxReceiveCount,
        @Nullable Integer attempt,
        @Nullable String reason,
        @Nullable List<String> reasons) {

    public static EventView of(MessageEvent event, SourceNameResolver names) {
        return of(event, names, true);
    }

    /** @param withContent whether to include the message's body and attributes, which can be large */
    static EventView of(MessageEvent event, SourceNameResolver names, boolean withContent) {
        TracedMessage message = event.asDelivered().message();
        EventSource source = event.source();
        boolean inTopic = source instanceof InTopic;
        byte[] body = withContent ? message.body() : null;
        List<String> consumerGroups = names.consumerGroups(source);
        Integer attempts = event.attempts() == 0 ? null : event.attempts();
        Subscription subscription = source instanceof InTopic in
                        && event.type() != EventType.PUBLISHED
                        && in.subscriptions().size() == 1
                ? in.subscriptions().getFirst()
                : null;
        List<String> reasons = names.reasons(event);
        return new EventView(
                event.number(),
                event.type().label(),
                Instant.ofEpochMilli(event.time()),
                source.api().name(),
                source.account(),
                source.region(),
                source instanceof InQueue ? names.displayName(source) : null,
                source instanceof InQueue in ? in.queue().key().name() : null,
                names.parentQueue(source),
                names.groupKey(source),
                consumerGroups.size() == 1 ? consumerGroups.getFirst() : null,
                consumerGroups.size() > 1 ? consumerGroups : null,
                inTopic ? names.name(source) : null,
                subscription == null ? null : subscription.name(),
                subscription == null ? null : names.name((InTopic) source, subscription),
                subscription != null
                        ? names.endpoint(subscription)
                        : source instanceof ToPhone to ? to.phoneNumber() : null,
                names.messageId(event),
                message.messageGroup(),
                body == null ? null : new String(body, StandardCharsets.UTF_8),
                body == null ? null : MessageBodies.decoded(body),
                withContent ? attributes(message) : null,
                event.visibleAt() == 0 ? null : Instant.ofEpochMilli(event.visibleAt()),
                event.type() == EventType.EXTENDED ? Math.ceilDiv(event.visibleAt() - event.time(), 1000) : null,
                inTopic ? null : attempts,
                event.type() == EventType.RECEIVED ? event.detail() : null,
                source instanceof InQueue in && event.type() == EventType.DEAD_LETTERED
                        ? names.deadLetterQueue(in)
                        : null,
                maxReceiveCount(event),
                inTopic ? attempts : null,
                SourceNameResolver.joined(event, reasons),
                reasons.size() > 1 ? reasons : null);
    }

    /** Returns a copy without the message's ID, group, body and attributes, which are the same in all of its events. */
    public EventView withoutMessage() {
        return new EventView(
                number,
                type,
                time,
                api,
                account,
                region,
                queue,
                queueKey,
                parentQueue,
                groupKey,
                consumerGroup,
                consumerGroups,
                topic,
                subscription,
                subscriptionName,
                endpoint,
                null,
                null,
                null,
                null,
                null,
                visibleAt,
                visibilityTimeout,
                receiveCount,
                client,
                deadLetterQueue,
                maxReceiveCount,
                attempt,
                reason,
                reasons);
    }

    private static @Nullable Integer maxReceiveCount(MessageEvent event) {
        if (event.type() == EventType.DEAD_LETTERED
                && event.source() instanceof InQueue in
                && !in.consumerGroups().isEmpty()) {
            int max = in.queue().maxReceiveCount(in.consumerGroups().getFirst());
            return max == 0 ? null : max;
        }
        return null;
    }

    private static @Nullable Map<String, String> attributes(TracedMessage message) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Attribute attribute : message.attributes().user()) {
            values.put(attribute.name(), attribute.textOrBase64());
        }
        return values.isEmpty() ? null : values;
    }
}
