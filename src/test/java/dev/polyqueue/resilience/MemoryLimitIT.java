package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.Filter;
import software.amazon.awssdk.services.lambda.model.FunctionResponseType;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A server with 256 MB of heap and messages of the largest size. The test tools are on, because their history takes
 * memory too.
 */
@Order(1)
@Extended
class MemoryLimitIT {

    private static final int MIB = 1 << 20;
    private static final int CLIENTS = 20;
    private static final int BATCH = 10;
    private static final int LARGEST_BATCH = 10_000;
    private static final int SENDS_PER_CLIENT = 5;
    private static final int MESSAGES = CLIENTS * SENDS_PER_CLIENT;
    private static final Duration MAX_WAIT = Duration.ofMinutes(3);

    /** Twice as long in JSON, and six times in XML. */
    private static final String QUOTES = "\"".repeat(MIB);

    private static final String SCRIPT = "/swagger-ui/swagger-ui-bundle.js";

    private static TestDatabase database;
    private static ServerProcess server;
    private static SqsClient sqs;
    private static SnsClient sns;
    private static LambdaClient lambda;
    private static FunctionEndpoint functions;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<RawConnection> connections = new ArrayList<>();

    @BeforeAll
    static void start() {
        database = TestPostgres.newDatabase();
        functions = new FunctionEndpoint();
        server = ServerProcess.start(
                database,
                Map.of(
                        "POLYQUEUE_TEST_TOOLS",
                        "true",
                        "POLYQUEUE_LAMBDA_ENDPOINT",
                        functions.baseUrl(),
                        // The clients do not retry, and may reuse an earlier test's connection just as it times out
                        "POLYQUEUE_IDLE_TIMEOUT",
                        "1h",
                        // On a slow machine, a flood of peeks can wait for the read pool longer than the default
                        "POLYQUEUE_DATABASE_TIMEOUT",
                        "1m",
                        // Or else Tomcat would free the memory of clients that don't read, and hide a missing limit
                        "SERVER_TOMCAT_CONNECTION_TIMEOUT",
                        "10m"),
                "-Xmx256m");
        lambda = Clients.lambda(server.url());
        sqs = Clients.sqs(server.url());
        sns = Clients.sns(server.url());
    }

    @AfterAll
    static void stop() {
        sqs.close();
        sns.close();
        lambda.close();
        functions.close();
        server.close();
    }

    @AfterEach
    void theServerIsHealthyAndHoldsNothing() {
        threads.shutdownNow();
        connections.forEach(RawConnection::close);
        assertThat(server.output()).doesNotContain("OutOfMemoryError", "ERROR");
        await().until(MemoryLimitIT::usedBytes, used -> used == 0);
        assertThat(server.ready()).isTrue();
    }

    @Test
    void twentySendersAndConsumersOfTheLargestMessagesAreAtWorstThrottled() {
        String queueUrl = Clients.createQueue(sqs, "load");
        Set<String> sent = ConcurrentHashMap.newKeySet();
        Set<String> received = ConcurrentHashMap.newKeySet();
        String plain = "x".repeat(MIB);

        CompletableFuture<Void> senders = onEachClient(() -> {
            for (int i = 0; i < SENDS_PER_CLIENT; i++) {
                sent.add(send(sqs, queueUrl, i == 0 ? QUOTES : plain));
            }
        });
        await("a backlog").atMost(MAX_WAIT).until(() -> sent.size() >= MESSAGES * 3 / 4 || senders.isDone());
        CompletableFuture<Void> consumers = onEachClient(() -> {
            while (received.size() < MESSAGES && !threads.isShutdown()) {
                for (Message message : receive(queueUrl)) { // the SDK checks the digests
                    assertThat(message.body().length()).isEqualTo(MIB);
                    received.add(message.messageId());
                    unthrottled(() -> sqs.deleteMessage(
                            delete -> delete.queueUrl(queueUrl).receiptHandle(message.receiptHandle())));
                }
            }
        });

        assertThat(senders).succeedsWithin(MAX_WAIT);
        assertThat(consumers).succeedsWithin(MAX_WAIT);
        assertThat(received).isEqualTo(sent);
        assertThat(Clients.messagesIn(sqs, queueUrl)).isZero();
        assertThat(get("/_polyqueue/events?queue=load").statusCode()).isEqualTo(200);
    }

    /** A claim reserves the raw size and uploads take the rest, so the escaped responses exceed the budget. */
    @Test
    void nobodyIsDisconnectedWhenUploadsAndResponsesTogetherExceedTheBudget() throws IOException {
        String queueUrl = fill(sqs, "overshoot");
        String body = "{\"QueueUrl\":\"" + Clients.createQueue(sqs, "uploads") + "\",\"MessageBody\":\"%s\"}";
        String upload = RawConnection.request("SendMessage", body.formatted("x".repeat(MIB)));
        List<RawConnection> senders = new ArrayList<>();
        CompletableFuture<HttpResponse<InputStream>> consumer;
        try (Breakpoint claim = new Breakpoint(database, "UPDATE ON delivery")) {
            consumer = Background.call(
                    () -> Http.send(request(receiveAsXml(queueUrl)).build(), BodyHandlers.ofInputStream()));
            claim.awaitHit();
            for (int i = 0; i < CLIENTS; i++) {
                senders.add(begin(StringUtils.chop(upload)));
            }
            await().until(() -> usedBytes() > gauge("limit") / 2 - 2 * MIB);
        }
        try (InputStream response = consumer.join().body()) {
            assertThat(usedBytes()).isGreaterThan(gauge("limit"));

            // Another slow reader and more slow senders arrive. Unlike other large reads, metrics are not throttled
            await().until(begin(rawGet("/actuator/prometheus").repeat(100))::hasResponded);
            for (int i = 0; i < CLIENTS; i++) {
                senders.add(begin(StringUtils.chop(upload)));
            }

            for (RawConnection sender : senders) {
                sender.send("}");
                assertThat(await().until(sender::read, Objects::nonNull).body())
                        .containsAnyOf("MessageId", "RequestThrottled");
            }
            assertThat(response.transferTo(OutputStream.nullOutputStream())).isGreaterThan(6 * MIB);
        }
    }

