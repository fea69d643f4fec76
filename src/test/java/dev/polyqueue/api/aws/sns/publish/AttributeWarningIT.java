package dev.polyqueue.api.aws.sns.publish;

import static dev.polyqueue.api.aws.sns.conformance.Sns.attribute;
import static dev.polyqueue.api.aws.sns.conformance.Sns.nameOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.testing.SharedServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.PublishBatchRequestEntry;
import tools.jackson.databind.JsonNode;

/** A message that AWS may withhold because of an attribute is delivered with a warning (contract section 6.1). */
class AttributeWarningIT {

    private static final String POLICY = "{\"kind\":[\"a\"]}";
    private static final Map<String, String> FILTER = Map.of("FilterPolicy", POLICY);
    private static final String BODY = "{\"kind\":\"a\"}";
    private static final MessageAttributeValue JSON = attribute("String", "{\"a\":\"1\"}");

    private final Sns sns = Sns.newAccount();
    private final String topic = sns.topic();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"secret\":\"1\"}",
                "secret\t1",
                "secret\n",
                "C:\\secret",
                "secret\\",
                "secret\\u12",
                "secret\" \"1",
                "secret\\\\\""
            })
    void anInvalidValueIsDeliveredWithAWarningThatDoesNotShowIt(String value) {
        String queue = subscribe(FILTER);

        publish("context", attribute("String", value));

        assertThat(sns.receive(queue)).hasSize(1);
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("topic " + nameOf(topic), "attribute context", "Escape", "encode")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\\\"a\\\":\\\"1\\\"}", "café 😀", "a\\tb\\u00e9\\/", "C:\\\\", "it's <a/> & {b}"})
    void aValidValueCausesNoWarning(String value) {
        String queue = subscribe(FILTER);

        publish("context", attribute("String", value));

        assertThat(sns.receive(queue)).hasSize(1);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void otherDataTypesCauseNoWarning() {
        String queue = subscribe(FILTER);

        publish("array", attribute("String.Array", "[\"a\"]"));
        publish("custom", attribute("String.json", BODY));
        publish("number", attribute("Number", "1"));
        publish(
                "binary",
                MessageAttributeValue.builder()
                        .dataType("Binary")
                        .binaryValue(SdkBytes.fromUtf8String(BODY))
                        .build());

        assertThat(sns.receive(queue)).hasSize(4);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void onlyAMatchingFilterOnAttributesCausesAWarning() {
        List<String> queues = List.of(
                subscribe(Map.of()),
                subscribe(Map.of("FilterPolicy", "{}")),
                subscribe(Map.of("FilterPolicy", POLICY, "FilterPolicyScope", "MessageBody")),
                subscribe(Map.of("FilterPolicy", "{\"kind\":[\"b\"]}")));

        publish("context", JSON);

        assertThat(queues).extracting(queue -> sns.receive(queue).size()).containsExactly(1, 1, 1, 0);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void eachSubscriptionIsWarnedAboutOnceWhateverItsProtocol() {
        subscribe(Map.of());
        subscribe(FILTER);
        publish("valid", attribute("String", "a"));
        publish("first", JSON);
        String later = sns.subscribe(topic, "sms", "+15550100", FILTER);

        sns.client.publishBatch(batch -> batch.topicArn(topic)
                .publishBatchRequestEntries(
                        entry("skipped", Map.of("unmatched", JSON)), entry("sent", matching("second", JSON))));

        assertThat(warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("attribute first"),
                        warning -> assertThat(warning).contains("attribute second", nameOf(later)));
    }

    @Test
    void theLargestValuesAreCheckedToTheirEnd() {
        String queue = subscribe(FILTER);
        String escapes = "a\\\"".repeat((256 * 1024 - 40) / 3);

        publish("context", attribute("String", escapes));
        assertThat(warnings()).isEmpty();
        publish("context", attribute("String", escapes + "\t"));

        assertThat(warnings()).hasSize(1);
        assertThat(sns.receive(queue)).hasSize(2);
    }

    @Test
    void aServerWithKeysDoesNotWarn() {
        Sns signed = Sns.on(SharedServer.SIGNED.get(), "123456789012");
        String guarded = signed.topic();
        String subscription = signed.subscribe(guarded, "sms", "+15550100", FILTER);

        signed.client.publish(
                publish -> publish.topicArn(guarded).message(BODY).messageAttributes(matching("context", JSON)));

        assertThat(signed.server.bean(AccountWarningLog.class).of(List.of(signed.account)))
                .noneMatch(warning -> warning.contains(nameOf(subscription)));
    }

    private String subscribe(Map<String, String> attributes) {
        String queue = sns.queue();
        sns.subscribe(topic, "sqs", queue, attributes);
        return queue;
    }

    private void publish(String name, MessageAttributeValue value) {
        sns.client.publish(publish -> publish.topicArn(topic).message(BODY).messageAttributes(matching(name, value)));
    }

    private static PublishBatchRequestEntry entry(String id, Map<String, MessageAttributeValue> attributes) {
        return PublishBatchRequestEntry.builder()
                .id(id)
                .message(BODY)
                .messageAttributes(attributes)
                .build();
    }

    private static Map<String, MessageAttributeValue> matching(String name, MessageAttributeValue value) {
        return Map.of("kind", attribute("String", "a"), name, value);
    }

    /** What a test client would print, except that the queues have no policy. */
    private List<String> warnings() {
        return TestAccount.on(sns.server, sns.account)
                .get("warnings")
                .body()
                .required("warnings")
                .valueStream()
                .map(JsonNode::asString)
                .filter(warning -> !warning.contains("has no policy"))
                .toList();
    }
}
