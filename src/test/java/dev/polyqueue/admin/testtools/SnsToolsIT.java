package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static dev.polyqueue.api.aws.sns.conformance.Sns.nameOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.aws.sqs.conformance.RawSqs;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.testing.TestServer;
import io.awspring.cloud.sns.sms.SmsMessageAttributes;
import io.awspring.cloud.sns.sms.SmsType;
import io.awspring.cloud.sns.sms.SnsSmsTemplate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.model.BatchResultErrorEntry;
import software.amazon.awssdk.services.sns.model.InvalidParameterException;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.PublishBatchRequestEntry;
import software.amazon.awssdk.services.sns.model.PublishBatchResponse;
import software.amazon.awssdk.services.sns.model.PublishResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Events, checks, faults, the clock and resets for the topics of SNS. */
class SnsToolsIT {

    private static final Map<String, String> RAW = Map.of("RawMessageDelivery", "true");
    private static final Map<String, String> ONLY_RED =
            Map.of("RawMessageDelivery", "true", "FilterPolicy", "{\"color\":[\"red\"]}");

    private final Sns sns = Sns.newAccount();
    private final TestAccount tools = TestAccount.on(sns.server, sns.account);

    @Test
    void aFilteredMessageHasAnEventThatNamesTheKey() {
        String topic = sns.topic("orders", Map.of());
        String all = subscribedQueue(topic, RAW);
        String red = sns.queue();
        String subscription = sns.subscribe(topic, "sqs", red, ONLY_RED);

        String id = publish(topic, "blue");

        Reply events = tools.get("events?topic=orders&atLeast=3&wait=60s");
        assertThat(values(events, "type")).containsExactly("published", "skipped", "pushed");
        assertThat(values(events, "api")).containsOnly("SNS");
        assertThat(values(events, "messageId")).containsOnly(id);
        assertThat(values(events, "subscriptionName")).containsExactly("", nameOf(red), nameOf(all));
        assertThat(values(events, "endpoint")).containsExactly("", red, all);
        assertThat(values(events, "reason").get(1)).contains("filter policy", "color");
        for (String name : List.of(subscription, nameOf(subscription), red, nameOf(red))) {
            assertThat(values(tools.get("events?topic=orders@SNS&subscription=" + name), "type"))
                    .containsExactly("skipped");
        }
        assertThat(failure(tools.get("events?topic=orders&subscription=other"), 409, "UnknownSubscription"))
                .contains(nameOf(all), nameOf(red));
    }

    @Test
    void aFailedCheckOfAQueueSaysWhyItsSubscriptionWasSkipped() {
        String topic = sns.topic("orders", Map.of());
        String red = nameOf(subscribedQueue(topic, ONLY_RED));
        String other = nameOf(subscribedQueue(topic, ONLY_RED));
        String id = publish(topic, "blue");
        sns.client.deleteTopic(request -> request.topicArn(topic)); // the reason is that of the time of publication

        String text = failure(tools.get("events?queue=" + red + "&type=sent&atLeast=1"), 408, "Timeout");

        assertThat(text.lines().skip(2).findFirst())
                .hasValue("- Message " + id + " \"order\" was skipped by topic orders (subscription " + red + ")"
                        + " (its filter policy does not match: the attribute color is \"blue\", but must match"
                        + " [\"red\"]).");
        assertThat(text).doesNotContain("subscription " + other);
    }

    @Test
    void theReasonIsAboutTheTextThatTheFilterSaw() {
        String topic = sns.topic("orders", Map.of());
        subscribedQueue(topic, Map.of("FilterPolicyScope", "MessageBody", "FilterPolicy", "{\"a\":[1],\"b\":[1]}"));

        sns.client.publish(request -> request.topicArn(topic)
                .messageStructure("json")
                .message("{\"default\":\"text\",\"sqs\":\"{\\\"a\\\":1,\\\"b\\\":2}\"}"));

        assertThat(values(tools.get("events?type=skipped"), "reason"))
                .singleElement()
                .asString()
                .containsPattern("\\bb\\b");
    }