    /** Enough for every thread, but below the connection limit, which would close other tests' idle connections. */
    @Test
    void simultaneousRequestsForAScriptAreAtWorstThrottled() {
        assertThat(besideLongPolls(450, () -> statusesOfSimultaneous(150, rawGet(SCRIPT))))
                .contains(200)
                .isSubsetOf(200, 429);
    }

    /** Each response is 5 MB in XML. A flood of plain letters would have to approach the connection limit. */
    @Test
    void simultaneousLargePeeksAreAtWorstThrottled() {
        String peek = peekAtSixteen("flooded", "&amp;".repeat(65_000));

        assertThat(besideLongPolls(200, () -> statusesOfSimultaneous(200, peek)))
                .contains(200)
                .isSubsetOf(200, 400); // MNS throttles with status 400
    }

    @ParameterizedTest
    @CsvSource({"300, 1000", "8, 65000"})
    void manySmallPeeksOrAFewLargeOnesAreNotThrottled(int clients, int letters) {
        String peek = peekAtSixteen("letters-" + letters, "x".repeat(letters));

        assertThat(statusesOfSimultaneous(clients, peek)).containsOnly(200);
    }

    @Test
    void peeksWhoseClientsHaveLeftHoldNoMemory() {
        String peek = peekAtSixteen("abandoned", "x".repeat(65_000));
        for (int i = 0; i < CLIENTS; i++) {
            try (RawConnection client = begin(peek)) {
                client.resetOnClose();
            }
        }

        await().until(() -> statusesOfSimultaneous(1, peek).contains(200));
    }

    /** Each quote is estimated at six bytes, so the list asks for more than half of the budget. */
    @Test
    void anIdleServerAnswersAReadOfAnySize() {
        var attribute = software.amazon.awssdk.services.sns.model.MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(QUOTES.substring(0, 250_000))
                .build();
        for (int i = 0; i < 16; i++) {
            sns.publish(publish ->
                    publish.phoneNumber("+15550100").message("text").messageAttributes(Map.of("a", attribute)));
        }

        assertThat(get("/_aws/sns/sms-messages").body().length()).isGreaterThan(7 * MIB);
    }

    /** Fills an MNS queue, and returns a request that peeks at all of its messages. */
    private static String peekAtSixteen(String queue, String body) {
        String path = "/queues/" + queue;
        Http.send(mns(path).PUT(BodyPublishers.noBody()));
        for (int i = 0; i < 16; i++) {
            assertThat(post(mns(path + "/messages"), "<Message><MessageBody>" + body + "</MessageBody></Message>"))
                    .contains("MessageId");
        }
        return "GET " + path + "/messages?peekonly=true&numOfMessages=16 HTTP/1.1\r\n"
                + "Host: localhost\r\nx-mns-version: 2015-06-06\r\n\r\n";
    }

    private List<Integer> statusesOfSimultaneous(int count, String request) {
        List<RawConnection> clients =
                Stream.generate(() -> begin("")).limit(count).toList();
        clients.forEach(client -> client.send(request));
        await().until(() -> clients.stream().allMatch(RawConnection::hasResponded));
        return clients.stream().map(RawConnection::status).toList();
    }

    /** Runs a call while long polls take up a part of the heap. */
    private <T> T besideLongPolls(int count, Supplier<T> call) {
        String poll = "{\"QueueUrl\":\"" + Clients.createQueue(sqs, "polled") + "\",\"WaitTimeSeconds\":20}";
        for (int i = 0; i < count; i++) {
            begin(RawConnection.request("ReceiveMessage", poll));
        }
        await().until(() -> Clients.gauge(server.url(), "polyqueue_receivers_waiting") >= count);
        T result = call.get();
        connections.forEach(RawConnection::close);
        await().until(() -> Clients.gauge(server.url(), "polyqueue_receivers_waiting") == 0);
        return result;
    }

