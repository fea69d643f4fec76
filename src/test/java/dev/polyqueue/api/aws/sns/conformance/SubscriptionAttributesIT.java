package dev.polyqueue.api.aws.sns.conformance;

import static dev.polyqueue.api.aws.sns.conformance.Sns.assertInvalid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Contract(value = "3.2", evidence = Evidence.RECORDED)
class SubscriptionAttributesIT {

    private final Sns sns = Sns.newAccount();
    private final String topic = sns.topic();
    private final String queues = "arn:aws:sqs:" + Sns.REGION + ":" + sns.account + ":";
    private String arn = sns.subscribe(topic, "sqs", queues + "orders", Map.of());

    private Map<String, String> attributes() {
        return sns.subscriptionAttributes(arn);
    }

    private void set(String name, @Nullable String value) {
        sns.setOnSubscription(arn, name, value);
    }

    private String redriveTo(String queue) {
        return "{\"deadLetterTargetArn\": \"" + queues + queue + "\"}";
    }

    @Test
    void aNewSubscriptionHasNineAttributes() {
        assertThat(attributes())
                .isEqualTo(Map.of(
                        "SubscriptionArn",
                        arn,
                        "TopicArn",
                        topic,
                        "Protocol",
                        "sqs",
                        "Endpoint",
                        queues + "orders",
                        "Owner",
                        sns.account,
                        "SubscriptionPrincipal",
                        "arn:aws:iam::" + sns.account + ":user/polyqueue",
                        "PendingConfirmation",
                        "false",
                        "ConfirmationWasAuthenticated",
                        "true",
                        "RawMessageDelivery",
                        "false"));
    }

    @Test
    @Contract(value = "3.2", evidence = Evidence.OBSERVED)
    void policiesAreReturnedAsSentAndCanBeRemoved() {
        Map<String, String> before = attributes();

        for (String empty : List.of("", "{}")) {
            set("FilterPolicy", "{ \"a\": [1.0] }");
            assertThat(attributes())
                    .containsEntry("FilterPolicy", "{ \"a\": [1.0] }")
                    .containsEntry("FilterPolicyScope", "MessageAttributes");
            set("FilterPolicy", empty);
        }
        set("RedrivePolicy", redriveTo("dead"));
        assertThat(attributes()).containsEntry("RedrivePolicy", redriveTo("dead"));
        set("RedrivePolicy", null);

        assertThat(attributes()).isEqualTo(before);
    }

    @Test
    @Contract(
            value = {"3.2", "6.2"},
            evidence = Evidence.RECORDED)
    void theFilterPolicyScopeIsStoredAndMustMatchThePolicy() {
        String nested = "{\"a\":{\"b\":[1]}}";
        String refusal = "Filter policy scope MessageAttributes does not support nested filter policy";
        assertInvalid(refusal, () -> set("FilterPolicy", nested));

        set("FilterPolicyScope", "MessageBody");
        assertThat(attributes()).doesNotContainKey("FilterPolicyScope");
        set("FilterPolicy", nested);

        assertInvalid(refusal, () -> set("FilterPolicyScope", "MessageAttributes"));
        assertThat(attributes()).containsEntry("FilterPolicyScope", "MessageBody");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Colour             | red        | AttributeName
            Status             | PENDING    | AttributeName
            RawMessageDelivery | ``         | RawMessageDelivery: Invalid value []. Must be true or false.
            FilterPolicy       | {"a":"b"}  | FilterPolicy: "a" must be an object or an array
            FilterPolicyScope  | Body       | \
            FilterPolicyScope: Invalid value [Body]. Please use either MessageBody or MessageAttributes
            RedrivePolicy      | {"deadLetterTargetArn":"dead"} | RedrivePolicy: deadLetterTargetArn is an invalid arn
            RedrivePolicy      | {x}        | RedrivePolicy: failed to parse JSON. \
            Unexpected character ('x' (code 120)): was expecting double-quote to start field name
            """)
    void aBadAttributeIsRefusedAndChangesNothing(String name, String value, String error) {
        Map<String, String> before = attributes();

        assertInvalid(error, () -> set(name, value));
        assertInvalid(
                "Attributes Reason: " + error, () -> sns.subscribe(topic, "sqs", queues + "new", Map.of(name, value)));

        assertThat(attributes()).isEqualTo(before);
        assertThat(sns.client.listSubscriptions().subscriptions()).hasSize(1);
    }

    @Test
    @Contract(value = "3.2", evidence = Evidence.REPORTED)
    void notEveryProtocolSupportsRawDelivery() {
        set("RawMessageDelivery", "TRUE");
        assertThat(attributes()).containsEntry("RawMessageDelivery", "true");

        arn = sns.subscribe(topic, "sms", "1", Map.of("RawMessageDelivery", "false"));
        assertInvalid(
                "Delivery protocol [sms] does not support raw message delivery.",
                () -> set("RawMessageDelivery", "true"));
        assertInvalid(
                "Delivery protocol [sms] does not support raw message delivery.",
                () -> set("RawMessageDelivery", "false"));
    }

    @Test
    @Contract(value = "3.2", evidence = Evidence.REPORTED)
    void aRedrivePolicyWithAReceiveCountIsRefused() {
        aBadAttributeIsRefusedAndChangesNothing(
                "RedrivePolicy",
                Sns.queueRedrivePolicy(queues + "dead"),
                "RedrivePolicy: invalid JSON. Attribute maxReceiveCount is unknown.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"b":1,"deadLetterTargetArn":"%s","a":2}            | invalid JSON. Attribute b is unknown.
            {"deadLetterTargetArn":"%s","maxReceiveCount":null} | invalid JSON. Attribute maxReceiveCount is unknown.
            {"DeadLetterTargetArn":"%s"}                        | invalid JSON. Attribute DeadLetterTargetArn is unknown.
            {"maxReceiveCount":1}                               | invalid JSON. Attribute maxReceiveCount is unknown.
            {}                                                  | deadLetterTargetArn is an invalid arn
            ["%s"]                                              | deadLetterTargetArn is an invalid arn
            """)
    @Contract(value = "3.2", evidence = Evidence.ASSUMED)
    void aRedrivePolicyHasATargetAndNoOtherMember(String policy, String error) {
        aBadAttributeIsRefusedAndChangesNothing(
                "RedrivePolicy", policy.formatted(queues + "dead"), "RedrivePolicy: " + error);
    }