    @Test
    void manySkippedSubscriptionsShareOneEvent() {
        String topic = sns.topic("orders", Map.of());
        for (int i = 0; i < 12; i++) {
            sns.subscribe(topic, "email", "user" + i + "@example.com", Map.of());
        }

        publish(topic, "blue");

        assertThat(values(tools.get("events?type=skipped"), "reason"))
                .singleElement()
                .asString()
                .contains("@example.com: ", "pending")
                .endsWith("; and 2 others");
        Reply one = tools.get("events?type=skipped&subscription=user7@example.com");
        assertThat(values(one, "endpoint")).containsExactly("user7@example.com");
        assertThat(values(one, "reason").get(0)).contains("pending").doesNotContain("@example.com");
    }

    @Test
    void aMessageThatAQueueCannotTakeIsAbandonedWithTheReason() {
        String topic = sns.topic("orders", Map.of());
        String missing = sns.queue() + "-missing";
        String dead = sns.queue();
        sns.subscribe(topic, "sqs", missing, Map.of("RedrivePolicy", "{\"deadLetterTargetArn\":\"" + dead + "\"}"));
        String raw = nameOf(subscribedQueue(topic, RAW));
        sns.subscribe(topic, "sms", "+15550100", Map.of());
        Map<String, MessageAttributeValue> eleven =
                IntStream.range(0, 11).boxed().collect(Collectors.toMap(i -> "a" + i, i -> text("x")));

        sns.client.publish(request -> request.topicArn(topic).message("order").messageAttributes(eleven));

        assertThat(reason("pushAbandoned", missing))
                .contains("does not exist", "moved to the dead-letter queue " + nameOf(dead));
        assertThat(reason("pushAbandoned", raw)).contains("attributes");
        assertThat(reason("pushed", "+15550100")).contains("sms");
        assertThat(failure(tools.get("events?queue=" + raw + "&type=sent&atLeast=1"), 408, "Timeout")
                        .lines()
                        .skip(2)
                        .findFirst()
                        .orElseThrow())
                .contains("was abandoned by topic orders (subscription " + raw + ")", "attributes");
        assertThat(values(tools.get("events?queue=" + nameOf(dead)), "decodedBody"))
                .containsExactly("order");
        assertThat(tools.get("queues/" + nameOf(dead) + "/dead-letters?region=" + Sns.REGION)
                        .at("/kinds/0/cause")
                        .toString())
                .contains(
                        "pushFailed", "Topic orders (subscription " + nameOf(missing) + ") gave up", "does not exist");
    }

    @Test
    void pushesToAnEndpointFollowTheClockAndEndWithAReset() {
        try (Receiver receiver = new Receiver().answering(500)) {
            String topic = sns.topic("orders", Map.of());
            sns.subscribe(topic, "http", receiver.url(), Map.of());
            assertThat(reason("confirmationFailed", receiver.url())).contains("500");
            receiver.answering(204);
            advance("20s");
            String token = JsonMapper.shared()
                    .readTree(receiver.bodies().get(1))
                    .path("Token")
                    .stringValue();
            sns.client.confirmSubscription(request -> request.topicArn(topic).token(token));
            receiver.answering(503);

            sns.publish(topic, "order");
            assertThat(reason("pushFailed", receiver.url())).contains("503");
            advance("20s");

            Reply events = tools.get("events");
            assertThat(values(events, "type"))
                    .containsExactly("confirmationFailed", "published", "pushFailed", "pushFailed");
            assertThat(events.body().toString()).doesNotContain(token);

            assertThat(tools.post("reset", "").status()).isEqualTo(200);
            advance("1h");
            assertThat(receiver.posts()).hasSize(4);
        }
    }