    @Test
    void unreadScriptsAndStalledUploadsLeaveRoomForSmallMessages() {
        String queueUrl = Clients.createQueue(sqs, "beside-scripts");
        for (int i = 0; i < 2; i++) {
            begin("POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + 4 * MIB + "\r\n\r\n" + "x".repeat(MIB));
        }
        await().until(() -> usedBytes() >= 8 * MIB);

        for (int i = 0; i < 30; i++) {
            await().pollInterval(Duration.ofMillis(1)).until(beginUnread(SCRIPT)::hasResponded);
        }

        assertThat(post(json("SendMessage"), "{\"QueueUrl\":\"" + queueUrl + "\",\"MessageBody\":\"x\"}"))
                .contains("MessageId");
        assertThat(usedBytes()).isLessThan(gauge("limit") / 2 + MIB);
    }

    @Test
    void clientsThatNeverReadALargeResponseDoNoHarm() {
        String largeResponse = largeResponsePath();
        for (int i = 0; i < 80; i++) { // three times the budget, but fewer than the limit for slow clients
            RawConnection client = beginUnread(largeResponse);
            await().pollInterval(Duration.ofMillis(1)).until(client::hasResponded);
            assertThat(client.status()).isIn(200, 429);
        }

        // Not awaited, because the transfer timeout would also free the memory.
        assertThat(usedBytes()).isBetween(gauge("limit") / 4, gauge("limit") * 3 / 4);
    }

    /** Each event repeats the body, so the list is larger than the heap. The console shows the body only once. */
    @Test
    void aMessageWithHundredsOfEventsCanBeListedAndShown() throws IOException {
        int extensions = 300;
        String queueUrl = Clients.createQueue(sqs, "extended");
        String id = send(sqs, queueUrl, ".".repeat(MIB));
        String handle = receive(queueUrl).get(0).receiptHandle();
        for (int i = 0; i < extensions; i++) {
            sqs.changeMessageVisibility(
                    change -> change.queueUrl(queueUrl).receiptHandle(handle).visibilityTimeout(600));
        }

        HttpResponse<InputStream> list =
                Http.send(request("/_polyqueue/events?queue=extended").build(), BodyHandlers.ofInputStream());

        assertThat(list.statusCode()).isEqualTo(200);
        try (InputStream body = list.body()) {
            assertThat(body.transferTo(OutputStream.nullOutputStream())).isGreaterThan((extensions + 2L) * MIB);
        }
        String messages = "/_polyqueue/queues/extended/messages";
        String key = JsonMapper.shared()
                .readTree(get(messages).body())
                .findValue("key")
                .stringValue();
        for (String path : List.of(messages + "/" + key, "/_polyqueue/tail/message?account=000000000000&id=" + id)) {
            JsonNode message = JsonMapper.shared().readTree(get(path).body());
            assertThat(message.get("body").stringValue().length()).as(path).isEqualTo(MIB);
            assertThat(message.get("history").size()).as(path).isEqualTo(extensions + 2);
        }
    }

    /** Each client's request has its own copy of the messages. Together, they would exceed the heap. */
    @Test
    void clientsThatNeverReadAListOfEventsDoNoHarm() {
        String queueUrl = Clients.createQueue(sqs, "unread-events");
        for (int i = 0; i < 56; i++) { // nearly all that the history holds
            send(sqs, queueUrl, ".".repeat(MIB / 4));
        }

        for (int i = 0; i < 30; i++) { // fewer than the limit for slow clients
            RawConnection client = begin(rawGet("/_polyqueue/events?queue=unread-events"));
            await().pollInterval(Duration.ofMillis(1)).until(client::hasResponded);
            assertThat(client.status()).isEqualTo(200);
        }
    }

    /** A console read that returns 1.25 MB without reserving memory first. It shows each policy twice, escaped. */
    private static String largeResponsePath() {
        String topic = createTopic("large-policies", Map.of());
        for (String queue : List.of("large-policy-1", "large-policy-2")) {
            subscribeQueue(topic, queue, "MessageAttributes", "{\"a\":[\"" + "\\".repeat(156_000) + "\"]}");
        }
        String path = "/_polyqueue/topics/large-policies";
        assertThat(get(path).body().length()).isGreaterThan(MIB);
        return path;
    }

    /** Asks several times, because a socket can buffer a whole response. */
    private RawConnection beginUnread(String path) {
        return begin(rawGet(path).repeat(7));
    }

    private static String rawGet(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    private RawConnection begin(String request) {
        RawConnection connection = new RawConnection(server.url());
        connections.add(connection);
        connection.send(request);
        return connection;
    }

    @Test
    void consumersThatNeverReadDoNotStopSmallMessages() {
        String large = fill(sqs, "unread");
        String small = Clients.createQueue(sqs, "small");

        neverRead(server, receiveAsXml(large));
        await("responses that fill the budget")
                .failFast(() -> assertThat(server.output()).doesNotContain("OutOfMemoryError"))
                .until(() -> usedBytes() > gauge("limit") / 2);

        // A response counts twice while it is rendered, which can throttle even a small message for that moment.
        // The large requests below show that the unread responses still fill the budget afterwards.
        for (int i = 0; i < BATCH; i++) {
            send(sqs, small, "small");
            assertThat(receive(small)).hasSize(1);
        }
        String tooMuch = "x".repeat(MIB);
        assertThat(post(json("SendMessage"), "{\"QueueUrl\":\"" + small + "\",\"MessageBody\":\"" + tooMuch + "\"}"))
                .contains("RequestThrottled");
        assertThat(post(request("/"), "Action=SendMessage&QueueUrl=" + small + "&MessageBody=" + tooMuch))
                .contains("<Code>RequestThrottled</Code>");
        assertThat(post(request("/20210201/queues/q/messages"), tooMuch)).contains("TooManyRequests");
        assertThat(post(request("/queues/q/messages").header("x-mns-version", "2015-06-06"), tooMuch))
                .contains("<Code>QpsLimitExceeded</Code>");
        assertThat(post(request("/_polyqueue/queues/small/import"), tooMuch)).contains("TooManyRequests");

        connections.forEach(RawConnection::close);
        Set<String> received = ConcurrentHashMap.newKeySet();
        await("the large messages").until(() -> {
            receive(large).forEach(message -> received.add(message.messageId()));
            return received.size() == BATCH;
        });
    }

    /** Far more than the heap has room for. The oldest are cut, so that new connections are still accepted. */
    @Test
    void sevenThousandRequestsThatAnnounceABodyAndSendNothingDoNoHarm() {
        String queueUrl = Clients.createQueue(sqs, "beside-silent");
        for (int i = 1; i <= 7_000; i++) {
            begin("POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 65536\r\n\r\n");
            if (i % 500 == 0) {
                try (RawConnection other = new RawConnection(server.url())) {
                    other.send(RawConnection.request(
                            "SendMessage", "{\"QueueUrl\":\"" + queueUrl + "\",\"MessageBody\":\"x\"}"));
                    assertThat(await().until(other::read, Objects::nonNull).status())
                            .isEqualTo(200);
                }
            }
        }
    }

    @Test
    void aLargePublishReachesTwoHundredQueues() {
        String topic = createTopic("fan-out", Map.of("MaximumMessageSize", "" + MIB));
        List<String> queueUrls = IntStream.range(0, 200)
                .mapToObj(i -> Clients.createQueue(sqs, "fan-out-" + i))
                .toList();
        for (int i = 0; i < queueUrls.size(); i++) {
            String queueArn = topic.replace(":sns:", ":sqs:") + "-" + i;
            sns.subscribe(subscribe -> subscribe.topicArn(topic).protocol("sqs").endpoint(queueArn));
        }

        publish(topic, "x".repeat(1_000_000));

        for (String queueUrl : queueUrls) {
            await().atMost(MAX_WAIT)
                    .pollDelay(Duration.ZERO)
                    .failFast(() -> assertThat(server.output()).doesNotContain("OutOfMemoryError"))
                    .until(() -> Clients.messagesIn(sqs, queueUrl) == 1);
        }
        assertThat(receive(queueUrls.get(199)))
                .singleElement()
                .satisfies(message -> assertThat(message.body()).hasSizeGreaterThan(1_000_000));
    }

    @Test
    void aFunctionGetsTenThousandMessagesInOneEventAndCanNameThemAllAsFailed() {
        String queueUrl = Clients.createQueue(sqs, "many");
        List<SendMessageBatchRequestEntry> entries = IntStream.range(0, BATCH)
                .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                        .id("id" + i)
                        .messageBody("x".repeat(50))
                        .build())
                .toList();
        assertThat(onEachClient(() -> {
                    for (int i = 0; i < LARGEST_BATCH / BATCH / CLIENTS; i++) {
                        unthrottled(() -> sqs.sendMessageBatch(
                                send -> send.queueUrl(queueUrl).entries(entries)));
                    }
                }))
                .succeedsWithin(MAX_WAIT);
        sqs.setQueueAttributes(
                set -> set.queueUrl(queueUrl).attributes(Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "1")));
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        functions.handling(invocation -> {
            List<String> ids = invocation.messageIds();
            sizes.add(ids.size());
            return Answer.batchItemFailures(sizes.size() == 1 ? ids : List.of());
        });

        String mapping = map(queueUrl, "many", LARGEST_BATCH, 300);

        await().atMost(MAX_WAIT).until(() -> sizes.size() >= 2 && Clients.messagesIn(sqs, queueUrl) == 0);
        assertThat(sizes).containsExactly(LARGEST_BATCH, LARGEST_BATCH);
        unmap(mapping);
    }

