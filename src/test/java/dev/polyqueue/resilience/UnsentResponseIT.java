package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;

/** A client leaves before it has its messages. The receive counts, unless it certainly reached nobody. */
@UsesExclusiveServer
class UnsentResponseIT {

    /** A client that closes its side of the connection sooner may still be reading. */
    private static final Duration STALL = Duration.ofMillis(60);

    private static final String ATTEMPT = "&ReceiveRequestAttemptId=attempt";

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final CreatedAccount account = CreatedAccount.on(server, """
            sqs:
              queues:
                - name: orders
                - {name: orders.fifo, FifoQueue: true, ContentBasedDeduplication: true}
            oci:
              compartmentId: ocid1.compartment.oc1..test
              queues: [{displayName: expenses, visibilityInSeconds: 600, deadLetterQueueDeliveryCount: 1}]
            mns:
              queues: [{name: mails, VisibilityTimeout: 600}]
            """);

    @AfterEach
    void deleteAccount() {
        account.tools.request("DELETE", "accounts/" + account.tools.number, "");
        account.close();
    }

    @ParameterizedTest
    @CsvSource({"orders, delivery, ''", "orders.fifo, fifo_delivery, ''", "orders.fifo, fifo_delivery, " + ATTEMPT})
    void anSqsReceiveDoesNotCount(String queue, String table, String parameters) {
        send(queue, "a");

        leaveDuringUpdate(table, sqsReceive(queue, parameters), RawConnection::close);

        assertThat(awaitRelease(queue)).contains("it never reached a consumer, so the receive does not count");
        assertThat(nextReceiveCount(queue)).isEqualTo(1);
    }

    @Test
    void aReceiveWhoseConnectionIsResetDoesNotCount() {
        send("orders", "a");

        leaveDuringUpdate("delivery", sqsReceive("orders", ""), client -> {
            client.resetOnClose();
            client.close();
        });

        assertThat(nextReceiveCount("orders")).isEqualTo(1);
    }

    @Test
    void anOciMessageKeepsItsLastAttemptAndItsPosition() {
        String queue = account.ocid("expenses");
        account.put(queue, "first");
        account.put(queue, "second");

        leaveDuringUpdate(
                "delivery",
                get("/20210201/queues/" + queue + "/messages?limit=1", account.ociAuthorization()),
                RawConnection::close);

        awaitRelease("expenses");
        assertThat(account.receive(queue))
                .extracting(GetMessage::getContent, GetMessage::getDeliveryCount)
                .containsExactly(tuple("first", 1), tuple("second", 1));
    }