    @Test
    void aFifoTopicForgetsItsDeduplicationIdsWithTimeAndAReset() {
        String topic = sns.topic("steps.fifo", Map.of("FifoTopic", "true"));
        String first = publishOnce(topic).messageId();
        publishOnce(topic);

        Reply events = tools.get("events?topic=steps.fifo&type=published,deduplicated&messageGroup=g");
        assertThat(values(events, "type")).containsExactly("published", "deduplicated");
        assertThat(values(events, "messageId")).containsOnly(first);
        assertThat(tools.get("events?topic=steps.fifo&type=published&atLeast=2&wait=0s")
                        .at("/detail")
                        .asString())
                .contains("was discarded by topic steps.fifo because it has the same deduplication ID");

        assertThat(tools.post("reset", "").status()).isEqualTo(200);
        String second = publishOnce(topic).messageId();
        advance("301s");
        assertThat(List.of(first, second, publishOnce(topic).messageId())).doesNotHaveDuplicates();
    }

    @Test
    void aFaultHitsOnlyItsTopicAndIsInTheJournal() {
        String orders = sns.topic("orders", Map.of());
        String queue = subscribedQueue(orders, RAW);
        String fault = tools.inject("{'action':'Publish','topic':'orders','error':true}");

        sns.publish(sns.topic("news", Map.of()), "spared");
        assertThatExceptionOfType(InvalidParameterException.class).isThrownBy(() -> sns.publish(orders, "failed"));
        tools.inject("{'action':'Publish','error':'Throttled'}");
        sns.publish(orders, "retried");

        assertThat(sns.bodies(queue)).containsExactly("retried");
        List<JsonNode> requests = tools.requests("action=Publish&topic=orders&atLeast=3&wait=60s");
        assertThat(requests)
                .extracting(request -> request.path("api").asString() + " " + request.path("status") + " "
                        + request.path("error").asString(""))
                .containsExactly("SNS 400 InvalidParameter", "SNS 429 Throttled", "SNS 200 ");
        assertThat(requests.get(0).path("fault").asString()).isEqualTo(fault);
    }

    @Test
    void aFaultFailsSomeEntriesOfABatchOrDropsTheResponse() {
        String topic = sns.topic();
        String queue = subscribedQueue(topic, RAW);
        tools.inject("{'action':'Publish','error':'InternalError','entries':1}");

        PublishBatchResponse batch = sns.client.publishBatch(
                request -> request.topicArn(topic).publishBatchRequestEntries(entry("a"), entry("b")));
        tools.inject("{'action':'Publish','drop':'after-commit'}");
        sns.publish(topic, "twice");

        assertThat(batch.failed())
                .singleElement()
                .extracting(BatchResultErrorEntry::id, BatchResultErrorEntry::code, BatchResultErrorEntry::senderFault)
                .containsExactly("a", "InternalError", false);
        assertThat(sns.bodies(queue)).containsExactlyInAnyOrder("b", "twice", "twice");
        assertThat(tools.requests("action=PublishBatch&outcome=failed&atLeast=1&wait=60s"))
                .extracting(request -> request.path("failedEntries").asInt())
                .containsExactly(1);
    }

    @Test
    void aFaultThatCannotHitItsTopicIsExplained() {
        sns.topic("orders", Map.of());
        String fault = tools.inject("{'action':'Publish','topic':'order','error':true}");

        assertThat(failure(tools.get("faults/" + fault + "?hits=1"), 408, "Timeout"))
                .contains("(error on Publish, topic order)", "Did you mean orders?");
        failure(tools.post("faults", "{\"topic\":\"orders\",\"queue\":\"q\",\"error\":true}"), 400, "InvalidRequest");
        failure(tools.post("faults", "{\"topic\":\"orders\",\"duplicate\":true}"), 400, "InvalidRequest");
    }

    @Test
    void anApplicationThatPublishesInTheDefaultAccountIsNoticed() {
        String name = "only-of-" + sns.account;
        sns.topic(name, Map.of());
        String none = "events?topic=" + name + "&exactly=0&settle=0";
        assertThat(values(tools.get(none), "type")).isEmpty();

        Sns application = Sns.on(TestServer.shared(), "credentials-of-its-own");
        String topic = application.topic(name, Map.of());
        application.publish(topic, "order");
        application.client.deleteTopic(request -> request.topicArn(topic));

        assertThat(failure(tools.get(none), 409, "WrongAccount")).contains("seems to be using the default account");
    }

