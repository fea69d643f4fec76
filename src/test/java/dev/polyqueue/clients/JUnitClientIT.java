package dev.polyqueue.clients;

import static dev.polyqueue.junit.Events.deleted;
import static dev.polyqueue.junit.Events.inQueue;
import static dev.polyqueue.junit.Events.inTopic;
import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.delay;
import static dev.polyqueue.junit.FaultSpec.dropRequest;
import static dev.polyqueue.junit.FaultSpec.dropResponse;
import static dev.polyqueue.junit.FaultSpec.duplicate;
import static dev.polyqueue.junit.FaultSpec.error;
import static dev.polyqueue.junit.FaultSpec.reorder;
import static dev.polyqueue.junit.Requests.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.client.MNSClientBuilder;
import com.aliyun.mns.model.Base64TopicMessage;
import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.junit.ApiRequest;
import dev.polyqueue.junit.DeadLetter;
import dev.polyqueue.junit.Events;
import dev.polyqueue.junit.Fault;
import dev.polyqueue.junit.MessageEvent;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.OverLimitException;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** The methods of {@link Polyqueue}. {@link JUnitExtensionIT} tests the annotation. */
class JUnitClientIT {

    private static final Duration MOMENT = Duration.ofMillis(1);

    private final Polyqueue polyqueue =
            Polyqueue.createAccount(URI.create(TestServer.shared().url() + "/"), """
            sqs:
              queues:
                - {name: orders, deadLetterQueue: {name: orders-dead, maxReceiveCount: 2}}
                - {name: orders-dead}
                - {name: steps.fifo, FifoQueue: true, ContentBasedDeduplication: true}
            oci:
              queues:
                - {displayName: bills, compartmentId: shop}
            mns:
              topics:
                - {name: news}
            """);
    private final SqsClient sqs = client(polyqueue);
    private final String orders = polyqueue.queueUrl("orders");