    /** The second consumer's claim finds nothing, and moves the watermark past the messages' position. */
    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "travel")
    void ociMessagesAreAvailableAtOnceIfAnotherConsumerHasAskedMeanwhile(@Nullable String channel) {
        String queue = account.ocid("expenses");
        account.putInChannel(queue, "first", channel);
        account.putInChannel(queue, "second", channel);
        server.bean(ClockRegistry.class).advance(account.tools.number, Duration.ofSeconds(3));
        ReceiverRegistry receivers = server.bean(ReceiverRegistry.class);
        var meanwhile = new AtomicReference<CompletableFuture<List<GetMessage>>>();

        leaveDuringUpdate(
                "delivery",
                get("/20210201/queues/" + queue + "/messages?limit=2", account.ociAuthorization()),
                client -> {
                    meanwhile.set(Background.call(() -> account.receive(queue, channel)));
                    await().until(() ->
                            receivers.waitingIn(account.tools.number).size() == 2);
                    client.close();
                });

        List<GetMessage> received = new ArrayList<>(meanwhile.get().join());
        awaitRelease("expenses");
        account.putInChannel(queue, "later", channel);
        received.addAll(account.receive(queue, channel));
        assertThat(received)
                .extracting(GetMessage::getContent, GetMessage::getDeliveryCount)
                .containsExactly(tuple("first", 1), tuple("second", 1), tuple("later", 1));
    }

    @Test
    void anMnsReceiveDoesNotCount() throws Exception {
        account.sendToMns("mails", "a");

        leaveDuringUpdate(
                "delivery", get("/queues/mails/messages", "MNS " + account.tools.number + ":x"), RawConnection::close);

        assertThat(account.mns.getQueueRef("mails").popMessage(20).getDequeueCount())
                .isEqualTo(1);
    }

    @Test
    void aPartlySentResponseCounts() {
        send("orders", "\"".repeat(1 << 20));
        send("orders", "\"".repeat(1 << 20));

        try (RawConnection client = new RawConnection(server.url())) {
            client.send(sqsReceive("orders", "&MaxNumberOfMessages=2"));
            await().until(client::hasResponded);
        }

        awaitRelease("orders");
        assertThat(nextReceiveCount("orders")).isEqualTo(2);
    }

    @Test
    void aRepeatedAttemptCounts() {
        send("orders.fifo", "a");
        account.tools.sqs.receiveMessage(receive -> receive.queueUrl(account.url("orders.fifo"))
                .visibilityTimeout(600)
                .receiveRequestAttemptId("attempt"));

        leaveDuringUpdate("fifo_delivery", sqsReceive("orders.fifo", ATTEMPT), RawConnection::close);

        assertThat(repeatAttempt()).containsExactly("a");
        endVisibilityTimeout();
        assertThat(nextReceiveCount("orders.fifo")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE ON fifo_delivery", "INSERT ON receive_attempt"})
    void aConsumerThatHangsUpGetsTheMessageByRepeatingItsAttempt(String event) {
        send("orders.fifo", "a");

        leaveDuring(event, sqsReceive("orders.fifo", ATTEMPT), RawConnection::close);

        awaitRelease("orders.fifo");
        assertThat(repeatAttempt()).containsExactly("a");
        assertThat(Clients.visibleIn(account.tools.sqs, account.url("orders.fifo")))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE ON fifo_delivery", "INSERT ON receive_attempt"})
    void aRepeatedAttemptDoesNotGetAMessageThatAnotherConsumerHasTaken(String event) {
        server.bean(ClockRegistry.class).freeze(account.tools.number);
        send("orders.fifo", "a");
        leaveDuring(event, sqsReceive("orders.fifo", ATTEMPT), RawConnection::close);
        awaitRelease("orders.fifo");

        var other = account.tools.sqs.receiveMessage(
                receive -> receive.queueUrl(account.url("orders.fifo")).visibilityTimeout(600));

        assertThat(other.messages()).hasSize(1);
        assertThat(repeatAttempt()).isEmpty();
    }

    private List<String> repeatAttempt() {
        return account
                .tools
                .sqs
                .receiveMessage(receive -> receive.queueUrl(account.url("orders.fifo"))
                        .visibilityTimeout(600)
                        .receiveRequestAttemptId("attempt"))
                .messages()
                .stream()
                .map(Message::body)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"delay\": \"1ms\"", "\"drop\": \"after-commit\""})
    void aReceiveWithAnInjectedFaultCounts(String effect) {
        send("orders", "a");
        account.tools.post("faults", "{\"action\": \"ReceiveMessage\", \"times\": 1, " + effect + "}");

        leaveDuringUpdate("delivery", sqsReceive("orders", ""), RawConnection::close);
        if (effect.contains("drop")) {
            await().until(() -> Clients.visibleIn(account.tools.sqs, account.url("orders")) == 0);
            endVisibilityTimeout();
        }

        assertThat(nextReceiveCount("orders")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"duplicate", "reorder"})
    void aReceiveWhoseMessagesAFaultHasHitCounts(String effect) {
        send("orders", "a");
        send("orders", "b");
        account.tools.post("faults", "{\"queue\": \"orders\", \"times\": 1, \"" + effect + "\": true}");

        leaveDuringUpdate("delivery", sqsReceive("orders", ""), RawConnection::close);

        assertThat(awaitRelease("orders")).doesNotContain("does not count");
    }

    @Test
    void aReceiveDoesNotCountEvenIfItsVisibilityTimeoutHasEnded() {
        send("orders", "a");

        leaveDuringUpdate(
                "delivery", sqsReceive("orders", "").replace("Timeout=600", "Timeout=0"), RawConnection::close);

        assertThat(nextReceiveCount("orders")).isEqualTo(1);
    }

    @Test
    void aStallThatOutlastsTheLastVisibilityTimeoutMakesNoDeadLetter() {
        String queue = account.ocid("expenses");
        account.put(queue, "first");

        leaveDuringUpdate(
                "delivery", get("/20210201/queues/" + queue + "/messages", account.ociAuthorization()), client -> {
                    client.close();
                    server.bean(ClockRegistry.class).advance(account.tools.number, Duration.ofMinutes(11));
                });

        assertThat(account.receive(queue))
                .extracting(GetMessage::getContent, GetMessage::getDeliveryCount)
                .containsExactly(tuple("first", 1));
    }

    private void leaveDuringUpdate(String table, String request, Consumer<RawConnection> leave) {
        leaveDuring("UPDATE ON " + table, request, leave);
    }

    private void leaveDuring(String event, String request, Consumer<RawConnection> leave) {
        try (Breakpoint claim = new Breakpoint(server.database(), event);
                RawConnection client = new RawConnection(server.url())) {
            client.send(request);
            claim.awaitHit();
            await().during(STALL).until(() -> !client.hasResponded());
            leave.accept(client);
        }
    }

    private void endVisibilityTimeout() {
        assertThat(account.tools.post("clock/advance", "{\"by\": \"11m\"}").status())
                .isEqualTo(200);
    }

    private String awaitRelease(String queue) {
        var events = account.tools.get("events?type=released&wait=30s&queue=" + queue);
        assertThat(events.status()).as("%s", events).isEqualTo(200);
        return events.body().toString();
    }

    private void send(String queue, String body) {
        account.tools.sqs.sendMessage(send -> send.queueUrl(account.url(queue))
                .messageBody(body)
                .messageGroupId(queue.endsWith(".fifo") ? "group" : null));
    }

    private int nextReceiveCount(String queue) {
        var received = account.tools.sqs.receiveMessage(receive ->
                receive.queueUrl(account.url(queue)).waitTimeSeconds(20).messageSystemAttributeNamesWithStrings("All"));
        assertThat(received.messages()).hasSize(1);
        return Integer.parseInt(received.messages().get(0).attributesAsStrings().get("ApproximateReceiveCount"));
    }

    private String sqsReceive(String queue, String parameters) {
        return get(
                "/?Action=ReceiveMessage&VisibilityTimeout=600&QueueUrl=" + account.url(queue) + parameters,
                "AWS4-HMAC-SHA256 Credential=" + account.tools.number
                        + "/20270101/us-east-1/sqs/aws4_request, Signature=x");
    }

    private static String get(String target, String authorization) {
        return "GET " + target + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + authorization + "\r\n\r\n";
    }
}