    private String subscribedQueue(String topic, Map<String, String> attributes) {
        String queue = sns.queue();
        sns.subscribe(topic, "sqs", queue, attributes);
        return queue;
    }

    private String publish(String topic, String color) {
        return sns.client
                .publish(request ->
                        request.topicArn(topic).message("order").messageAttributes(Map.of("color", text(color))))
                .messageId();
    }

    private PublishResponse publishOnce(String topic) {
        return sns.client.publish(request ->
                request.topicArn(topic).message("step").messageGroupId("g").messageDeduplicationId("once"));
    }

    private static MessageAttributeValue text(String value) {
        return MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(value)
                .build();
    }

    private static PublishBatchRequestEntry entry(String id) {
        return PublishBatchRequestEntry.builder().id(id).message(id).build();
    }

    /** That of the first such event, which it waits for. */
    private String reason(String type, String subscription) {
        String query = "events?wait=60s&type=" + type + "&subscription=" + TestAccount.encode(subscription);
        return values(tools.get(query), "reason").get(0);
    }

    private void advance(String by) {
        assertThat(tools.post("clock/advance", "{\"by\":\"" + by + "\"}").status())
                .isEqualTo(200);
    }

    @Test
    void textMessagesAreEventsAndAreShownAsLocalStackShowsThem() {
        String topic = sns.topic("orders", Map.of());
        String subscription = sns.subscribe(topic, "sms", "+15550100", Map.of());
        String id = sns.client
                .publish(request -> request.phoneNumber("+15550100").message("Code 42"))
                .messageId();
        sns.client.publish(request ->
                request.topicArn(topic).messageStructure("json").message("{\"default\":\"Long\",\"sms\":\"Short\"}"));

        assertThat(values(tools.get("events?endpoint=15550100&type=pushed&atLeast=2&wait=60s"), "body"))
                .containsExactly("Code 42", "Short");
        assertThat(failure(
                        tools.get("events?endpoint=15550100&type=pushed&bodyContains=Long&atLeast=1"), 408, "Timeout"))
                .contains("Code 42");

        RawSqs http = new RawSqs(sns.server);
        String path = "/_aws/sns/sms-messages?accountId=" + sns.account + "&region=" + Sns.REGION;
        JsonNode texts = JsonMapper.shared()
                .readTree(http.get(path + "&phoneNumber=+15550100").body())
                .at("/sms_messages/+15550100");
        assertThat(texts.findValuesAsString("Message")).containsExactly("Code 42", "Short");
        assertThat(texts.at("/0/MessageId").stringValue()).isEqualTo(id);
        assertThat(texts.at("/1/SubscriptionArn").stringValue()).isEqualTo(subscription);
        assertThat(http.send(http.request(path).header("Origin", "https://evil.example"))
                        .status())
                .isEqualTo(403);
        assertThat(http.send(http.request(path).DELETE()).status()).isEqualTo(204);
        assertThat(http.get(path).body()).isEqualTo("{\"sms_messages\":{},\"region\":\"eu-central-1\"}");
    }

    @Test
    void aTextMessageFromSpringCloudAwsCanBeAwaited() {
        new SnsSmsTemplate(sns.client)
                .send(
                        "+15550100",
                        "Code 42",
                        SmsMessageAttributes.builder()
                                .senderID("Shop")
                                .smsType(SmsType.TRANSACTIONAL)
                                .maxPrice("0.50")
                                .originationNumber("+15550111")
                                .build());

        assertThat(values(
                        tools.get("events?endpoint=%2B15550100&attribute.AWS.SNS.SMS.SenderID=Shop&atLeast=1"), "body"))
                .containsExactly("Code 42");
        failure(tools.get("events?endpoint=15550100&exactly=0"), 409, "UnexpectedEvent");
        assertThat(tools.get("events?endpoint=15550199&exactly=0").status()).isEqualTo(200);
    }
}