    static SqsClient client(Polyqueue account) {
        return SqsClient.builder()
                .endpointOverride(account.endpoint())
                .region(Region.of(account.region()))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(account.accessKeyId(), account.secretAccessKey())))
                .overrideConfiguration(configuration -> configuration.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .httpClientBuilder(Patience.awsHttpClient())
                .build();
    }

    @AfterEach
    void deleteAccount() {
        polyqueue.deleteAccount();
    }

    private String send(String body) {
        return sqs.sendMessage(send -> send.queueUrl(orders).messageBody(body)).messageId();
    }

    private List<Message> receive() {
        return sqs.receiveMessage(receive -> receive.queueUrl(orders).waitTimeSeconds(20))
                .messages();
    }

    private String receiveAndDelete() {
        Message message = receive().get(0);
        sqs.deleteMessage(delete -> delete.queueUrl(orders).receiptHandle(message.receiptHandle()));
        return message.body();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true"})
    void aFileLoadsInAnyUnicodeEncoding(Charset charset, boolean marked, @TempDir Path directory) throws IOException {
        String text = (marked ? "\uFEFF" : "") + "oci: {compartmentId: c, queues: [{displayName: Größe}]}";
        Path file = Files.writeString(directory.resolve("queues.yaml"), text, charset);

        Polyqueue account = Polyqueue.createAccount(polyqueue.endpoint(), List.of(file), Map.of());
        try {
            assertThat(account.queueId("Größe")).startsWith("ocid1.queue");
        } finally {
            account.deleteAccount();
        }
    }

    @Test
    void aFileInAnotherEncodingIsRefusedByName(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("queues.yaml"), "# Größe", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> Polyqueue.createAccount(polyqueue.endpoint(), List.of(file), Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching(".*queues.yaml.*UTF-8.*");
    }

    @Test
    void aListOfSeveralMegabytesIsRead() {
        List<String> bodies = Stream.of("a", "b", "c", "d", "e")
                .map(letter -> letter + "é".repeat(400_000))
                .toList();
        bodies.forEach(body -> sqs.sendMessage(send -> send.queueUrl(orders).messageBody(body)));

        assertThat(polyqueue.events(Events.sent("orders")))
                .extracting(MessageEvent::body)
                .isEqualTo(bodies);
    }

    @Test
    void aWarningNamesTheSettingThatWouldAcceptAMistake() {
        assertThatThrownBy(() -> client(polyqueue)
                        .createQueue(create ->
                                create.queueName("named").attributesWithStrings(Map.of("QueueName", "named"))))
                .isInstanceOf(SqsException.class);

        assertThat(polyqueue.warnings()).singleElement().asString().contains("POLYQUEUE_AWS_LENIENT=true");
    }

    @Test
    void eventsAreSelectedAndRead() {
        String body = "{\"id\":42,\"to\":{\"emails\":[\"a+b@c.example\"]},\"text\":\"\\\"\u00e9\\\" & \\\\\"}\n";
        MessageAttributeValue red = MessageAttributeValue.builder()
                .dataType("String")
                .stringValue("red")
                .build();
        String id = sqs.sendMessage(
                        send -> send.queueUrl(orders).messageBody(body).messageAttributes(Map.of("color", red)))
                .messageId();
        receiveAndDelete();
        send("other");

        for (Events one : List.of(
                sent("orders").field("id", 42).field("to.emails.0", "a+b@c.example"),
                sent("orders").field("to", Map.of("emails", List.of("a+b@c.example"))),
                sent("orders").body(body).raw(),
                sent("orders").bodyContains("\u00e9\\\" &"),
                sent("orders").attribute("color", "red"),
                sent("orders").messageId(id))) {
            assertThat(polyqueue.expect(one))
                    .extracting(MessageEvent::messageId)
                    .containsExactly(id);
        }
        assertThat(polyqueue.events())
                .extracting(MessageEvent::type)
                .containsExactly("sent", "received", "deleted", "sent");
        MessageEvent event = polyqueue.events(received("orders")).get(0);
        assertThat(event)
                .isEqualTo(new MessageEvent(
                        "received",
                        event.time(),
                        "orders",
                        null,
                        null,
                        null,
                        null,
                        id,
                        null,
                        body,
                        body,
                        Map.of("color", "red"),
                        1,
                        null,
                        null));

        for (String messageGroup : List.of("a", "b")) {
            sqs.sendMessage(send -> send.queueUrl(polyqueue.queueUrl("steps.fifo"))
                    .messageBody("step of " + messageGroup)
                    .messageGroupId(messageGroup));
        }
        assertThat(polyqueue.events(sent("steps.fifo").messageGroup("b")))
                .extracting(MessageEvent::messageGroup)
                .containsExactly("b");
    }

    @Test
    void onlyAnExtendedEventHasTheNewTimeout() {
        send("1");
        String handle = sqs.receiveMessage(receive -> receive.queueUrl(orders))
                .messages()
                .getFirst()
                .receiptHandle();
        for (int seconds : List.of(900, 300, 0)) {
            sqs.changeMessageVisibility(
                    change -> change.queueUrl(orders).receiptHandle(handle).visibilityTimeout(seconds));
        }

        assertThat(polyqueue.events())
                .extracting(MessageEvent::visibilityTimeout)
                .containsExactly(null, null, Duration.ofMinutes(15), Duration.ofMinutes(5), null);
    }

    @Test
    void aCheckForNoneFailsBesideANearMissUnlessThatIsAllowed() {
        send("{\"order_id\": 7}");
        Events misspelled = sent("orders").field("orderId", 7).allowPending();

        assertFails(() -> polyqueue.expectNone(misspelled), "set allowNearMiss");
        polyqueue.expectNone(misspelled.allowNearMiss());
    }

    @Test
    void anExactCheckFailsOnUnfinishedWorkUnlessThatIsAllowed() {
        send("1");
        sqs.receiveMessage(receive -> receive.queueUrl(orders));

        assertFails(() -> polyqueue.expect(sent("orders").exactly(1).settle(MOMENT)), "still unfinished");
        assertFails(() -> polyqueue.expect(request("SendMessage").exactly(1).settle(MOMENT)), "still unfinished");
        polyqueue.expect(sent("orders").exactly(1).settle(MOMENT).allowPending());
        polyqueue.expect(request("SendMessage").exactly(1).settle(MOMENT).allowPending());
    }

    @Test
    void checksFailWithTheServersMessage() {
        send("1");
        send("2");

        polyqueue.expect(sent("orders").exactly(2));
        polyqueue.expectNone(sent("orders-dead").allowPending());
        polyqueue.expectNone(request("DeleteMessage").allowPending());
        assertFails(() -> polyqueue.expect(sent("orders-dead").exactly(0).settle(MOMENT), MOMENT), "no client polled");
        assertFails(() -> polyqueue.expect(sent("orders").exactly(1)), "exactly 1");
        assertFails(() -> polyqueue.expect(sent("orders").atLeast(3), MOMENT), "at least 3");
        assertFails(() -> polyqueue.expect(deleted("orders"), MOMENT), "/console/");
        assertFails(() -> polyqueue.expectNone(sent("orders").settle(MOMENT)), "sent");
        assertFails(() -> polyqueue.expectNone(sent("order").allowPending()), "Did you mean orders?");
        assertFails(() -> polyqueue.expect(request("DeleteMessage"), MOMENT), "SendMessage");
        assertFails(() -> polyqueue.expectNone(request("SendMessage")), "SendMessage");
        assertFails(() -> polyqueue.awaitIdle("orders", MOMENT), "2 visible");
        assertFails(() -> polyqueue.inject(error("DeleteMessage")).awaitHits(1, MOMENT), "DeleteMessage");
    }

    private static void assertFails(Runnable check, String text) {
        assertThatThrownBy(check::run).isInstanceOf(AssertionError.class).hasMessageContaining(text);
    }

    @Test
    void invalidCallsAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.inject(error("SendMesage")))
                .withMessageContaining("Did you mean SendMessage?");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.queueUrl("bills"))
                .withMessageContainingAll("no SQS queue named bills", "orders-dead");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.events(inQueue("orders").exactly(1)))
                .withMessageContaining("Use expect");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.expectNone(request("SendMessage").atLeast(1)))
                .withMessageContaining("Use expect");
        assertThatIllegalStateException()
                .isThrownBy(() -> Polyqueue.createAccount(URI.create("http://user:secret@localhost:1")))
                .withMessageContaining("Cannot reach Polyqueue at http://localhost:1.");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Polyqueue.createAccount(URI.create("http://user:se@cret@localhost:1")))
                .withMessageNotContaining("cret");
        assertThatThrownBy(() -> sent("orders").messageId(null)).hasMessage("messageId");
    }

    @Test
    void faultsHitRequests() {
        Fault refusal = polyqueue.inject(
                error("SendMessage", "OverLimit").queue("orders").times(2));
        assertThatThrownBy(() -> send("1")).isInstanceOf(OverLimitException.class);
        assertThatThrownBy(() -> send("2")).isInstanceOf(OverLimitException.class);
        refusal.awaitHits(2);
        polyqueue.inject(dropRequest("SendMessage"));
        assertThatThrownBy(() -> send("3")).isInstanceOf(SdkClientException.class);
        polyqueue.inject(dropResponse("SendMessage"));
        assertThatThrownBy(() -> send("4")).isInstanceOf(SdkClientException.class);
        Fault always = polyqueue.inject(error("SendMessage").probability(1, 7).expiresIn(Duration.ofHours(1)));
        assertThatThrownBy(() -> send("5")).isInstanceOf(SqsException.class);
        always.remove();
        Fault slow = polyqueue.inject(delay("SendMessage", MOMENT));
        send("6");
        slow.awaitHit();
        polyqueue.inject(error("SendMessage").entries(1));
        sqs.sendMessageBatch(batch -> batch.queueUrl(orders)
                .entries(
                        entry -> entry.id("a").messageBody("7"),
                        entry -> entry.id("b").messageBody("8")));

        assertThat(polyqueue.events()).extracting(MessageEvent::body).containsExactly("4", "6", "8");
        assertThat(polyqueue.expect(request("SendMessage").failed().atLeast(4)))
                .last()
                .extracting(ApiRequest::action, ApiRequest::entries, ApiRequest::failedEntries)
                .containsExactly("SendMessageBatch", 2, 1);
        assertThat(polyqueue.requests()).hasSize(7);
        assertThat(polyqueue.requests(request("SendMessage").dropped())).hasSize(2);
        assertThat(polyqueue.requests(request("SendMessage").succeeded())).hasSize(1);
        assertThat(polyqueue.requests(request("SendMessage").queue("orders").failedWith("OverLimit")))
                .isEqualTo(polyqueue.requests(request("SendMessage").hitBy(refusal)))
                .extracting(ApiRequest::fault)
                .containsExactly(refusal.id(), refusal.id());
    }

    @Test
    void faultsHitMessages() {
        polyqueue.inject(duplicate("orders").after(MOMENT));
        send("twice");
        assertThat(List.of(receiveAndDelete(), receiveAndDelete())).containsOnly("twice");
        polyqueue.awaitIdle("orders");

        polyqueue.inject(reorder("orders"));
        send("first");
        send("second");
        assertThat(List.of(receiveAndDelete(), receiveAndDelete())).containsExactly("second", "first");
    }

    @Test
    void theClockMovesUntilAMessageIsDeadLettered() {
        polyqueue.freeze();
        Instant start = polyqueue.now();
        polyqueue.advance(Duration.ofHours(1));
        assertThat(polyqueue.now()).isEqualTo(start.plus(Duration.ofHours(1)));
        polyqueue.resume();

        String id = send("poison");
        CompletableFuture<Void> consumer = CompletableFuture.runAsync(
                () -> {
                    while (polyqueue.events(sent("orders-dead")).isEmpty()) {
                        sqs.receiveMessage(receive -> receive.queueUrl(orders).waitTimeSeconds(1));
                    }
                },
                task -> new Thread(task).start());
        DeadLetter letter = polyqueue.advanceUntilDeadLettered("orders", MOMENT);
        consumer.join();

        assertThat(letter.deliveries()).isEqualTo(2);
        assertThat(letter.event().messageId()).isEqualTo(id);
    }

    @Test
    void aResetKeepsTheQueues() {
        send("kept");
        assertThat(receive()).extracting(Message::body).containsExactly("kept");

        polyqueue.reset(Duration.ZERO);

        assertThat(polyqueue.events()).isEmpty();
        polyqueue.awaitIdle("orders");
    }

    @Test
    void theOciConfigFileSelectsTheAccountAndEndsWithIt() throws IOException {
        Polyqueue other = Polyqueue.createAccount(
                polyqueue.endpoint(), "oci: {queues: [{displayName: bills, compartmentId: shop}]}");
        Path config = other.ociConfigFile();
        try (QueueClient oci = QueueClient.builder()
                .endpoint(other.endpoint().toString())
                .build(new ConfigFileAuthenticationDetailsProvider(config.toString(), "DEFAULT"))) {
            oci.putMessages(PutMessagesRequest.builder()
                    .queueId(other.queueId("bills"))
                    .putMessagesDetails(PutMessagesDetails.builder()
                            .messages(List.of(PutMessagesDetailsEntry.builder()
                                    .content("lunch")
                                    .build()))
                            .build())
                    .build());
        }

        other.expect(sent("bills").body("lunch"));
        assertThat(polyqueue.events(sent("bills"))).isEmpty();
        other.deleteAccount();
        assertThat(config.getParent()).doesNotExist();
    }

    @Test
    void aConsumerGroupHasAnOcid() {
        Polyqueue other = Polyqueue.createAccount(polyqueue.endpoint(), """
                oci:
                  compartmentId: shop
                  queues:
                    - {displayName: bills, capabilities: [{type: CONSUMER_GROUPS}], consumerGroups: [{displayName: audit}]}
                    - {displayName: plain}
                """);

        assertThat(other.consumerGroupId("bills", "audit")).startsWith("ocid1.queueconsumergroup.");
        assertThat(other.consumerGroupId("bills", "Primary Consumer Group")).isEqualTo(other.queueId("bills"));
        assertThat(other.consumerGroupId("bills", "primary")).isEqualTo(other.queueId("bills"));
        assertThatThrownBy(() -> other.consumerGroupId("bills", "adit"))
                .hasMessage(
                        "Queue bills has no consumer group named adit. Its consumer groups are [Primary Consumer Group, audit]");
        assertThatThrownBy(() -> other.consumerGroupId("plain", "audit")).hasMessageEndingWith("are []");
        other.deleteAccount();
    }

    @Test
    void anEventSaysWhyASubscriptionWasSkipped() {
        try (SnsClient sns =
                Sns.client(polyqueue.endpoint().toString(), polyqueue.accessKeyId(), "secret", polyqueue.region())) {
            String topic = sns.createTopic(create -> create.name("alerts")).topicArn();
            sns.subscribe(
                    subscribe -> subscribe.topicArn(topic).protocol("email").endpoint("a@example.com"));
            sns.publish(publish -> publish.topicArn(topic).message("alert"));
            sns.publish(publish -> publish.phoneNumber("+15550100").message("Code 42"));
        }
        polyqueue.expect(Events.pushedTo("+15550100").body("Code 42"));

        MessageEvent event = polyqueue
                .expect(Events.skipped("alerts").subscription("a@example.com"))
                .get(0);
        assertThat(event.endpoint()).isEqualTo("a@example.com");
        assertThat(event.reason()).contains("pending");
        assertThat(polyqueue.expect(request("Publish").topic("alerts")))
                .extracting(ApiRequest::topic)
                .containsExactly("alerts");
    }

    @Test
    void topicsHaveEventsWithDecodedBodies() {
        MNSClient mns = MNSClientBuilder.create()
                .accountEndpoint(polyqueue.endpoint().toString())
                .region(polyqueue.region())
                .accessKeyId(polyqueue.accessKeyId())
                .accessKeySecret(polyqueue.secretAccessKey())
                .build();
        Base64TopicMessage message = new Base64TopicMessage();
        message.setMessageBody("{\"id\":42}");
        mns.getTopicRef("news").publishMessage(message);
        mns.close();

        assertThat(polyqueue.expect(Events.published("news").field("id", 42)))
                .isEqualTo(polyqueue.events(inTopic("news")))
                .singleElement()
                .extracting(MessageEvent::topic, MessageEvent::decodedBody)
                .containsExactly("news", "{\"id\":42}");
    }

    @Test
    void anEmailCanBeAwaitedAndAMisspelledAddressIsAnError() {
        Polyqueue account = Polyqueue.createAccount(polyqueue.endpoint(), """
                sns:
                  topics:
                    - name: alerts
                      subscriptions:
                        - {Protocol: email, Endpoint: ann@example.com}
                        - {Protocol: email-json, Endpoint: bob@example.com}
                """);
        try (SnsClient sns =
                Sns.client(account.endpoint().toString(), account.accessKeyId(), "secret", account.region())) {
            String topic = sns.listTopics().topics().get(0).topicArn();
            sns.publish(publish -> publish.topicArn(topic)
                    .messageStructure("json")
                    .message("{\"default\":\"Alert\",\"email\":\"Dear Ann\"}"));

            account.expect(Events.pushedTo("ann@example.com").body("Dear Ann"));
            account.expect(Events.pushedTo("bob@example.com").body("Alert"));
            assertThatThrownBy(() -> account.expectNone(Events.pushedTo("anne@example.com")))
                    .hasMessageContaining("There is no subscription named anne@example.com");
        } finally {
            account.deleteAccount();
        }
    }
}
