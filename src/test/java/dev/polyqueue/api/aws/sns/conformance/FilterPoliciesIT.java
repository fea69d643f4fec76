package dev.polyqueue.api.aws.sns.conformance;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;

/** {@code FilterPolicyTest} has the single conditions and the limits. */
@Contract(value = "6.1", evidence = Evidence.RECORDED)
class FilterPoliciesIT {

    private final Sns sns = Sns.newAccount();
    private final String topic = sns.topic();
    private final String queue = sns.queue();

    private String subscribe(String endpoint, String scope, String policy) {
        return sns.subscribe(
                topic,
                "sqs",
                endpoint,
                Map.of("RawMessageDelivery", "true", "FilterPolicyScope", scope, "FilterPolicy", policy));
    }

    private void publish(String message, String type, String value) {
        MessageAttributeValue attribute = MessageAttributeValue.builder()
                .dataType(type)
                .stringValue(value)
                .build();
        sns.client.publish(
                request -> request.topicArn(topic).message(message).messageAttributes(Map.of("size", attribute)));
    }

    @Test
    @Contract(value = "6.1", evidence = Evidence.DOCUMENTED)
    void eachSubscriptionGetsTheMessagesWhoseAttributesMatch() {
        String others = sns.queue();
        subscribe(queue, "MessageAttributes", "{\"size\":[\"large\",{\"numeric\":[\">\",9]}]}");
        subscribe(others, "MessageAttributes", "{\"size\":[{\"anything-but\":\"large\"}]}");

        publish("text", "String", "large");
        publish("number", "Number", "10");
        publish("digits", "String", "10");
        publish("array", "String.Array", "[\"large\"]");
        sns.publish(topic, "none");

        assertThat(sns.bodies(queue)).containsExactlyInAnyOrder("text", "number", "array");
        assertThat(sns.bodies(others)).containsExactlyInAnyOrder("number", "digits");
    }

    @Test
    @Contract(value = "6.1", evidence = Evidence.REPORTED)
    void aStringArrayAttributeWithABareNumberMatchesThatNumber() {
        subscribe(queue, "MessageAttributes", "{\"size\":[7]}");

        publish("bare", "String.Array", "7");
        publish("array", "String.Array", "[7]");
        publish("other", "String.Array", "8");

        assertThat(sns.bodies(queue)).containsExactlyInAnyOrder("bare", "array");
    }

    @Test
    void aBodyPolicyIsNestedLikeTheMessage() {
        subscribe(queue, "MessageBody", "{\"items\":{\"sku\":[{\"prefix\":\"a\"}]}}");
        String matching = "{\"items\":[{\"sku\":\"b1\"},{\"sku\":\"a1\"}]}";

        sns.publish(topic, matching);
        sns.publish(topic, "{\"items\":[{\"sku\":\"b1\"}]}");
        sns.publish(topic, "not JSON");

        assertThat(sns.bodies(queue)).containsExactly(matching);
    }

    @Test
    @Contract(value = "6.1", evidence = Evidence.ASSUMED)
    void aBodyPolicySeesTheTextForItsProtocol() {
        subscribe(queue, "MessageBody", "{\"a\":[1]}");

        sns.client.publish(request -> request.topicArn(topic)
                .messageStructure("json")
                .message("{\"default\":\"none\",\"sqs\":\"{\\\"a\\\":1}\"}"));

        assertThat(sns.bodies(queue)).containsExactly("{\"a\":1}");
    }

    @Test
    @Contract(value = "6.1", evidence = Evidence.ASSUMED)
    void aChangedPolicyAppliesToTheNextMessage() {
        String arn = subscribe(queue, "MessageAttributes", "{\"size\":[\"large\"]}");
        publish("before", "String", "small");

        sns.setOnSubscription(arn, "FilterPolicy", "{\"size\":[\"small\"]}");
        publish("after", "String", "small");

        assertThat(sns.bodies(queue)).containsExactly("after");
    }

    @Test
    @Contract(value = "6.3", evidence = Evidence.ASSUMED)
    void aPublishWhoseFiltersTakeTooLongIsThrottledAndDeliversNothing() {
        TestServer server = SharedServer.LIMITED.get();
        Sns own = Sns.on(server, sns.account);
        String slow = own.topic();
        String unfiltered = own.rawQueue(slow, Map.of());
        String conditions = IntStream.range(0, 150)
                .mapToObj(n -> "{\"cidr\":\"10.0." + n + ".0/24\"}")
                .collect(joining(",", "{\"a\":[", "]}"));
        for (int i = 0; i < 30; i++) {
            own.subscribe(
                    slow, "sqs", own.queue(), Map.of("FilterPolicyScope", "MessageBody", "FilterPolicy", conditions));
        }
        String addresses = "{\"a\":[" + "\"192.0.2.1\",".repeat(20_000) + "1]}";

        Sns.assertError(
                400,
                "Throttling",
                "Rate exceeded. The filter policies of the topic took more than 200 ms.",
                () -> own.publish(slow, addresses));

        own.publish(slow, "{\"a\":1}");
        assertThat(own.bodies(unfiltered)).containsExactly("{\"a\":1}");
    }

    @Test
    @Contract(value = "6.2", evidence = Evidence.ASSUMED)
    void anOverlyComplexPolicyIsRefused() {
        String tooComplex = IntStream.range(0, 40)
                .mapToObj(n -> "{\"" + n + ".a".repeat(149) + "\":[1]}")
                .collect(joining(",", "{\"$or\":[", "]}"));
        assertThatThrownBy(() -> subscribe(queue, "MessageBody", tooComplex)).hasMessageContaining("too complex");
    }

    /** Event Ruler by itself would not finish. */
    @Test
    @Contract(
            value = {"6.3", "10.8"},
            evidence = Evidence.OBSERVED)
    void aLargeBodyOfMatchingArraysIsFiltered() {
        subscribe(queue, "MessageBody", "{\"a\":[1],\"b\":[1],\"c\":[1]}");
        String body = "{\"a\":%1$s,\"b\":%1$s,\"c\":%1$s}".formatted("[" + "1,".repeat(43_600) + "1]");

        sns.publish(topic, body);

        assertThat(sns.bodies(queue)).containsExactly(body);
    }
}
