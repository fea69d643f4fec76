package dev.polyqueue.api.aws.lambda.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.amazonaws.services.lambda.runtime.events.SNSEvent;
import com.amazonaws.services.lambda.runtime.serialization.events.LambdaEventSerializers;
import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Dispatcher;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.FunctionEndpoint.Invocation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Functions that subscribe to topics. The clock stands still unless a test advances it. */
@Contract(value = "5", evidence = Evidence.ASSUMED)
class TopicSubscriptionIT {

    private static final Answer ERROR = Answer.error("ValueError", "no such order");
    private static final int SIX_HOURS = 6 * 3_600;

    private final Sns sns = Sns.newAccount();
    private final TestAccount tools = TestAccount.on(sns.server, sns.account);
    private final String topic = sns.topic();
    private final String deadLetters = sns.queue();
    private final String function = "arn:aws:lambda:" + Sns.REGION + ":" + sns.account + ":function:bill";
    private final FunctionEndpoint endpoint = FunctionEndpoint.notStarted();
    private final CountDownLatch proceed = new CountDownLatch(1);

    @BeforeEach
    void freezeClock() {
        assertThat(tools.post("clock/freeze", "").status()).isEqualTo(200);
    }

    @AfterEach
    void close() {
        sns.client.deleteTopic(request -> request.topicArn(topic));
        endpoint.close();
    }

    @Test
    @Contract(value = "5", evidence = Evidence.DOCUMENTED)
    void theEventHasOneRecordThatTheLambdaLibraryCanRead() {
        String subscription = startAndSubscribe();

        String id = sns.client
                .publish(request -> request.topicArn(topic)
                        .subject("Order")
                        .message("grüße \"😀\"\n")
                        .messageAttributes(Map.of(
                                "color", Sns.attribute("String", "red"),
                                "total", Sns.attribute("Number", "4.5"),
                                "sizes", Sns.attribute("String.Array", "[\"S\",1]"),
                                "logo",
                                        MessageAttributeValue.builder()
                                                .dataType("Binary")
                                                .binaryValue(SdkBytes.fromString("png", UTF_8))
                                                .build())))
                .messageId();

        assertThat(read(endpoint.awaitInvocations(1).get(0)).getRecords())
                .singleElement()
                .satisfies(record -> {
                    assertThat(record.getEventSource()).isEqualTo("aws:sns");
                    assertThat(record.getEventVersion()).isEqualTo("1.0");
                    assertThat(record.getEventSubscriptionArn()).isEqualTo(subscription);
                    SNSEvent.SNS message = record.getSNS();
                    assertThat(message.getType()).isEqualTo("Notification");
                    assertThat(message.getMessageId()).isEqualTo(id);
                    assertThat(message.getTopicArn()).isEqualTo(topic);
                    assertThat(message.getSubject()).isEqualTo("Order");
                    assertThat(message.getMessage()).isEqualTo("grüße \"😀\"\n");
                    assertThat(message.getTimestamp().getMillis()).isEqualTo(now());
                    assertThat(message.getSigningCertUrl()).endsWith(".pem");
                    assertThat(message.getUnsubscribeUrl()).endsWith("SubscriptionArn=" + subscription);
                    assertThat(message.getMessageAttributes().entrySet())
                            .map(each -> each.getKey() + " " + each.getValue().getType() + " "
                                    + each.getValue().getValue())
                            .containsExactlyInAnyOrder(
                                    "color String red",
                                    "total String 4.5",
                                    "sizes String [\"S\",1]",
                                    "logo Binary cG5n");
                });
    }

    @Test
    @Contract(value = "5", evidence = Evidence.ASSUMED)
    void theRecordHasTheEnvelopeWithItsSignatureAndANullSubjectAndEmptyAttributes() {
        String subscription = startAndSubscribe();
        String queue = sns.queue();
        String ofQueue = sns.subscribe(topic, "sqs", queue, Map.of());

        sns.publish(topic, "x");

        ObjectNode expected =
                json(sns.bodies(queue).get(0).replace(ofQueue, subscription)).asObject();
        expected.set("SigningCertUrl", expected.remove("SigningCertURL"));
        expected.set("UnsubscribeUrl", expected.remove("UnsubscribeURL"));
        expected.putNull("Subject").putObject("MessageAttributes");
        Invocation invocation = endpoint.awaitInvocations(1).get(0);
        assertThat(invocation.records().get(0).path("Sns")).isEqualTo(expected);
        assertThat(invocation.header("x-amz-invocation-type")).isEqualTo("RequestResponse");
        SNSEvent.SNS read = read(invocation).getRecords().get(0).getSNS();
        assertThat(read.getSubject()).isNull();
        assertThat(read.getMessageAttributes()).isEmpty();
    }

