package dev.polyqueue.api.aws.sns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.push.PushLog;
import dev.polyqueue.provisioning.SdkClients;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class QueueDeliveryIT {

    private static final String TEXT = "a \"quoted\"\nline \\ é 😀";
    private static final Map<String, MessageAttributeValue> ATTRIBUTES = Map.of(
            "color",
            Sns.attribute("String.Array", "[\"red\"]"),
            "blob",
            MessageAttributeValue.builder()
                    .dataType("Binary")
                    .binaryValue(SdkBytes.fromByteArray(new byte[] {0, -1}))
                    .build());

    private final Sns sns = Sns.newAccount();
    private final String topic = sns.topic();

    private String publishWithEverything() {
        return sns.client
                .publish(request -> request.topicArn(topic)
                        .message(TEXT)
                        .subject("News")
                        .messageAttributes(ATTRIBUTES)
                        .messageGroupId("tenant")
                        .overrideConfiguration(call -> call.putHeader("X-Amzn-Trace-Id", "Root=1-2-3")))
                .messageId();
    }

    private Message only(String queue) {
        List<Message> messages = sns.receive(queue);
        assertThat(messages).hasSize(1);
        return messages.get(0);
    }

    private static JsonNode envelope(Message message) {
        return JsonMapper.shared().readTree(message.body());
    }

    private String latestFailure(String subscription) {
        Topic stored = sns.server
                .bean(TopicService.class)
                .find(TopicArn.parse(topic).orElseThrow().key())
                .orElseThrow();
        return sns.server
                .bean(PushLog.class)
                .latestFailure(stored.subscription(Sns.nameOf(subscription)).orElseThrow())
                .orElseThrow()
                .reason();
    }

    @Test
    @Contract(value = "5.1", evidence = Evidence.RECORDED)
    void theEnvelopeHasItsMembersInOrderAndDiffersOnlyInItsLink() {
        String first = sns.queue();
        String second = sns.queue();
        String firstArn = sns.subscribe(topic, "sqs", first, Map.of());
        String secondArn = sns.subscribe(topic, "sqs", second, Map.of());

        String id = publishWithEverything();

        Message message = only(first);
        Message other = only(second);
        JsonNode envelope = envelope(message);
        assertThat(String.join(" ", envelope.propertyNames()))
                .isEqualTo("Type MessageId TopicArn Subject Message Timestamp SignatureVersion Signature"
                        + " SigningCertURL UnsubscribeURL MessageAttributes");
        assertThat(Stream.of("Type", "MessageId", "TopicArn", "Subject", "Message", "UnsubscribeURL"))
                .map(name -> envelope.get(name).stringValue())
                .containsExactly(
                        "Notification",
                        id,
                        topic,
                        "News",
                        TEXT,
                        sns.server.url() + "/?Action=Unsubscribe&SubscriptionArn=" + firstArn);
        assertThat(envelope.get("Timestamp").stringValue()).matches("[-0-9]{10}T[:0-9]{8}\\.\\d{3}Z");
        assertThat(envelope.get("MessageAttributes"))
                .isEqualTo(JsonMapper.shared().readTree("""
                {"color":{"Type":"String.Array","Value":"[\\"red\\"]"},"blob":{"Type":"Binary","Value":"AP8="}}"""));
        assertThat(message.messageAttributes()).isEmpty();
        assertThat(other.body()).isEqualTo(message.body().replace(firstArn, secondArn));
        assertThat(List.of(id, message.messageId(), other.messageId())).doesNotHaveDuplicates();

        sns.publish(topic, "plain");
        assertThat(envelope(only(first)).propertyNames()).doesNotContain("Subject", "MessageAttributes");
    }

    @Test
    @Contract(value = "5.2", evidence = Evidence.RECORDED)
    void aRawMessageKeepsAttributesGroupAndTraceHeader() {
        String queue = sns.rawQueue(topic, Map.of());

        publishWithEverything();

        Message message = only(queue); // the SDK checks the digests
        assertThat(message.body()).isEqualTo(TEXT);
        assertThat(message.messageAttributes().get("color").dataType()).isEqualTo("String.Array");
        assertThat(message.messageAttributes().get("blob").binaryValue().asByteArray())
                .containsExactly(0, -1);
        assertThat(message.attributesAsStrings())
                .containsEntry("MessageGroupId", "tenant")
                .containsEntry("AWSTraceHeader", "Root=1-2-3")
                .hasEntrySatisfying("SenderId", sender -> assertThat(sender).startsWith("AIDA"));
    }

    @Test
    @Contract(value = "5.2", evidence = Evidence.ASSUMED)
    void rawDeliveryKeepsZerosInNumberAttributes() {
        String queue = sns.rawQueue(topic, Map.of());

        sns.client.publish(request -> request.topicArn(topic)
                .message("x")
                .messageAttributes(Map.of("price", Sns.attribute("Number", "007.500"))));

        assertThat(only(queue).messageAttributes().get("price").stringValue()).isEqualTo("007.500");
    }

    @Test
    @Contract(value = "5.2", evidence = Evidence.ASSUMED)
    void theQueueDelayApplies() {
        String queue = sns.rawQueue(topic, Map.of("DelaySeconds", "600"));

        sns.publish(topic, "late");

        assertThat(sns.bodies(queue)).isEmpty();
        sns.advanceClock(Duration.ofMinutes(10));
        assertThat(sns.bodies(queue)).containsExactly("late");
    }

    @ParameterizedTest
    @CsvSource({
        "eu-central-1, aws",
        "eusc-de-east-1, aws-eusc",
        "eu-isoe-west-1, aws-iso-e",
        "us-isob-east-1, aws-iso-b",
        "us-gov-west-1, aws-us-gov",
        "cn-north-1, aws-cn"
    })
    @Contract(value = "1.4", evidence = Evidence.ASSUMED)
    void arnsHaveThePartitionOfTheirRegion(String region, String partition) {
        try (SnsClient topics = Sns.client(sns.server.url(), sns.account, "secret", region);
                SqsClient queues = SdkClients.sqs(sns.server.url(), sns.account, region)) {
            String topic = topics.createTopic(request -> request.name("orders")).topicArn();
            String url =
                    queues.createQueue(request -> request.queueName("orders")).queueUrl();
            String queue = queues.getQueueAttributes(
                            request -> request.queueUrl(url).attributeNames(QueueAttributeName.QUEUE_ARN))
                    .attributes()
                    .get(QueueAttributeName.QUEUE_ARN);
            topics.subscribe(request -> request.topicArn(topic).protocol("sqs").endpoint(queue));
            topics.publish(request -> request.topicArn(topic).message("one"));

            assertThat(topic).isEqualTo("arn:%s:sns:%s:%s:orders", partition, region, sns.account);
            assertThat(queue).isEqualTo("arn:%s:sqs:%s:%s:orders", partition, region, sns.account);
            assertThat(queues.receiveMessage(request -> request.queueUrl(url)).messages())
                    .hasSize(1);
        }
    }

    @Test
    @Contract(
            value = {"3.1", "5.2"},
            evidence = Evidence.RECORDED)
    void aQueueMayBeInAnotherRegion() {
        try (SqsClient far = SdkClients.sqs(sns.server.url(), sns.account, "us-west-2")) {
            String url = far.createQueue(request -> request.queueName("far")).queueUrl();
            String arn = "arn:aws:sqs:us-west-2:" + sns.account + ":far";
            sns.subscribe(topic, "sqs", arn, Map.of("RawMessageDelivery", "true"));

            sns.publish(topic, "Hello");

            assertThat(far.receiveMessage(request -> request.queueUrl(url)).messages())
                    .extracting(Message::body)
                    .containsExactly("Hello");
        }
    }

    @Test
    @Contract(
            value = {"5.7", "10.5"},
            evidence = Evidence.ASSUMED)
    void theCopyForADeletedQueueIsDeadLetteredInTheSameCommitAsTheOtherDeliveries() {
        String dead = sns.queue();
        String deleted = sns.queue();
        sns.subscribe(topic, "sqs", deleted, Sns.redrivingTo(dead, true));
        List<String> others = List.of(sns.rawQueue(topic, Map.of()), sns.rawQueue(topic, Map.of()));
        sns.deleteQueue(deleted);

        publishWithEverything();

        JdbcTemplate jdbc = sns.server.database().jdbc();
        List<String> writers =
                jdbc.queryForList("SELECT id FROM queue WHERE account = ?", Long.class, sns.account).stream()
                        .map(id -> jdbc.queryForObject(
                                "SELECT xmin::text FROM delivery WHERE queue_id = " + id, String.class))
                        .toList();
        assertThat(writers).hasSize(3);
        assertThat(Set.copyOf(writers)) // a transaction has another ID on each node of Citus
                .hasSizeLessThanOrEqualTo(sns.server.database().messageNodes().size());
        others.forEach(queue -> assertThat(sns.bodies(queue)).containsExactly(TEXT));
        Message letter = only(dead);
        assertThat(letter.body()).isEqualTo(TEXT);
        assertThat(letter.messageAttributes()).containsOnlyKeys("color", "blob");
        assertThat(letter.attributesAsStrings()).doesNotContainKey("DeadLetterQueueSourceArn");

        sns.sqs.createQueue(request -> request.queueName(Sns.nameOf(deleted)));
        sns.publish(topic, "again");
        assertThat(sns.bodies(deleted)).containsExactly("again");
        assertThat(sns.bodies(dead)).isEmpty();
    }

    @Test
    @Contract(value = "5.7", evidence = Evidence.ASSUMED)
    void aMessageThatTheQueueWouldRefuseIsDeadLettered() {
        String small = sns.queue(Map.of("MaximumMessageSize", "1024"));
        String dead = sns.queue();
        String subscription = sns.subscribe(topic, "sqs", small, Sns.redrivingTo(dead, false));

        sns.publish(topic, "a".repeat(900));

        assertThat(sns.bodies(small)).isEmpty();
        Message letter = only(dead);
        assertThat(envelope(letter).get("Message").stringValue()).hasSize(900);
        assertThat(latestFailure(subscription))
                .endsWith("it is " + letter.body().length() + " bytes, but the queue's MaximumMessageSize is 1024");
    }

    @Test
    @Contract(value = "5.7", evidence = Evidence.DOCUMENTED)
    void aRawMessageThatNoQueueAcceptsIsDroppedAndOthersGetTheirEnvelope() {
        String raw = sns.queue();
        String enveloped = sns.queue();
        String subscription = sns.subscribe(topic, "sqs", raw, Sns.redrivingTo(raw + "-missing", true));
        sns.subscribe(topic, "sqs", enveloped, Map.of());
        Map<String, MessageAttributeValue> eleven = IntStream.range(0, 11)
                .boxed()
                .collect(Collectors.toMap(i -> "a" + i, i -> Sns.attribute("Number", "1")));

        sns.client.publish(request -> request.topicArn(topic).message("many").messageAttributes(eleven));
        assertThat(latestFailure(subscription)).contains("at most 10 attributes", "-missing does not exist");
        sns.publish(topic, "bell \u0007");
        assertThat(latestFailure(subscription)).contains("#x7");

        assertThat(sns.bodies(raw)).isEmpty();
        assertThat(sns.bodies(enveloped)).hasSize(2);
    }

    @Test
    @Contract(value = "8", evidence = Evidence.DOCUMENTED)
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void withoutKeysAQueueWithoutAPolicyGetsMessagesAndTheLogWarnsOnce(CapturedOutput log) {
        String queue = sns.rawQueue(topic, Map.of());

        sns.publish(topic, "1");
        sns.publish(topic, "2");

        assertThat(sns.bodies(queue)).hasSize(2);
        assertThat(log.getAll()).containsOnlyOnce("the queue " + Sns.nameOf(queue) + " has no policy");
    }

    @Test
    @Contract(value = "8", evidence = Evidence.ASSUMED)
    void aSettingEnforcesQueuePoliciesWithoutKeys() {
        TestServer server = SharedServer.STRICT.get();
        Sns strict = Sns.on(server, sns.account);
        String news = strict.topic();
        String closed = strict.rawQueue(news, Map.of());
        String open = strict.rawQueue(news, Map.of("Policy", """
                    {"Statement":{"Effect":"Allow","Principal":{"AWS":"*"},"Action":"sqs:SendMessage","Resource":"*",
                    "Condition":{"StringEquals":{"aws:SourceAccount":"%s"}}}}""".formatted(sns.account)));

        strict.publish(news, "Hello");

        assertThat(strict.bodies(closed)).isEmpty();
        assertThat(strict.bodies(open)).containsExactly("Hello");
    }

    @Test
    void aQueueThatCopiesItsMessagesAlsoCopiesThoseFromATopic() {
        try (CreatedAccount account =
                        CreatedAccount.with("sqs: {queues: [{name: orders, copyTo: audit}, {name: audit}]}");
                SnsClient client = Sns.client(sns.server.url(), account.tools.number, "secret", "us-east-1")) {
            String news = client.createTopic(request -> request.name("news")).topicArn();
            client.subscribe(request -> request.topicArn(news)
                    .protocol("sqs")
                    .endpoint("arn:aws:sqs:us-east-1:" + account.tools.number + ":orders"));

            client.publish(request -> request.topicArn(news).message("Hello"));

            assertThat(account.tools.receive(account.url("orders"))).hasSize(1);
            assertThat(account.tools.receive(account.url("audit"))).hasSize(1);
        }
    }
}