    @Test
    void theDeadLetterQueueMustBeTheSameTypeAsTheSubscribedQueue() {
        String fifo = sns.topic(Map.of("FifoTopic", "true"));
        sns.subscribe(fifo, "sqs", queues + "orders", Map.of("RedrivePolicy", redriveTo("dead")));
        assertInvalid(
                "RedrivePolicy: must use a standard queue as DLQ for a Subscription to a standard Topic.",
                () -> set("RedrivePolicy", redriveTo("dead.fifo")));

        arn = sns.subscribe(fifo, "sqs", queues + "orders.fifo", Map.of("RedrivePolicy", redriveTo("dead.fifo")));
        assertInvalid(
                "RedrivePolicy: must use a FIFO queue as DLQ for a FIFO Subscription to a FIFO Topic.",
                () -> set("RedrivePolicy", redriveTo("dead")));
    }

    @Test
    @Contract(value = "3.2", evidence = Evidence.DOCUMENTED)
    void theDeadLetterQueueIsInTheAccountAndRegionOfTheSubscription() {
        for (String policy : List.of(
                redriveTo("dead").replace(sns.account, "111122223333"),
                redriveTo("dead").replace(Sns.REGION, "us-west-2"))) {
            assertInvalid(
                    "RedrivePolicy: deadLetterTargetArn must be in the account and region of the subscription",
                    () -> set("RedrivePolicy", policy));
        }
    }

    @Test
    @Contract(
            value = {"3.2", "5.6"},
            evidence = Evidence.RECORDED)
    void anHttpSubscriptionHasAnEffectiveDeliveryPolicyWhileItIsPending() {
        sns.set(topic, "DeliveryPolicy", "{\"http\":{\"defaultThrottlePolicy\":{\"maxReceivesPerSecond\":7}}}");
        arn = sns.subscribe(topic, "http", "http://localhost:1/", Map.of("RawMessageDelivery", "true"));

        set("DeliveryPolicy", "{\"requestPolicy\":{\"headerContentType\":\"text/csv\"}}");

        assertThat(attributes())
                .containsEntry("PendingConfirmation", "true")
                .containsEntry("ConfirmationWasAuthenticated", "false")
                .containsEntry("DeliveryPolicy", """
                        {"healthyRetryPolicy":null,"sicklyRetryPolicy":null,"throttlePolicy":null,\
                        "requestPolicy":{"headerContentType":"text/csv"},"guaranteed":false}""")
                .hasSize(11);
        assertThat(attributes().get("EffectiveDeliveryPolicy"))
                .contains("\"numRetries\":3", "\"maxReceivesPerSecond\":7", "text/csv");
        assertInvalid(
                "DeliveryPolicy: headerContentType text/csv is not supported without raw message delivery",
                () -> set("RawMessageDelivery", "false"));
    }

    @Test
    @Contract(value = "7.2", evidence = Evidence.ASSUMED)
    void aReplayIsRefused() {
        set("ReplayPolicy", "{}");

        assertInvalid(
                "ReplayPolicy: Polyqueue does not archive messages, so it cannot replay them",
                () -> set("ReplayPolicy", "{\"PointType\":\"Timestamp\",\"StartingPoint\":\"2026-01-01T00:00:00Z\"}"));
    }
}