    @Test
    @Contract(value = "5", evidence = Evidence.ASSUMED)
    void aFilterPolicySeesNumbersAndTheFunctionGetsTheTextForItsProtocol() {
        String subscription = startAndSubscribe();
        sns.client.setSubscriptionAttributes(request -> request.subscriptionArn(subscription)
                .attributeName("FilterPolicy")
                .attributeValue("{\"total\":[{\"numeric\":[\">\",5]}]}"));

        for (String total : List.of("4", "6")) {
            sns.client.publish(request -> request.topicArn(topic)
                    .messageStructure("json")
                    .message("{\"default\":\"other\",\"lambda\":\"total " + total + "\"}")
                    .messageAttributes(Map.of("total", Sns.attribute("Number", total))));
        }

        advance(1);
        assertThat(endpoint.bodies()).containsExactly("total 6");
    }

    @Test
    @Contract(
            value = {"5", "8.8"},
            evidence = Evidence.ASSUMED)
    void aFailingFunctionIsInvokedAfter0And60And180SecondsAndCausesNoDeadLetter() {
        startAndSubscribe();
        long start = now();
        List<Long> times = new CopyOnWriteArrayList<>();
        endpoint.handling(invocation -> {
            times.add(now() - start);
            return ERROR;
        });

        sns.publish(topic, "x");
        advance(SIX_HOURS + 1);

        assertThat(times).containsExactly(0L, 60_000L, 180_000L);
        assertThat(endpoint.invocations())
                .extracting(Invocation::event)
                .containsOnly(endpoint.invocations().get(0).event());
        assertThat(sns.bodies(deadLetters)).isEmpty();
        assertThat(tools.get("events").body().toString()).contains("ValueError: no such order");
    }

    @Test
    void attemptsThatDoNotReachTheFunctionDoNotCountTowardTheLimitOfThree() {
        subscribe(endpoint.url());
        sns.publish(topic, "x");
        advance(10); // refused after 0, 1, 3 and 7 seconds
        endpoint.answering(ERROR).start();

        assertThat(invocationsAfter(4)).isZero();
        assertThat(invocationsAfter(1)).isEqualTo(1);
        assertThat(invocationsAfter(59)).isEqualTo(1);
        assertThat(invocationsAfter(1)).isEqualTo(2);
        assertThat(invocationsAfter(119)).isEqualTo(2);
        assertThat(invocationsAfter(1)).isEqualTo(3);
        assertThat(invocationsAfter(SIX_HOURS)).isEqualTo(3);
        assertThat(sns.bodies(deadLetters)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 500, 502, 503, 504})
    @Contract(
            value = {"5", "8.8"},
            evidence = Evidence.ASSUMED)
    void aMessageSurvivesTenMinutesOfErrorStatusesFromItsEndpoint(int status) {
        startAndSubscribe();
        endpoint.answering(Answer.of(status, ""));
        sns.publish(topic, "x");
        advance(600);

        endpoint.answering(Answer.ok("null")).forgetInvocations();

        assertThat(invocationsAfter(3_600)).isEqualTo(1);
        assertThat(sns.bodies(deadLetters)).isEmpty();
    }

    static Stream<Answer> ownFailures() {
        return Stream.of(
                Answer.of(500, "{\"errorType\":\"Error\",\"errorMessage\":\"boom\"}"),
                Answer.ok("Task timed out after 3.00 seconds"),
                Answer.of(200, "", "Server: Werkzeug/3.1"));
    }

    @ParameterizedTest
    @MethodSource("ownFailures")
    void anErrorOrTimeoutThatTheEndpointReportsCountsTowardTheLimitOfThree(Answer answer) {
        startAndSubscribe();
        endpoint.answering(answer);

        sns.publish(topic, "x");

        assertThat(invocationsAfter(3_600)).isEqualTo(3);
    }

    @Test
    void exceedingTheFunctionsTimeoutCountsTowardTheLimitOfThree() {
        endpoint.answering(Answer.silent()).start();
        declare(endpoint.url(), Duration.ofMillis(100));
        sns.subscribe(topic, "lambda", function, Map.of());

        sns.publish(topic, "x");

        advance(3_600);
        assertThat(tools.get("events?type=pushAbandoned").at("/events")).hasSize(1);
    }

    @Test
    void messagesSurviveTenMinutesOfClosedConnectionsFromAnEndpointThatWasUp() {
        startAndSubscribe();
        sns.publish(topic, "before");
        assertThat(invocationsAfter(1)).isOne();
        endpoint.answering(Answer.closed());
        List<String> messages = publish(2);
        advance(600);

        endpoint.answering(Answer.ok("null")).forgetInvocations();

        advance(3_600);
        assertThat(endpoint.bodies()).containsExactlyInAnyOrderElementsOf(messages);
    }

