package dev.polyqueue.admin.testtools;

import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An account of its own on a server, with an SQS client and the test tools. */
public final class TestAccount {

    private static final AtomicLong NUMBERS = new AtomicLong(700_000_000_000L);
    private static final JsonMapper JSON = new JsonMapper();

    public final String number;
    public final SqsClient sqs;
    private final String url;
    private boolean logsIn;

    private TestAccount(String url, String number) {
        this.url = url;
        this.number = number;
        this.sqs = client(url, number, Region.US_EAST_1);
    }

    private static SqsClient client(String url, String number, Region region) {
        return SqsClient.builder()
                .endpointOverride(URI.create(url))
                .region(region)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(number, "secret")))
                .httpClientBuilder(Patience.awsHttpClient())
                .build();
    }

    /** A client for another region, which the caller must close. */
    public SqsClient sqsIn(String region) {
        return client(url, number, Region.of(region));
    }

    void createQueueIn(String region, String name) {
        try (SqsClient client = sqsIn(region)) {
            client.createQueue(request -> request.queueName(name));
        }
    }

    public static TestAccount shared() {
        return on(TestServer.shared());
    }

    public static TestAccount on(TestServer server) {
        return on(server, Long.toString(NUMBERS.incrementAndGet()));
    }

    /** An account that exists only once, on the test's own server. */
    public static TestAccount on(TestServer server, String number) {
        return new TestAccount(server.url(), number);
    }

    /** Makes the requests to the test tools log in, which a server with keys requires. */
    TestAccount asOperator() {
        logsIn = true;
        return this;
    }

    /** A response of the test tools. */
    public record Reply(int status, JsonNode body) {

        public JsonNode at(String pointer) {
            return body.at(pointer);
        }
    }

    /** @param path below {@code /_polyqueue/}, with the query; gets the account unless it has one */
    public Reply get(String path) {
        return request("GET", path, "");
    }

    public Reply post(String path, String json) {
        return request("POST", path, json);
    }

    public Reply request(String method, String path, String json) {
        return begin(method, path, json).join();
    }

    CompletableFuture<Reply> begin(String method, String path, String json) {
        String own = path.contains("account=") ? "" : (path.contains("?") ? "&" : "?") + "account=" + number;
        HttpRequest.Builder request = Http.request(url + "/_polyqueue/" + path + own)
                .header("Content-Type", "application/json")
                .method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json));
        if (logsIn) {
            request.header("Authorization", TestUsers.basic(TestUsers.OPERATOR));
        }
        return Http.sendAsync(request)
                .thenApply(response -> new Reply(
                        response.statusCode(),
                        response.body().isEmpty() ? JSON.createObjectNode() : JSON.readTree(response.body())));
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    String createQueue(String name) {
        return createQueue(name, Map.of());
    }

    String createQueue(String name, Map<QueueAttributeName, String> attributes) {
        return sqs.createQueue(request -> request.queueName(name).attributes(attributes))
                .queueUrl();
    }

    public String send(String queue, String body) {
        return sqs.sendMessage(request -> request.queueUrl(queue).messageBody(body))
                .messageId();
    }

    public List<Message> receive(String queue) {
        return sqs.receiveMessage(request -> request.queueUrl(queue).maxNumberOfMessages(10))
                .messages();
    }

    /** Waits for messages for the longest possible time. */
    public CompletableFuture<List<Message>> beginReceive(String queue) {
        return Background.call(
                () -> sqs.receiveMessage(request -> request.queueUrl(queue).waitTimeSeconds(20))
                        .messages());
    }

    void delete(String queue, Message message) {
        sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(message.receiptHandle()));
    }

    /** Returns when a receive waits for messages of one of the account's queues. */
    public void awaitWaitingReceive(TestServer server) {
        Awaitility.await()
                .until(() -> server.bean(QueueService.class).ofAccount(number).stream()
                        .anyMatch(queue -> !server.bean(ReceiverRegistry.class)
                                .waiting(queue)
                                .isEmpty()));
    }

    /**
     * Adds a fault, and returns its ID.
     *
     * @param json with single quotes
     */
    String inject(String json) {
        Reply reply = post("faults", json.replace('\'', '"'));
        Assertions.assertThat(reply.status()).as("%s", reply).isEqualTo(201);
        return reply.at("/id").stringValue();
    }

    /** The requests that a query selects, which must be as many as it expects. */
    List<JsonNode> requests(String query) {
        Reply reply = get("requests?" + query);
        Assertions.assertThat(reply.status()).as("%s", reply).isEqualTo(200);
        return reply.at("/requests").valueStream().toList();
    }
}
