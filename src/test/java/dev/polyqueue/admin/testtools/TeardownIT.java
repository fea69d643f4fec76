package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.common.ServiceHandlingRequiredException;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;

/** The end of a test: its consumers' long polls, and the request that finishes it. */
class TeardownIT {

    private static final String QUEUES = """
            sqs: {queues: [{name: orders, VisibilityTimeout: 600}, {name: invoices}]}
            oci: {compartmentId: shop, queues: [{displayName: jobs}]}
            mns: {queues: [{name: mails}]}
            """;

    private static final int LONG_POLL_SECONDS = 20;

    private final CreatedAccount account = CreatedAccount.with(QUEUES);
    private final TestAccount tools = account.tools;
    private final String orders = account.url("orders");
    private final String invoices = account.url("invoices");
    private final ReceiverRegistry receivers = TestServer.shared().bean(ReceiverRegistry.class);

    @AfterEach
    void deleteAccount() {
        tools.request("DELETE", "accounts/" + tools.number, "");
        account.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SQS", "OCI", "MNS"})
    void aConsumersPollsEndEarlyWithoutSpinningAndLeaveNoTrace(String api) {
        IntPredicate findsNothing = switch (api) {
            case "SQS" -> seconds -> poll(tools, orders, seconds).isEmpty();
            case "OCI" -> this::findsNoJob;
            default -> this::findsNoMail;
        };
        CompletableFuture<Duration> first = Background.call(() -> timeOfEmptyPoll(findsNothing, LONG_POLL_SECONDS));
        tools.awaitWaitingReceive(TestServer.shared());

        beginTeardown();

        assertThat(first.join()).isLessThan(Duration.ofSeconds(LONG_POLL_SECONDS));
        assertThat(IntStream.range(0, 2).mapToObj(_ -> timeOfEmptyPoll(findsNothing, LONG_POLL_SECONDS)))
                .allSatisfy(time -> assertThat(time).isBetween(Duration.ofMillis(190), Duration.ofMillis(4_900)));
        assertThat(tools.requests("")).isEmpty();
        assertThat(tools.get("events").at("/events")).isEmpty();
        assertThat(tools.get("clock").at("/offset").stringValue()).isEqualTo("PT0S");
    }

    @ParameterizedTest
    @CsvSource({"DELETE, teardown", "POST, reset", "POST, finish"})
    void theNextTestsPollsWaitInFull(String method, String path) {
        endAConsumersPoll();

        assertThat(tools.request(method, path, "").status()).isBetween(200, 204);

        assertWaitsInFull(tools, orders); // which makes it a long-polled queue again
        assertThat(tools.requests("action=ReceiveMessage")).hasSize(1);
        assertWaitsInFull(tools, orders);
    }

    @Test
    void otherAccountsPollsWaitInFull() {
        TestAccount other = TestAccount.shared();
        String queue = other.createQueue("orders");
        CompletableFuture<List<Message>> poll = other.beginReceive(queue);
        other.awaitWaitingReceive(TestServer.shared());

        endAConsumersPoll();

        other.send(queue, "42");
        assertThat(poll.join()).hasSize(1);
    }

    @Test
    void aTeardownGetsADelayedMessageEvenFromAConsumersQueue() {
        endAConsumersPoll();

        tools.sqs.sendMessage(send -> send.queueUrl(orders).messageBody("42").delaySeconds(1));

        assertThat(poll(tools, orders, LONG_POLL_SECONDS)).hasSize(1);
    }

    @Test
    void aTeardownGetsAMessageThatReturnsSoon() {
        endAConsumersPoll();
        tools.send(orders, "42");

        tools.sqs.receiveMessage(receive -> receive.queueUrl(orders).visibilityTimeout(1));

        assertThat(poll(tools, orders, LONG_POLL_SECONDS)).hasSize(1);
    }

    @Test
    void aTeardownGetsTheResultOfAMessageThatIsBeingHandled() {
        tools.send(invoices, "first");
        tools.delete(invoices, poll(tools, invoices, LONG_POLL_SECONDS).getFirst());
        tools.send(orders, "42");
        poll(tools, orders, LONG_POLL_SECONDS);
        beginTeardown();

        assertWaitsInFull(tools, invoices);
    }

    @Test
    void aTeardownWaitsOnAQueueThatTheTestHasNotLongPolled() {
        tools.receive(invoices);
        endAConsumersPoll();

        assertWaitsInFull(tools, invoices);
    }

    @Test
    void aConsumerThatWasBetweenPollsIsNotHeldUpByItsFailedMessageOrAFrozenDelay() {
        tools.send(orders, "fails");
        poll(tools, orders, LONG_POLL_SECONDS);
        tools.post("clock/freeze", "");
        tools.sqs.sendMessage(send -> send.queueUrl(orders).messageBody("later").delaySeconds(10));
        beginTeardown();

        assertThat(timeOfEmptyPoll(seconds -> poll(tools, orders, seconds).isEmpty(), LONG_POLL_SECONDS))
                .isLessThan(Duration.ofMillis(4_900));
        assertThat(tools.get("events?type=received").at("/events")).hasSize(1);
    }

    @Test
    void aRunsTeardownKnowsAConsumerThatWasBetweenPollsDuringTheLastReset() {
        endAConsumersPoll();
        tools.post("finish", "");
        beginTeardown();

        assertThat(timeOfEmptyPoll(seconds -> poll(tools, orders, seconds).isEmpty(), LONG_POLL_SECONDS))
                .isLessThan(Duration.ofMillis(4_900));
    }

    @Test
    void aTestsTeardownWaitsOnAQueueThatOnlyAnEarlierTestHasLongPolled() {
        endAConsumersPoll();
        tools.post("finish", "");
        tools.send(invoices, "42");
        beginTeardown();

        assertWaitsInFull(tools, orders);
    }

    @Test
    void aTriggerKeepsItsPoll() {
        try (FunctionEndpoint handler = new FunctionEndpoint()) {
            tools.post("queues/invoices/triggers", "{\"endpoint\": \"" + handler.url() + "\", \"concurrency\": 1}");
            tools.awaitWaitingReceive(TestServer.shared());
            Receive ofTrigger = receivers.waitingIn(tools.number).getFirst();

            endAConsumersPoll();

            assertThat(receivers.waitingIn(tools.number)).anyMatch(each -> each.caller() == ofTrigger.caller());
            tools.send(invoices, "42");
            handler.awaitInvocations(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"60s", "300ms"})
    void theNextTestsCheckWaitsForAConsumerThatPausesAfterItsEndedPoll(String settle) {
        endAConsumersPoll();
        long start = System.nanoTime();
        tools.post("finish", "");
        tools.send(orders, "42");

        Reply check = tools.get("events?queue=orders&type=sent&exactly=1&wait=60s&settle=" + settle);

        assertThat(check.status()).as("the consumer may have stopped instead").isEqualTo(200);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneRequestVerifiesWarnsAndCleansUp(boolean delete) {
        tools.get("queues/invoices/idle?wait=0s");
        tools.send(orders, "42");
        tools.inject("{'action': 'PurgeQueue', 'error': true}");

        Reply result = tools.post("finish?delete=" + delete, "");

        assertThat(result.at("/failure").stringValue()).contains("never hit a request", "SendMessage", "/console/");
        assertThat(result.at("/warnings")).singleElement().asString().contains("invoices");
        assertThat(tools.get("events").at("/events")).isEmpty();
        assertThat(account.queues()).hasSize(delete ? 0 : 4);
    }

    @Test
    void aFailedTestIsNotVerified() {
        tools.inject("{'action': 'PurgeQueue', 'error': true}");

        assertThat(tools.post("finish?verify=false", "").body()).hasToString("{\"warnings\":[],\"inFlight\":0}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"finish?wait=soon", "finish?delete=perhaps", "finish?delte=true", "teardown?wait=1s"})
    void aBadRequestChangesNothing(String path) {
        tools.send(orders, "42");

        assertThat(tools.post(path, "").status()).isEqualTo(400);

        assertThat(tools.receive(orders)).hasSize(1);
    }

    private void beginTeardown() {
        assertThat(tools.post("teardown", "").status()).isEqualTo(204);
    }

    private void endAConsumersPoll() {
        CompletableFuture<List<Message>> poll = tools.beginReceive(orders);
        await().until(() -> receivers.waitingIn(tools.number).stream()
                .anyMatch(each -> !each.caller().isInternal()));
        beginTeardown();
        assertThat(poll.join()).isEmpty();
    }

    private static void assertWaitsInFull(TestAccount caller, String queue) {
        assertThat(timeOfEmptyPoll(seconds -> poll(caller, queue, seconds).isEmpty(), 1))
                .isGreaterThan(Duration.ofMillis(990));
    }

    private static Duration timeOfEmptyPoll(IntPredicate findsNothing, int seconds) {
        long start = System.nanoTime();
        assertThat(findsNothing.test(seconds)).isTrue();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static List<Message> poll(TestAccount caller, String queue, int seconds) {
        return caller.sqs
                .receiveMessage(receive -> receive.queueUrl(queue).waitTimeSeconds(seconds))
                .messages();
    }

    private boolean findsNoJob(int seconds) {
        GetMessagesRequest request = GetMessagesRequest.builder()
                .queueId(account.ocid("jobs"))
                .timeoutInSeconds(seconds)
                .build();
        return account.oci.getMessages(request).getGetMessages().getMessages().isEmpty();
    }

    private boolean findsNoMail(int seconds) {
        try {
            return account.mns.getQueueRef("mails").popMessage(seconds) == null;
        } catch (ServiceHandlingRequiredException refused) {
            throw new AssertionError(refused);
        }
    }
}