    @Test
    @Contract(value = "5", evidence = Evidence.ASSUMED)
    void anHtmlPageIsRetriedLikeAnErrorStatus() {
        startAndSubscribe();
        endpoint.answering(Answer.ok("<html></html>"));

        sns.publish(topic, "x");

        assertThat(invocationsAfter(10)).isEqualTo(4);
        assertThat(tools.get("events?type=pushFailed").body().toString()).contains("an HTML page");
    }

    @Test
    void aFunctionThatStartsAMinuteLateGetsEveryMessageOnce() {
        subscribe(endpoint.url());
        List<String> messages = publish(20);
        advance(60);

        endpoint.start();

        advance(3_600);
        assertThat(endpoint.bodies()).containsExactlyInAnyOrderElementsOf(messages);
        assertThat(sns.bodies(deadLetters)).isEmpty();
    }

    @Test
    void aThrottledFunctionIsTriedAtMostFiveMinutesApartForSixHoursAndThenTheMessageIsDeadLettered() {
        startAndSubscribe();
        long start = now();
        List<Long> seconds = new CopyOnWriteArrayList<>();
        endpoint.handling(invocation -> {
            seconds.add((now() - start) / 1_000);
            return Answer.of(429, "");
        });

        sns.publish(topic, "x");

        advance(SIX_HOURS - 300);
        assertThat(sns.bodies(deadLetters)).isEmpty();
        advance(300);
        assertThat(sns.bodies(deadLetters)).hasSize(1);
        assertThat(seconds)
                .startsWith(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 255L, 511L, 811L, 1_111L)
                .endsWith(21_511L);
    }

    @Test
    @Contract(
            value = {"5", "8.8"},
            evidence = Evidence.ASSUMED)
    void theEnvelopeForAnUnknownFunctionIsDeadLetteredAfterSixHours() {
        startAndSubscribe();
        endpoint.answering(Answer.of(404, ""));

        sns.publish(topic, "x");

        advance(SIX_HOURS - 300);
        assertThat(sns.bodies(deadLetters)).isEmpty();
        advance(300);
        JsonNode envelope = json(sns.bodies(deadLetters).get(0));
        assertThat(envelope.path("Message").asString()).isEqualTo("x");
        assertThat(envelope.has("UnsubscribeURL")).isTrue();
    }

    @Test
    void aHandlerThatTakes45SecondsIsInvokedOnceAndThePublisherDoesNotWaitForIt() {
        startAndSubscribe();
        blockHandler();

        sns.publish(topic, "x");
        endpoint.awaitInvocations(1);
        sns.advanceClock(Duration.ofSeconds(45));
        sns.publish(topic, "y");
        endpoint.awaitInvocations(2);
        proceed.countDown();

        advance(3_600);
        assertThat(endpoint.bodies()).containsExactly("x", "y");
    }

    @Test
    @Contract(
            value = {"2.3", "5"},
            evidence = Evidence.ASSUMED)
    void aRuntimeEmulatorUrlGetsOneMessageAtATime() {
        endpoint.start();
        subscribe(endpoint.url("function"));
        blockHandler();
        List<String> messages = publish(20);

        proceed.countDown();

        endpoint.awaitInvocations(messages.size());
        assertThat(endpoint.bodies()).containsExactlyInAnyOrderElementsOf(messages);
        assertThat(endpoint.maxConcurrency()).isOne();
    }

    @Test
    @Contract(
            value = {"5", "7"},
            evidence = Evidence.ASSUMED)
    void aResetDiscardsWaitingInvocationsAndLateOutcomes() {
        endpoint.start();
        subscribe(endpoint.url("function"));
        endpoint.handling(invocation -> {
            proceed.await();
            return Answer.of(404, "");
        });
        publish(3);
        endpoint.awaitInvocations(1);

        assertThat(tools.post("reset?wait=0s", "").status()).isEqualTo(200);
        proceed.countDown();

        await().until(() -> sns.server.bean(Dispatcher.class).inProgress(sns.account) == 0);
        assertThat(invocationsAfter(3_600)).isOne();
        assertThat(sns.bodies(deadLetters)).isEmpty();
    }

    @Test
    void theFunctionIsFoundByItsNameInTheAccountAndRegionOfTheTopic() {
        endpoint.start();
        declare(endpoint.url());
        sns.subscribe(topic, "lambda", "arn:aws:lambda:us-west-2:111122223333:function:bill:live", Map.of());

        sns.publish(topic, "x");

        assertThat(endpoint.awaitInvocations(1).get(0).bodies()).containsExactly("x");
    }

