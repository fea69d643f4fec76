package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;

/** Long polls in real time. The tests count the waiting requests. */
@UsesExclusiveServer
class LongPollIT {

    private static Sqs sqs;

    @BeforeAll
    static void start() {
        sqs = Sqs.on(SharedServer.EXCLUSIVE.get());
    }

    @Test
    @Contract(
            value = {"5.3", "7.26"},
            evidence = Evidence.ASSERTED)
    void aNewMessageEndsALongPoll() throws Exception {
        String queue = sqs.standard();
        CompletableFuture<List<Message>> poll = poll(queue, 20);
        awaitWaiting(1);

        sqs.send(queue, "x");

        assertThat(poll.get(15, TimeUnit.SECONDS)).extracting(Message::body).containsExactly("x");
    }

    @Test
    @Contract(
            value = {"1.6", "5.3"},
            evidence = Evidence.REPORTED)
    void aNewMessageEndsALongPollInTheQueryProtocol() throws Exception {
        String path = URI.create(sqs.standard()).getPath();
        RawSqs.Caller http = new RawSqs(sqs.server).as(Sqs.ACCOUNT, Sqs.REGION);
        CompletableFuture<RawSqs.Answer> poll =
                Background.call(() -> http.form(path, "Action=ReceiveMessage&WaitTimeSeconds=20"));
        awaitWaiting(1);

        http.form(path, "Action=SendMessage&MessageBody=hi");

        RawSqs.Answer answer = poll.get(15, TimeUnit.SECONDS);
        assertThat(answer.xml("Body")).isEqualTo("hi");
        assertThat(answer.header("Content-Type")).isEqualTo("text/xml");
    }

    @Test
    @Contract(value = "5.3", evidence = Evidence.ASSERTED)
    void aLongPollReturnsNothingAfterTheQueuesWaitTime() throws Exception {
        String queue = sqs.create(Map.of("ReceiveMessageWaitTimeSeconds", "1"));
        long start = System.nanoTime();

        assertThat(sqs.receive(queue)).isEmpty();

        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isBetween(Duration.ofMillis(950), Duration.ofSeconds(15));
    }

