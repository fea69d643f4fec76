package dev.polyqueue.clients;

import static dev.polyqueue.junit.Events.deleted;
import static dev.polyqueue.junit.Events.dropped;
import static dev.polyqueue.junit.Events.invokeFailed;
import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.TriggerSpec.handler;
import static dev.polyqueue.junit.TriggerSpec.streamHandler;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.events.SQSBatchResponse;
import com.amazonaws.services.lambda.runtime.events.SQSBatchResponse.BatchItemFailure;
import com.amazonaws.services.lambda.runtime.events.SQSEvent;
import com.amazonaws.services.lambda.runtime.serialization.events.LambdaEventSerializers;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.Trigger;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ClassPathResource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/** {@link Polyqueue#trigger}. {@link JUnitExtensionIT} tests when a trigger ends. */
class JUnitTriggerIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String FUNCTIONS = """
            Transform: AWS::Serverless-2016-10-31
            Globals: {Function: {Timeout: 600}}
            Resources:
              Jobs: {Type: AWS::SQS::Queue}
              Orders: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 600}}
              Slow:
                Type: AWS::Serverless::Function
                Properties:
                  Timeout: 1
                  Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn}}}
              Forwarding:
                Type: AWS::Serverless::Function
                Properties:
                  Environment: {Variables: {QUEUE_URL: !Ref Jobs, TOKEN: '{{resolve:secretsmanager:x}}'}}
                  Events: {Order: {Type: SQS, Properties: {Queue: !GetAtt Orders.Arn}}}
            """;

    private final Polyqueue polyqueue =
            Polyqueue.createAccount(URI.create(TestServer.shared().url()), "sqs: {queues: [{name: orders}]}");
    private final SqsClient sqs = JUnitClientIT.client(polyqueue);
    private final String orders = polyqueue.queueUrl("orders");

    @AfterEach
    void deleteAccount() {
        polyqueue.deleteAccount();
    }

    private String send(String body) {
        return sqs.sendMessage(send -> send.queueUrl(orders).messageBody(body)).messageId();
    }

    /** The guide to testing quotes this. */
    @Test
    void anOrderIsBilled() {
        List<String> billed = new CopyOnWriteArrayList<>();
        polyqueue.trigger("orders", handler((event, context) -> {
            event.getRecords().forEach(message -> billed.add(message.getBody()));
            return "done";
        }));

        sqs.sendMessage(send -> send.queueUrl(polyqueue.queueUrl("orders")).messageBody("42"));

        polyqueue.expect(deleted("orders"), Duration.ofMinutes(1));
        assertThat(billed).containsExactly("42");
    }

    @Test
    void aTemplatesFunctionHasAnEnvironmentAndGetsSnsEvents() throws Exception {
        Polyqueue account = Polyqueue.createAccount(
                polyqueue.endpoint(),
                new ClassPathResource("clients/template.yaml").getContentAsString(UTF_8),
                Map.of("Stage", "test"));
        try (SnsClient sns = Sns.client(TestServer.shared().url(), account.account(), "any", account.region())) {
            Map<String, String> environment = account.environment("Billing");
            assertThat(environment.get("QUEUE_URL")).isEqualTo(account.queueUrl("Orders"));
            assertThat(account.queueUrl("Jobs")).endsWith("/Jobs");
            assertThatThrownBy(() -> environment.getOrDefault("TABLE", "")).hasMessageContaining(":20:");
            assertThat(new HashMap<>(environment)).containsOnlyKeys("QUEUE_URL");
            assertThatThrownBy(environment::clear).isInstanceOf(UnsupportedOperationException.class);

            CompletableFuture<byte[]> event = new CompletableFuture<>();
            account.trigger("Billing", streamHandler((input, output, context) -> event.complete(input.readAllBytes())));
            sns.publish(publish -> publish.topicArn(account.topicArn("News")).message("extra"));

            assertThat(event.get(1, MINUTES)).asString(UTF_8).contains("aws:sns", "extra");
        } finally {
            account.deleteAccount();
        }
    }

    /** The guide to templates quotes this. */
    static class Forwarding implements RequestHandler<SQSEvent, String> {

        private final String queueUrl;

        public Forwarding() { // Lambda calls this one
            this(System.getenv());
        }

        Forwarding(Map<String, String> environment) {
            queueUrl = environment.getOrDefault("QUEUE_URL", "");
        }

        @Override
        public String handleRequest(SQSEvent event, Context context) {
            return queueUrl;
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void oneNoteNamesTheVariablesWithoutAValue(CapturedOutput output) {
        Polyqueue account = Polyqueue.createAccount(polyqueue.endpoint(), FUNCTIONS);
        try {
            assertThat(account.environment("Slow")).isEmpty();
            assertThat(Map.copyOf(account.environment("Forwarding"))).containsOnlyKeys("QUEUE_URL");
            account.trigger("Forwarding", handler(new Forwarding(account.environment("Forwarding"))));

            assertThat(output.getErr().lines().filter(line -> line.contains("does not get")))
                    .singleElement()
                    .asString()
                    .contains("Forwarding", "TOKEN", "key secretsmanager:x");
        } finally {
            account.deleteAccount();
        }
    }

    @Test
    void onlyAHandlerThatOutlastsItsTimeoutCausesAWarning() {
        Polyqueue account = Polyqueue.createAccount(polyqueue.endpoint(), FUNCTIONS);
        try (SqsClient client = JUnitClientIT.client(account)) {
            List<Integer> remaining = new CopyOnWriteArrayList<>();
            account.trigger("Forwarding", handler((event, context) -> {
                remaining.add(context.getRemainingTimeInMillis());
                return "done";
            }));
            client.sendMessage(send -> send.queueUrl(account.queueUrl("Orders")).messageBody("a"));
            account.expect(deleted("Orders"), PATIENCE);
            assertThat(remaining.get(0)).isBetween(500_000, 600_000);
            assertThat(account.warnings()).isEmpty();

            account.trigger("Slow", handler((event, context) -> {
                await().atMost(PATIENCE).until(() -> !account.warnings().isEmpty());
                return "done";
            }));
            client.sendMessage(send -> send.queueUrl(account.queueUrl("Jobs")).messageBody("a"));

            account.expect(deleted("Jobs"), PATIENCE);
            assertThat(account.warnings()).singleElement().asString().contains("Slow", "Timeout of 1 s");
            account.reset();
            assertThat(account.warnings()).isEmpty();
        } finally {
            account.deleteAccount();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void aTimeoutWarningNeverGoesToTheNextTest(CapturedOutput output) {
        Polyqueue account = Polyqueue.createAccount(polyqueue.endpoint(), FUNCTIONS.replace("Slow:", "Straggler:"));
        CompletableFuture<List<String>> ofNextTest = new CompletableFuture<>();
        try (SqsClient client = JUnitClientIT.client(account)) {
            account.trigger("Straggler", handler((event, context) -> {
                account.reset(Duration.ZERO); // in the handler, so that it begins before the timeout
                await().atMost(PATIENCE)
                        .until(() -> !account.warnings().isEmpty()
                                || output.getErr().contains("earlier test: The function Straggler ran longer"));
                return ofNextTest.complete(account.warnings());
            }));
            client.sendMessage(send -> send.queueUrl(account.queueUrl("Jobs")).messageBody("a"));

            assertThat(ofNextTest).succeedsWithin(PATIENCE).isEqualTo(List.of());
        } finally {
            account.deleteAccount();
        }
    }

    @Test
    void aHandlerRunsAsTheFunctionThatIsNamedLikeItsQueue() {
        Polyqueue account = Polyqueue.createAccount(
                polyqueue.endpoint(), FUNCTIONS.replace("Environment:", "FunctionName: Orders\n      Environment:"));
        CompletableFuture<String> function = new CompletableFuture<>();
        try (SqsClient client = JUnitClientIT.client(account)) {
            account.trigger("Orders", handler((event, context) -> function.complete(context.getFunctionName())));
            client.sendMessage(send -> send.queueUrl(account.queueUrl("Orders")).messageBody("a"));

            assertThat(function).succeedsWithin(PATIENCE).isEqualTo("Orders");
        } finally {
            account.deleteAccount();
        }
    }

    @Test
    void theHandlerGetsBatchesAndAContext() {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        List<Context> contexts = new CopyOnWriteArrayList<>();
        Stream.of("a", "b", "c").forEach(this::send);

        polyqueue.trigger(
                "orders",
                handler((event, context) -> sizes.add(event.getRecords().size()) && contexts.add(context))
                        .batchSize(2));

        polyqueue.awaitIdle("orders", PATIENCE);
        assertThat(sizes).containsExactlyInAnyOrder(1, 2);
        assertThat(contexts).extracting(Context::getAwsRequestId).doesNotHaveDuplicates();
        Context context = contexts.get(0);
        assertThat(context.getInvokedFunctionArn())
                .endsWith(polyqueue.account() + ":function:" + context.getFunctionName());
        assertThat(context.getRemainingTimeInMillis()).isPositive();
        assertThat(context.getLogger()).isNotNull();
    }

    @Test
    void theEventIsWhatLambdasRuntimeReadsFromTheStream() throws Exception {
        Map<String, MessageAttributeValue> attributes = Map.of(
                "color",
                MessageAttributeValue.builder()
                        .dataType("String")
                        .stringValue("red")
                        .build(),
                "photo",
                MessageAttributeValue.builder()
                        .dataType("Binary.png")
                        .binaryValue(SdkBytes.fromByteArray(new byte[] {0, -1}))
                        .build());
        sqs.sendMessage(
                send -> send.queueUrl(orders).messageBody("\u00fc\ud83d\ude00").messageAttributes(attributes));
        CompletableFuture<String> json = new CompletableFuture<>();
        CompletableFuture<SQSEvent> ours = new CompletableFuture<>();
        Trigger first = polyqueue.trigger("orders", streamHandler((input, output, context) -> {
            json.complete(new String(input.readAllBytes(), UTF_8));
            output.write("{\"errorMessage\": \"keeps the message\"}".getBytes(UTF_8));
        }));
        polyqueue.expect(invokeFailed("orders"), PATIENCE);
        first.close();
        polyqueue.trigger("orders", handler((event, context) -> ours.complete(event)));

        polyqueue.advance(Duration.ofSeconds(30));

        assertThat(ours.get(1, MINUTES))
                .usingRecursiveComparison()
                .withEqualsForType(ByteBuffer::equals, ByteBuffer.class)
                .ignoringFields("records.receiptHandle", "records.attributes.ApproximateReceiveCount")
                .isEqualTo(LambdaEventSerializers.serializerFor(SQSEvent.class, SQSEvent.class.getClassLoader())
                        .fromJson(json.get()));
        assertThat(ours.get().getRecords().get(0).getReceiptHandle()).isNotEmpty();
    }

    @Test
    void theWindowFiltersAndPartialFailuresApply() {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        polyqueue.freeze();
        String failing = send("{\"kind\": \"order\"}");
        String succeeding = send("{\"kind\": \"refund\"}");
        String filtered = send("{\"kind\": \"other\"}");
        polyqueue.trigger(
                "orders",
                handler((event, context) -> {
                            sizes.add(event.getRecords().size());
                            return new SQSBatchResponse(List.of(new BatchItemFailure(failing)));
                        })
                        .batchingWindow(Duration.ofSeconds(20))
                        .reportBatchItemFailures()
                        .filter("{\"body\": {\"kind\": [\"order\"]}}")
                        .filter("{\"body\": {\"kind\": [\"refund\"]}}"));
        polyqueue.expect(dropped("orders").messageId(filtered), PATIENCE);
        polyqueue.expect(received("orders").atLeast(3), PATIENCE);
        assertThat(sizes).isEmpty();

        polyqueue.advance(Duration.ofSeconds(20));

        polyqueue.expect(deleted("orders").messageId(succeeding), PATIENCE);
        polyqueue.expect(invokeFailed("orders").messageId(failing), PATIENCE);
        assertThat(sizes).containsExactly(2);
    }

    @Test
    void invocationsTakeTurnsByDefault() {
        CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
        List<Context> started = new CopyOnWriteArrayList<>();
        Stream.of("a", "b", "c").forEach(this::send);

        polyqueue.trigger(
                "orders",
                handler((event, context) -> started.add(context) && mayEnd.join())
                        .batchSize(1));

        await().atMost(PATIENCE).during(Duration.ofMillis(300)).until(() -> started.size() == 1);
        mayEnd.complete(true);
        polyqueue.awaitIdle("orders", PATIENCE);
    }

    @Test
    void concurrencyCanBeRaised() {
        Phaser allRunning = new Phaser(6);
        Stream.of("a", "b", "c", "d", "e", "f").forEach(this::send);

        polyqueue.trigger(
                "orders",
                streamHandler((input, output, context) -> allRunning.arriveAndAwaitAdvance())
                        .batchSize(1)
                        .concurrency(6));

        polyqueue.awaitIdle("orders", PATIENCE);
    }

    @Test
    void aFailedCheckQuotesTheException() {
        polyqueue.trigger("orders", handler((event, context) -> {
            throw new AssertionError("telltale");
        }));
        send("a");
        polyqueue.expect(invokeFailed("orders"), PATIENCE);

        assertThatThrownBy(() -> polyqueue.expect(deleted("orders"), Duration.ZERO))
                .hasMessageContainingAll("java.lang.AssertionError", "telltale");
    }

    @Test
    @Slow
    void aClosedTriggerFinishesItsInvocationAndGetsNoOther() throws Exception {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
        Trigger trigger =
                polyqueue.trigger("orders", handler((event, context) -> started.complete(true) && mayEnd.join()));
        send("a");
        started.get(1, MINUTES);

        trigger.close();
        mayEnd.complete(true);
        send("b");

        polyqueue.expect(deleted("orders").body("a"), PATIENCE);
        polyqueue.expectNone(received("orders").body("b").allowPending());
    }

    @Test
    void mistakesFailAtOnce() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.trigger(
                        "orders", handler((event, context) -> "").batchSize(11)))
                .withMessageContaining("Maximum batch window in seconds must be greater than 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> handler((event, context) -> "").batchingWindow(Duration.ofMillis(500)));
    }
}