    @Test
    void aFunctionThatHangsOnAHundredQueuesLeavesRoomForTheLargestEventsOfAnother() {
        String topic = createTopic("hanging", Map.of("MaximumMessageSize", "" + MIB));
        functions.handling(
                invocation -> invocation.target().contains("/hanging/") ? Answer.silent() : Answer.ok("null"));
        List<String> queueUrls = IntStream.range(0, 100)
                .mapToObj(i -> Clients.createQueue(sqs, "hanging-" + i))
                .toList();
        List<String> mappings = new ArrayList<>();
        for (String queueUrl : queueUrls) {
            sns.subscribe(subscribe -> subscribe.topicArn(topic).protocol("sqs").endpoint(arn(queueUrl)));
            mappings.add(map(queueUrl, "hanging", BATCH, 0));
        }

        publish(topic, "x".repeat(1_000_000));
        queueUrls.forEach(queueUrl ->
                await().atMost(MAX_WAIT).pollDelay(Duration.ZERO).until(() -> Clients.messagesIn(sqs, queueUrl) == 1));
        String working = fill(sqs, "working");
        mappings.add(map(working, "working", BATCH, 1));

        await().atMost(MAX_WAIT).until(() -> Clients.messagesIn(sqs, working) == 0);
        int notHeld = queueUrls.stream()
                .mapToInt(queueUrl -> Clients.visibleIn(sqs, queueUrl))
                .sum();
        assertThat(notHeld).as("messages of 1 MB, with 32 MB for all mappings").isBetween(100 - 32, 99);
        mappings.forEach(MemoryLimitIT::unmap);
    }

    /** Bodies and an attribute of the largest size, as lists, wide and deep objects, and long names. */
    @Test
    void twentyPublishersOfAnyShapeOfJsonAreFiltered() {
        String topic = createTopic("shapes", Map.of("MaximumMessageSize", "" + MIB));
        String queueUrl = subscribeQueue(topic, "shapes", "MessageBody", "{\"kind\":[\"order\"]}");
        subscribeQueue(topic, "shapes-nested", "MessageBody", "{\"list\":{\"a\":[2]}}");
        subscribeQueue(topic, "shapes-attribute", "MessageAttributes", "{\"list\":[2]}");
        String list = "[" + "{\"a\":[1]},".repeat(100_000) + "1]";
        List<String> shapes = List.of(
                "\"list\":" + list,
                "\"list\":[" + join(130_000, "1%d") + "]",
                join(80_000, "\"%d.\":1"),
                "\"list\":[" + join(400, "{\"a\":".repeat(400) + "%d" + "}".repeat(400)) + "]",
                join(2, "\"%d" + "a.".repeat(250_000) + "\":1"));
        var attribute = software.amazon.awssdk.services.sns.model.MessageAttributeValue.builder()
                .dataType("String.Array")
                .stringValue(list)
                .build();
        AtomicInteger clients = new AtomicInteger();

        assertThat(onEachClient(() -> {
                    unthrottled(
                            () -> sns.publish(publish -> publish.topicArn(topic).message("{" + shapes.get(0) + "}")));
                    int shape = clients.getAndIncrement() % (shapes.size() + 1);
                    boolean isBody = shape < shapes.size();
                    unthrottled(() -> sns.publish(publish -> publish.topicArn(topic)
                            .message("{" + (isBody ? shapes.get(shape) + "," : "") + "\"kind\":\"order\"}")
                            .messageAttributes(isBody ? Map.of() : Map.of("list", attribute))));
                }))
                .succeedsWithin(MAX_WAIT);

        await().until(() -> Clients.messagesIn(sqs, queueUrl) == CLIENTS);
    }