    @Test
    @Contract(value = "5.3", evidence = Evidence.ASSERTED)
    void aWaitTimeOfZeroOverridesTheQueuesWaitTime() {
        String queue = sqs.create(Map.of("ReceiveMessageWaitTimeSeconds", "20"));
        long start = System.nanoTime();

        assertThat(sqs.receive(queue, request -> request.waitTimeSeconds(0))).isEmpty();

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(15));
    }

    @Test
    @Contract(
            value = {"5.3", "6.52"},
            evidence = Evidence.ASSERTED)
    void aLongPollReturnsAvailableMessagesImmediately() throws Exception {
        String queue = sqs.standard();
        sqs.send(queue, "x");

        assertThat(poll(queue, 20).get(15, TimeUnit.SECONDS)).hasSize(1);
    }

    @Test
    @Contract(
            value = {"5.3", "6.51", "7.26"},
            evidence = Evidence.ASSUMED)
    void theEndOfADelayOrVisibilityTimeoutEndsALongPoll() throws Exception {
        String queue = sqs.standard();
        sqs.client.sendMessage(
                request -> request.queueUrl(queue).messageBody("x").delaySeconds(1));

        assertThat(poll(queue, 20).get(15, TimeUnit.SECONDS)).hasSize(1);

        String other = sqs.create(Map.of("VisibilityTimeout", "1"));
        sqs.send(other, "y");
        sqs.receiveOne(other);
        assertThat(poll(other, 20).get(15, TimeUnit.SECONDS)).hasSize(1);
    }

    @Test
    @Contract(
            value = {"5.1", "5.3", "6.51"},
            evidence = Evidence.REPORTED)
    void settingTheVisibilityTimeoutToZeroEndsALongPoll() throws Exception {
        String queue = sqs.standard();
        sqs.send(queue, "x");
        Message message = sqs.receiveOne(queue);
        CompletableFuture<List<Message>> poll = poll(queue, 20);
        awaitWaiting(1);

        sqs.changeVisibility(queue, message, 0);

        assertThat(poll.get(15, TimeUnit.SECONDS)).hasSize(1);
    }

    @Test
    @Contract(
            value = {"5.3", "5.9"},
            evidence = Evidence.ASSERTED)
    void unlockingAMessageGroupEndsALongPoll() throws Exception {
        String queue = sqs.fifo();
        sqs.sendToGroup(queue, "g", "a", "b");
        Message a =
                sqs.receive(queue, request -> request.maxNumberOfMessages(1)).get(0);
        CompletableFuture<List<Message>> poll = poll(queue, 20);
        awaitWaiting(1);

        sqs.delete(queue, a);

        assertThat(poll.get(15, TimeUnit.SECONDS)).extracting(Message::body).containsExactly("b");
    }

    @Test
    @Contract(
            value = {"5.3", "6.53"},
            evidence = Evidence.ASSUMED)
    void deletingTheQueueEndsALongPoll() {
        String queue = sqs.standard();
        CompletableFuture<List<Message>> poll = poll(queue, 20);
        awaitWaiting(1);

        sqs.client.deleteQueue(request -> request.queueUrl(queue));

        assertThat(poll)
                .failsWithin(Duration.ofSeconds(15))
                .withThrowableThat()
                .withMessageContaining("The specified queue does not exist");
    }

    @Test
    @Contract(
            value = {"5.3", "6.53"},
            evidence = Evidence.ASSUMED)
    void aLongPollFromADisconnectedClientReceivesNoMessage() throws Exception {
        String queue = sqs.standard();
        Socket disconnected = rawPoll(queue);
        awaitWaiting(1);
        disconnected.close();
        // Long enough for the server to notice that the connection was closed.
        TimeUnit.MILLISECONDS.sleep(100);

        sqs.send(queue, "x");

        Message message = poll(queue, 20).get(15, TimeUnit.SECONDS).get(0);
        assertThat(message.attributesAsStrings()).containsEntry("ApproximateReceiveCount", "1");
        await("the end of the abandoned poll before its wait time is over")
                .atMost(Duration.ofSeconds(10))
                .until(() -> sqs.server.bean(ReceiverRegistry.class).waiting() == 0);
    }

    @Test
    void waitingLongPollsDoNotOccupyRequestThreads() throws Exception {
        List<Socket> pollers = new ArrayList<>();
        String queue = sqs.standard();
        for (int i = 0; i < 300; i++) {
            pollers.add(rawPoll(queue));
        }
        awaitWaiting(300);

        sqs.send(queue, "x");
        assertThat(sqs.attributes(queue)).isNotEmpty();
        for (Socket poller : pollers) {
            poller.close();
        }
        sqs.send(queue, "y");
        await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
            sqs.server.bean(ReceiverRegistry.class).poll();
            sqs.send(queue, "z");
            assertThat(sqs.server.bean(ReceiverRegistry.class).waiting()).isZero();
        });
    }

    private static CompletableFuture<List<Message>> poll(String queue, int seconds) {
        return CompletableFuture.supplyAsync(
                () -> sqs.receive(queue, request -> request.waitTimeSeconds(seconds)), command -> {
                    Thread thread = new Thread(command);
                    thread.setDaemon(true);
                    thread.start();
                });
    }

    private static Socket rawPoll(String queue) throws IOException {
        String body = "{\"QueueUrl\":\"" + queue + "\",\"WaitTimeSeconds\":20}";
        Socket socket = new Socket("localhost", sqs.server.port());
        socket.getOutputStream()
                .write(("POST / HTTP/1.1\r\nHost: localhost\r\nX-Amz-Target: AmazonSQS.ReceiveMessage\r\n"
                                + "Authorization: AWS4-HMAC-SHA256 Credential=" + Sqs.ACCOUNT + "/20260101/"
                                + Sqs.REGION
                                + "/sqs/aws4_request\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static void awaitWaiting(int count) {
        ReceiverRegistry receivers = sqs.server.bean(ReceiverRegistry.class);
        await().until(() -> receivers.waiting() == count);
    }
}