    @Test
    void aFunctionThatGetsItsEndpointFiveMinutesLateGetsTheMessage() {
        sns.subscribe(topic, "lambda", function, Sns.redrivingTo(deadLetters, false));
        sns.publish(topic, "x");
        advance(300);
        assertThat(tools.get("events?type=skipped&atLeast=1&wait=60s").status()).isEqualTo(200);

        endpoint.start();
        declare(endpoint.url());

        advance(3_600);
        assertThat(endpoint.awaitInvocations(1)).hasSize(1);
        assertThat(sns.bodies(deadLetters)).isEmpty();
    }

    @Test
    void aMessageForAFunctionThatNeverGetsAnEndpointIsDeadLetteredAfterSixHours() {
        sns.subscribe(topic, "lambda", function, Sns.redrivingTo(deadLetters, false));
        sns.publish(topic, "x");
        assertThat(tools.get("events?type=skipped&atLeast=1&wait=60s").status()).isEqualTo(200);

        advance(SIX_HOURS + 1);

        await().until(() -> sns.bodies(deadLetters).size() == 1);
        assertThat(tools.get("events?type=pushAbandoned&atLeast=1&wait=60s")
                        .at("/events/0/attempt")
                        .asInt())
                .as("the clock does not stop at each retry")
                .isEqualTo(2);
    }

    @Test
    void checksDoNotWaitForAFunctionWithoutAnEndpoint() {
        sns.subscribe(topic, "lambda", function, Sns.redrivingTo(deadLetters, false));

        sns.publish(topic, "x");

        assertThat(tools.get("events?type=skipped&atLeast=1&wait=60s").body().toString())
                .contains("The function bill has no endpoint");
        advance(300);
        assertThat(sns.bodies(deadLetters)).isEmpty();
        assertThat(tools.get("events?type=skipped&exactly=1").status()).isEqualTo(200);
        assertThat(tools.get("events?type=pushFailed&exactly=0").toString())
                .contains("status=409", "The function bill has no handler", "set allowPending");
        assertThat(tools.get("events?type=pushFailed,pushed&exactly=0&allowPending=true")
                        .status())
                .isEqualTo(200);
        assertThat(tools.get("events?type=pushed&atLeast=1").at("/detail").stringValue())
                .containsOnlyOnce("was skipped by topic")
                .contains("(The function bill has no endpoint")
                .doesNotContain(" like it)", "not been pushed yet");
    }

    @Test
    void theLargestMessageArrivesUnlessItsControlCharactersMakeTheEventTooLarge() {
        int size = 1 << 20;
        sns.set(topic, "MaximumMessageSize", Integer.toString(size));
        startAndSubscribe();

        sns.publish(topic, "\u0001".repeat(size / 4));
        sns.publish(topic, "x".repeat(size));

        advance(3_600);
        assertThat(endpoint.bodies()).extracting(String::length).containsExactly(size);
        assertThat(tools.get("warnings").body().toString()).contains("exceed the event size limit");
    }

    private String startAndSubscribe() {
        endpoint.start();
        return subscribe(endpoint.url());
    }

    private String subscribe(String url) {
        declare(url);
        return sns.subscribe(topic, "lambda", function, Sns.redrivingTo(deadLetters, false));
    }

    private void declare(String url) {
        declare(url, null);
    }

    private void declare(String url, @Nullable Duration timeout) {
        sns.server
                .bean(FunctionService.class)
                .createFunction(
                        new FunctionKey(sns.account, Sns.REGION, "bill"),
                        new FunctionDefinition(url, null, timeout, false));
    }

    private void blockHandler() {
        endpoint.handling(invocation -> {
            proceed.await();
            return Answer.ok("null");
        });
    }

    private List<String> publish(int count) {
        List<String> messages = IntStream.range(0, count).mapToObj(i -> "m" + i).toList();
        messages.forEach(message -> sns.publish(topic, message));
        return messages;
    }

    /** Waits for the invocations that are running or become due. */
    private void advance(int seconds) {
        assertThat(tools.post("clock/advance", "{\"by\":\"" + seconds + "s\"}").status())
                .isEqualTo(200);
    }

    private int invocationsAfter(int seconds) {
        advance(seconds);
        return endpoint.invocations().size();
    }

    private long now() {
        return sns.server.bean(ClockRegistry.class).now(sns.account);
    }

    private static SNSEvent read(Invocation invocation) {
        return LambdaEventSerializers.serializerFor(SNSEvent.class, SNSEvent.class.getClassLoader())
                .fromJson(invocation.event());
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }
}