    /** As a tree, this body takes 50 MB. */
    @Test
    void twentyChecksOfABodyWithManySmallPartsAreAnswered() {
        String nested = "[".repeat(100) + "]".repeat(100) + ",";
        send(sqs, Clients.createQueue(sqs, "parts"), "{\"list\":[" + nested.repeat(5_000) + "1],\"id\":42}");
        String check = "/_polyqueue/events?queue=parts&type=sent&body.id=42&wait=1m";

        assertThat(onEachClient(() -> assertThat(get(check).statusCode()).isEqualTo(200)))
                .succeedsWithin(MAX_WAIT);
    }

    /** As a tree for each {@code $or} branch, or as a state machine, each of these policies takes 15 MB or more. */
    @Test
    void theFilterPoliciesOfSubscriptionsDoNotFillTheHeap() {
        String topic = createTopic("policies", Map.of());
        String paths = join(4, "\"%d" + ".a".repeat(149) + "\":[1]");
        List<String> queueUrls = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            String branches = "{" + paths + ",\"$or\":[" + join(150, "{\"k" + i + "\":[%d]}") + "]}";
            String text = "{\"k\":[{\"equals-ignore-case\":\"" + i + "é".repeat(100_000) + "\"}]}";
            queueUrls.add(subscribeQueue(topic, "branches-" + i, "MessageBody", branches));
            subscribeQueue(topic, "text-" + i, "MessageBody", text);
        }

        unthrottled(() -> sns.publish(publish -> publish.topicArn(topic).message("{" + paths + ",\"k7\":149}")));

        await().until(() -> Clients.messagesIn(sqs, queueUrls.get(7)) == 1);
        assertThat(Clients.messagesIn(sqs, queueUrls.get(8))).isZero();
    }

    @Test
    void aTopicWithAsManyLargeFiltersAsTheLimitAllowsSurvivesAFloodOfReads() {
        RawCalls calls = new RawCalls(server.url());
        String topic = createTopic("filled", Map.of());
        String subscribe = "Subscribe&Protocol=sms&TopicArn=" + topic + "&Attributes.entry.1.key=FilterPolicy"
                + "&Attributes.entry.1.value={\"a\":[\"" + "x".repeat(250_000) + "\"]}&Endpoint=";
        try {
            String subscription = RawCalls.element(calls.sns(subscribe + "1"), "SubscriptionArn");
            assertThat(IntStream.range(2, 100).mapToObj(i -> Http.send(calls.sns(subscribe + i))))
                    .last()
                    .satisfies(refused -> assertThat(refused.body()).contains("SubscriptionLimitExceeded"));

            for (String read : List.of(
                    "GetTopicAttributes&TopicArn=" + topic,
                    "GetSubscriptionAttributes&SubscriptionArn=" + subscription,
                    "ListSubscriptionsByTopic&TopicArn=" + topic,
                    "ListSubscriptions")) {
                assertThat(statusesOfSimultaneous(CLIENTS, rawGet("/?Version=2010-03-31&Action=" + read)))
                        .containsOnly(200);
            }
            assertThat(statusesOfSimultaneous(CLIENTS, rawGet("/_polyqueue/topics/filled?api=sns")))
                    .contains(200)
                    .isSubsetOf(200, 429);
        } finally {
            sns.deleteTopic(delete -> delete.topicArn(topic));
        }
    }

    /** As if a server with a higher limit had stored them. Few and huge queues take less time than many large ones. */
    @Test
    void queuesThatAreLargerThanTheHeapCanBeListedReadAndDeleted() {
        List<String> urls = IntStream.range(0, 200)
                .mapToObj(i -> Clients.createQueue(sqs, "padded-" + i))
                .toList();
        database.jdbc().update("""
                UPDATE queue SET version = version + 1, attributes = attributes || jsonb_build_object('RedriveAllowPolicy',
                    '{"redrivePermission":"allowAll"}' || repeat(' ', 1250000))
                WHERE name LIKE 'padded-%'""");

        assertThat(get("/_polyqueue/queues?search=padded-").body()).contains("padded-0");
        assertThat(get("/statistics/queues").body()).contains("padded-199");
        assertThat(get("/_polyqueue/diagram?search=padded-").body()).contains("padded-");
        assertThat(get("/_polyqueue/accounts/default").body()).contains("padded-199");
        assertThat(get("/_polyqueue/queue-file").body()).contains("LimitExceeded");
        assertThat(get("/_polyqueue/queue-file?account=111111111111").statusCode())
                .isEqualTo(200);
        RawCalls.ok(new RawCalls(server.url()).post("/_polyqueue/reset", "{}"));
        urls.forEach(url -> sqs.listQueueTags(list -> list.queueUrl(url)));
        urls.forEach(url -> sqs.deleteQueue(delete -> delete.queueUrl(url)));

        assertThat(Clients.createQueue(sqs, "after-padded")).endsWith("after-padded");
    }

    /** Returns the URL of the new queue. */
    private static String subscribeQueue(String topic, String name, String scope, String policy) {
        String queueUrl = Clients.createQueue(sqs, name);
        sns.subscribe(subscribe -> subscribe
                .topicArn(topic)
                .protocol("sqs")
                .endpoint(arn(queueUrl))
                .attributes(Map.of("RawMessageDelivery", "true", "FilterPolicyScope", scope, "FilterPolicy", policy)));
        return queueUrl;
    }

    private static String join(int count, String format) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(","));
    }

    /** As a state machine, each of these hundred patterns takes 3 MB. */
    @Test
    void theFiltersOfMappingsDoNotFillTheHeap() {
        String queueUrl = Clients.createQueue(sqs, "filtered");
        List<String> mappings = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            String name = "filtered-" + i;
            List<Filter> filters = IntStream.range(0, 10)
                    .mapToObj(key -> Filter.builder()
                            .pattern("{\"body\":{\"%s-%d\":[{\"equals-ignore-case\":\"%s\"}]}}"
                                    .formatted(name, key, "é".repeat(4_000)))
                            .build())
                    .toList();
            mappings.add(lambda.createEventSourceMapping(create -> create.eventSourceArn(arn(queueUrl))
                            .functionName(name)
                            .filterCriteria(criteria -> criteria.filters(filters)))
                    .uuid());
        }

        for (int i = 0; i < BATCH; i++) {
            send(sqs, queueUrl, "{\"list\":[" + "{\"a\":[1]},".repeat(100_000) + "1]}");
        }

        await().atMost(MAX_WAIT).until(() -> Clients.messagesIn(sqs, queueUrl) == 0);
        mappings.forEach(MemoryLimitIT::unmap);
    }

    @Test
    void eightZipsOfFiftyMegabytesAreDiscardedAtTheSameTime() {
        List<CompletableFuture<HttpResponse<String>>> uploads = IntStream.range(0, 8)
                .mapToObj(i -> i < 4
                        ? upload(
                                "POST",
                                "",
                                "{\"Code\":{\"ZipFile\":\"",
                                50,
                                "\"},\"FunctionName\":\"zip\"}",
                                i % 2 == 0)
                        : upload("PUT", "/zip/code", "{\"ZipFile\":\"", 50, "\"}", i % 2 == 0))
                .toList();

        assertThat(uploads)
                .allSatisfy(upload -> assertThat(upload.join().body()).contains("\"FunctionName\":\"zip\""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLargerZipIsRefused(boolean chunked) {
        HttpResponse<String> response = upload("PUT", "/zip/code", "{\"ZipFile\":\"", 51, "\"}", chunked)
                .join();

        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).contains("any small zip");
    }

    private static CompletableFuture<HttpResponse<String>> upload(
            String method, String path, String before, int zipMebibytes, String after, boolean chunked) {
        byte[] encodedKibibyte = "A".repeat(1024 * 4 / 3 + 1).getBytes(StandardCharsets.US_ASCII);
        List<byte[]> parts = new ArrayList<>(Collections.nCopies(zipMebibytes * 1024, encodedKibibyte));
        parts.add(0, before.getBytes(StandardCharsets.US_ASCII));
        parts.add(after.getBytes(StandardCharsets.US_ASCII));
        HttpRequest.BodyPublisher body =
                BodyPublishers.ofInputStream(() -> new SequenceInputStream(Collections.enumeration(
                        parts.stream().map(ByteArrayInputStream::new).toList())));
        long length = parts.stream().mapToLong(part -> part.length).sum();
        return Http.sendAsync(request("/2015-03-31/functions" + path)
                .method(method, chunked ? body : BodyPublishers.fromPublisher(body, length)));
    }

    /** Returns the UUID of the mapping. */
    private static String map(String queueUrl, String function, int batchSize, int windowSeconds) {
        return lambda.createEventSourceMapping(create -> create.eventSourceArn(arn(queueUrl))
                        .functionName(function)
                        .batchSize(batchSize)
                        .maximumBatchingWindowInSeconds(windowSeconds)
                        .functionResponseTypes(FunctionResponseType.REPORT_BATCH_ITEM_FAILURES))
                .uuid();
    }

    private static void unmap(String uuid) {
        lambda.deleteEventSourceMapping(delete -> delete.uuid(uuid));
    }

    private static String arn(String queueUrl) {
        return sqs.getQueueAttributes(get -> get.queueUrl(queueUrl).attributeNames(QueueAttributeName.QUEUE_ARN))
                .attributes()
                .get(QueueAttributeName.QUEUE_ARN);
    }

    /** Each control character takes six bytes in an envelope, and one in the request. */
    @Test
    void publishesWhoseEnvelopesAreSixTimesAsLargeFitIntoTheHeap() {
        String topic = createTopic("escaped", Map.of("MaximumMessageSize", String.valueOf(MIB)));
        Clients.createQueue(sqs, "escaped");
        sns.subscribe(subscribe -> subscribe.topicArn(topic).protocol("sqs").endpoint(topic.replace(":sns:", ":sqs:")));
        HttpRequest publish = request("/")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(
                        "Action=Publish&TopicArn=" + topic + "&Message=\u0100" + "\u0001".repeat(1_000_000)))
                .build();

        assertThat(onEachClient(() -> {
                    for (int i = 0; i < SENDS_PER_CLIENT; i++) {
                        assertThat(Http.send(publish).body()).containsAnyOf("MessageId", "Throttl");
                    }
                }))
                .succeedsWithin(MAX_WAIT);
        await().until(() -> usedBytes() == 0);
        assertThat(Http.send(publish).body()).contains("MessageId");
    }

    /**
     * With small messages they could take all places, and with large ones all memory. Large ones use up the share of
     * their host, so the working endpoint is then on another.
     */
    @ParameterizedTest
    @CsvSource({"1, 127.0.0.1", "250000, localhost"})
    void twentyEndpointsThatHangOnOneHostDelayNoOther(int messageBytes, String otherHost) {
        String stuck = createTopic("stuck-" + messageBytes, Map.of());
        String other = createTopic("other-" + messageBytes, Map.of());
        try (Receiver hanging = new Receiver();
                Receiver working = new Receiver()) {
            subscribe(
                    stuck,
                    hanging,
                    IntStream.range(0, 20)
                            .mapToObj(i -> hanging.url() + "/" + i)
                            .toList());
            subscribe(other, working, List.of("http://" + otherHost + ":" + working.port()));
            hanging.answering(post -> {
                new CountDownLatch(1).await();
                return 204;
            });
            for (int i = 0; i < 16; i++) {
                publish(stuck, "x".repeat(messageBytes));
            }
            await().until(() -> !hanging.posts().isEmpty());

            publish(other, "x".repeat(messageBytes));

            await().until(() -> !working.posts().isEmpty());
            assertThat(hanging.posts().size()).as("of 256 places").isLessThanOrEqualTo(192);
            assertThat(usedBytes()).isPositive();
            sns.deleteTopic(delete -> delete.topicArn(stuck));
        }
    }

    private static String createTopic(String name, Map<String, String> attributes) {
        return sns.createTopic(create -> create.name(name).attributes(attributes))
                .topicArn();
    }

    private static void publish(String topic, String message) {
        sns.publish(publish -> publish.topicArn(topic).message(message));
    }

    /** Subscribes URLs of a receiver, and confirms them. */
    private static void subscribe(String topic, Receiver receiver, List<String> urls) {
        urls.forEach(url -> sns.subscribe(
                subscribe -> subscribe.topicArn(topic).protocol("http").endpoint(url)));
        await().until(() -> receiver.posts().size() == urls.size());
        for (String confirmation : receiver.bodies()) {
            String token =
                    JsonMapper.shared().readTree(confirmation).get("Token").stringValue();
            sns.confirmSubscription(confirm -> confirm.topicArn(topic).token(token));
        }
        receiver.posts().clear();
    }

    @Test
    void peeksAndExportsFitIntoTheHeap() {
        String queueUrl = fill(sqs, "shown");
        MessageAttributeValue attribute = MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(QUOTES.substring(100))
                .build();
        for (int i = 0; i < BATCH; i++) {
            unthrottled(() -> sqs.sendMessage(
                    send -> send.queueUrl(queueUrl).messageBody("small").messageAttributes(Map.of("a", attribute))));
        }
        String peek = "/_aws/sqs/messages?QueueUrl=" + queueUrl;
        String export = "/_polyqueue/queues/shown/export";
        assertThat(get(peek).body()).contains("&quot;");
        await().until(() -> usedBytes() == 0);
        assertThat(get(export).body().lines().count()).isEqualTo(2 * BATCH);

        neverRead(server, peek);
        neverRead(server, export);

        await("the beginning of all responses").until(() -> connections.stream().allMatch(RawConnection::hasResponded));
    }

    @Test
    void requestsThatGrowWhenTheyAreParsedAreRefused() throws IOException {
        assertThat(post(json("ListQueues"), "{\"a\":[" + "{},".repeat(5 * MIB) + "{}]}"))
                .contains("SerializationException");

        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(("{\"QueueUrl\":\"none\",\"MessageBody\":\"" + "x".repeat(15 * MIB) + "\"}")
                    .getBytes(StandardCharsets.UTF_8));
        }
        HttpRequest request = json("SendMessage")
                .header("Content-Encoding", "gzip")
                .POST(BodyPublishers.ofByteArray(compressed.toByteArray()))
                .build();
        assertThat(onEachClient(
                        () -> assertThat(Http.send(request).statusCode()).isBetween(400, 403)))
                .succeedsWithin(MAX_WAIT);
    }

    @Test
    void aCompressedPolicyOfMillionsOfObjectsIsRefused() throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(("Action=CreateTopic&Name=topic&Attributes.entry.1.key=Policy&Attributes.entry.1.value=["
                            + "{},".repeat(5_000_000) + "{}]")
                    .getBytes(StandardCharsets.UTF_8));
        }

        HttpResponse<String> response = Http.send(request("/")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Content-Encoding", "gzip")
                .POST(BodyPublishers.ofByteArray(compressed.toByteArray()))
                .build());

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("Policy", "must not be larger than 256 KB");
    }

    @Test
    void aTraceHeaderThatNoReceiveCouldReturnIsRefused() {
        String queueUrl = Clients.createQueue(sqs, "traced");
        String message = """
                {"QueueUrl": "%s", "MessageBody": "text",
                 "MessageSystemAttributes": {"AWSTraceHeader": {"DataType": "String", "StringValue": "%s"}}}""";

        assertThat(post(json("SendMessage"), message.formatted(queueUrl, "x".repeat(8_000_000))))
                .contains("InvalidParameterValue", "The trace header must not be longer than 16384 bytes");
        assertThat(post(json("SendMessage"), message.formatted(queueUrl, "x".repeat(16_384))))
                .contains("MessageId");
        assertThat(receive(queueUrl)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"standard", "fair", "ordered.fifo"})
    void aStoredMessageThatIsTooLargeBlocksNoOthers(String name) {
        boolean fifo = name.endsWith(".fifo");
        String queueUrl = sqs.createQueue(create -> create.queueName(name)
                        .attributesWithStrings(
                                fifo ? Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true") : Map.of()))
                .queueUrl();
        for (String body : List.of("oversized", "first", "second")) {
            sqs.sendMessage(send ->
                    send.queueUrl(queueUrl).messageBody(body).messageGroupId(name.equals("standard") ? null : body));
        }
        enlargeStoredMessages();

        for (String peek : List.of(
                "/_aws/sqs/messages?QueueUrl=" + queueUrl,
                "/_polyqueue/queues/" + name + "/messages",
                "/_polyqueue/queues/" + name + "/export")) {
            assertThat(get(peek).body()).hasSizeLessThan(MIB).contains("first", "second");
        }
        assertThat(Stream.generate(() -> sqs.receiveMessage(receive -> receive.queueUrl(queueUrl)))
                        .limit(3)
                        .flatMap(response -> response.messages().stream()))
                .extracting(Message::body)
                .containsExactly("first", "second");
        assertThat(Clients.messagesIn(sqs, queueUrl)).isEqualTo(3);
    }

    @Test
    void aStoredMessageThatIsTooLargeBlocksNoOthersInMns() {
        Http.send(mns("/queues/mns").PUT(BodyPublishers.noBody()).build());
        for (String body : List.of("oversized", "first")) {
            post(mns("/queues/mns/messages"), "<Message><MessageBody>" + body + "</MessageBody></Message>");
        }
        enlargeStoredMessages();

        for (String query : List.of("?peekonly=true", "")) {
            assertThat(Http.send(mns("/queues/mns/messages" + query).build()).body())
                    .hasSizeLessThan(MIB)
                    .contains("first");
        }
    }

    @Test
    void aStoredMessageThatIsTooLargeBlocksNoOthersInOci() {
        post(jsonTo("/20210201/queues"), "{\"displayName\": \"oci\", \"compartmentId\": \"any\"}");
        String messages = "/20210201/queues/%s/messages"
                .formatted(JsonMapper.shared()
                        .readTree(get("/20210201/queues?compartmentId=any").body())
                        .at("/items/0/id")
                        .stringValue());
        post(jsonTo(messages), "{\"messages\": [{\"content\": \"oversized\"}, {\"content\": \"first\"}]}");
        enlargeStoredMessages();

        assertThat(get(messages + "?timeoutInSeconds=0").body())
                .hasSizeLessThan(MIB)
                .contains("first");
    }

    /** No API accepts such a message, so only the database can make one. */
    private static void enlargeStoredMessages() {
        for (String table : List.of("delivery", "fifo_delivery")) {
            database.jdbc()
                    .update("UPDATE %s SET body = convert_to(repeat('x', 8000000), 'UTF8') WHERE body = 'oversized'"
                            .formatted(table));
        }
    }

    private static HttpRequest.Builder mns(String path) {
        return request(path).header("x-mns-version", "2015-06-06");
    }

    private static HttpRequest.Builder jsonTo(String path) {
        return request(path).header("Content-Type", "application/json");
    }

    @Test
    void errorsQuoteOnlyPartOfALongValue() {
        String quotes = QUOTES.repeat(15);
        HttpRequest.Builder form =
                request("/_aws/sqs/messages").header("Content-Type", "application/x-www-form-urlencoded");
        assertThat(post(form, "Action=" + quotes))
                .contains("is not valid for this endpoint")
                .hasSizeLessThan(MIB);
        assertThat(post(form, "a=&".repeat(5 * MIB))).contains("<Code>").hasSizeLessThan(MIB);
    }

    @Test
    void anOutOfMemoryErrorEndsTheProcessAndItsDatabase() {
        Map<String, String> tooGenerous = Map.of("POLYQUEUE_MEMORY_BUDGET", "100GB", "_JAVA_OPTIONS", "-Xmx256m");
        try (ServerProcess doomed = ServerProcess.start(DataDirectory.fresh(), tooGenerous);
                SqsClient client = Clients.sqs(doomed.url())) {
            ProcessHandle postgres = ProcessHandle.of(doomed.postgresPid()).orElseThrow();

            neverRead(doomed, receiveAsXml(fill(client, "unread")));

            await("the end of the server").until(() -> !doomed.isAlive());
            assertThat(doomed.awaitExit()).isEqualTo(3);
            assertThat(doomed.output()).contains("Exiting because Java is out of memory");
            // Without a command, it has ended and only waits for a parent to collect its status
            await("the end of PostgreSQL").until(() -> postgres.info().command().isEmpty());
        }
    }

    private CompletableFuture<Void> onEachClient(Runnable client) {
        return CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(client, threads))
                .limit(CLIENTS)
                .toArray(CompletableFuture[]::new));
    }

    /** Creates a queue with a full batch of messages that escape badly, and returns its URL. */
    private static String fill(SqsClient client, String name) {
        String queueUrl = Clients.createQueue(client, name);
        for (int i = 0; i < BATCH; i++) {
            send(client, queueUrl, QUOTES);
        }
        return queueUrl;
    }

    private static String send(SqsClient client, String queueUrl, String body) {
        return unthrottled(
                        () -> client.sendMessage(send -> send.queueUrl(queueUrl).messageBody(body)))
                .messageId();
    }

    private static List<Message> receive(String queueUrl) {
        return unthrottled(() -> sqs.receiveMessage(receive -> receive.queueUrl(queueUrl)
                        .maxNumberOfMessages(BATCH)
                        .visibilityTimeout(600)
                        .waitTimeSeconds(1)))
                .messages();
    }

    /** Repeats a call while the SDK regards its error as throttling. Any other error fails the test. */
    private static <T> T unthrottled(Supplier<T> call) {
        return await().atMost(MAX_WAIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsMatching(
                        failure -> failure instanceof AwsServiceException error && error.isThrottlingException())
                .until(call::get, result -> true);
    }

    /** The messages stay visible, so that every consumer gets them. */
    private static String receiveAsXml(String queueUrl) {
        return "/?Action=ReceiveMessage&MaxNumberOfMessages=10&VisibilityTimeout=0&WaitTimeSeconds=20&QueueUrl="
                + queueUrl;
    }

    /** Connects first, because the server may not live long. */
    private void neverRead(ServerProcess target, String path) {
        List<RawConnection> added = Stream.generate(() -> new RawConnection(target.url()))
                .limit(2 * CLIENTS)
                .toList();
        connections.addAll(added);
        added.forEach(connection -> connection.send(rawGet(path)));
    }

    private static double usedBytes() {
        return gauge("used");
    }

    private static double gauge(String name) {
        return Clients.gauge(server.url(), "polyqueue_memory_budget_" + name + "_bytes");
    }

    private static HttpRequest.Builder request(String path) {
        return Http.request(server.url() + path).timeout(MAX_WAIT);
    }

    private static HttpRequest.Builder json(String action) {
        return request("/")
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS." + action);
    }

    private static HttpResponse<String> get(String path) {
        return Http.send(request(path).build());
    }

    private static String post(HttpRequest.Builder request, String body) {
        return Http.send(request.POST(BodyPublishers.ofString(body)).build()).body();
    }
}
