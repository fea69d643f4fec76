package dev.polyqueue.admin.console;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The console's requests, and an SQS account of its own to prepare what they show. */
final class ConsoleClient {

    private static final AtomicLong NUMBERS = new AtomicLong(800_000_000_000L);

    final String account = Long.toString(NUMBERS.incrementAndGet());
    final SqsClient sqs;
    private final String url;

    ConsoleClient(TestServer server) {
        this.url = server.url();
        this.sqs = SqsClient.builder()
                .endpointOverride(URI.create(url))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(account, "secret")))
                .httpClientBuilder(Patience.awsHttpClient())
                .build();
    }

    String createQueue(String name, Map<QueueAttributeName, String> attributes) {
        return sqs.createQueue(queue -> queue.queueName(name).attributes(attributes))
                .queueUrl();
    }

    String createQueue(String name) {
        return createQueue(name, Map.of());
    }

    /** Creates a queue whose messages are dead after one receive. */
    String createQueueWithDeadLetters(String name, String deadLetterQueue) {
        String policy = "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:%s:%s\",\"maxReceiveCount\":1}"
                .formatted(account, deadLetterQueue);
        return createQueue(name, Map.of(QueueAttributeName.REDRIVE_POLICY, policy));
    }

    /** Creates a FIFO queue with messages in the group Ada. */
    String createFifoQueue(String name, String... bodies) {
        String queue = createQueue(
                name,
                Map.of(QueueAttributeName.FIFO_QUEUE, "true", QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true"));
        for (String body : bodies) {
            sqs.sendMessage(message -> message.queueUrl(queue).messageBody(body).messageGroupId("Ada"));
        }
        return queue;
    }

    /** Creates both queues, and returns the URL of the first, from which the messages have moved to the second. */
    String createDeadLetters(String name, String deadLetterQueue, String... bodies) {
        createQueue(deadLetterQueue);
        String queue = createQueueWithDeadLetters(name, deadLetterQueue);
        send(queue, bodies);
        deadLetterAll(queue, deadLetterQueue, bodies.length);
        return queue;
    }

    void deadLetterAll(String queue, String deadLetterQueue, int expected) {
        await().until(() -> {
            sqs.receiveMessage(
                    request -> request.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(0));
            return bodies(deadLetterQueue).size() == expected;
        });
    }

    /** Sends "order 0", "order 1" and so on. */
    void sendMany(String name, int number) {
        String queue = urlOf(name);
        for (int start = 0; start < number; start += 10) {
            List<SendMessageBatchRequestEntry> entries = IntStream.range(start, Math.min(number, start + 10))
                    .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                            .id("m" + i)
                            .messageBody("order " + i)
                            .build())
                    .toList();
            sqs.sendMessageBatch(request -> request.queueUrl(queue).entries(entries));
        }
    }

    /** Receives messages with all their attributes, and hides them for the rest of the test. */
    List<Message> receive(String queue, int limit) {
        return sqs.receiveMessage(request -> request.queueUrl(queue)
                        .maxNumberOfMessages(limit)
                        .visibilityTimeout(600)
                        .messageAttributeNames("All")
                        .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                .messages();
    }

    List<String> bodies(String name) {
        return get("/" + name + "/messages")
                .at("/messages")
                .valueStream()
                .map(message -> message.at("/body").stringValue())
                .toList();
    }

    /** The address of a queue's page, after {@code #/}. */
    String pathOf(String name) {
        JsonNode queue = get("/" + name);
        return Stream.of("api", "account", "region", "key")
                .map(part -> queue.get(part).stringValue())
                .collect(Collectors.joining("/"));
    }

    void send(String queue, String... bodies) {
        for (String body : bodies) {
            sqs.sendMessage(message -> message.queueUrl(queue).messageBody(body));
        }
    }

    void sendWithAttribute(String queue, String body, String attribute, String value) {
        sqs.sendMessage(message -> message.queueUrl(queue)
                .messageBody(body)
                .messageAttributes(Map.of(
                        attribute,
                        MessageAttributeValue.builder()
                                .dataType("String")
                                .stringValue(value)
                                .build())));
    }

    /** @param path below {@code /_polyqueue/queues}, with the query; gets the account */
    JsonNode get(String path) {
        HttpResponse<String> response = request("GET", withAccount(path), Map.of());
        if (response.statusCode() != 200) {
            throw new AssertionError(response.statusCode() + " " + response.body());
        }
        return JsonMapper.shared().readTree(response.body());
    }

    int status(String method, String path) {
        return request(method, withAccount(path), Map.of()).statusCode();
    }

    /** Sends a body in JSON. The response is that of the server, whatever its status. */
    JsonNode post(String path, String body) {
        return JsonMapper.shared()
                .readTree(Http.send(Http.request(url + withAccount(path))
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(body)))
                        .body());
    }

    private String withAccount(String path) {
        String own = path.contains("account=") ? "" : (path.contains("?") ? "&" : "?") + "account=" + account;
        return "/_polyqueue/queues" + path + own;
    }

    HttpResponse<String> request(String method, String path, Map<String, String> headers) {
        HttpRequest.Builder request = Http.request(url + path).method(method, BodyPublishers.noBody());
        headers.forEach(request::header);
        return Http.send(request);
    }

    /** @param path with the query; gets no account */
    HttpResponse<String> sendJson(String method, String path, String body) {
        return Http.send(Http.request(url + path)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)));
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Creates the queues and topics of a queue file in the account. */
    void declare(String queueFile) {
        String body = JsonMapper.shared().writeValueAsString(Map.of("queues", queueFile));
        HttpResponse<String> response = sendJson("PUT", "/_polyqueue/accounts/" + account, body);
        if (response.statusCode() >= 300) {
            throw new AssertionError(response.body());
        }
    }

    /** @param path below {@code /_polyqueue}, with the query; gets the account */
    JsonNode read(String path) {
        String query = (path.contains("?") ? "&" : "?") + "account=" + account;
        HttpResponse<String> response = request("GET", "/_polyqueue" + path + query, Map.of());
        if (response.statusCode() != 200) {
            throw new AssertionError(response.statusCode() + " " + response.body());
        }
        return JsonMapper.shared().readTree(response.body());
    }

    /** Sends messages, and receives and deletes each at once. */
    void passThrough(String queue, String... bodies) {
        for (String body : bodies) {
            send(queue, body);
            String receipt = sqs.receiveMessage(
                            request -> request.queueUrl(queue).waitTimeSeconds(20))
                    .messages()
                    .get(0)
                    .receiptHandle();
            sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(receipt));
        }
    }

    String urlOf(String queue) {
        return sqs.getQueueUrl(request -> request.queueName(queue)).queueUrl();
    }

    /** Like {@link #post}, with any method, and with single quotes in the JSON. */
    HttpResponse<String> change(String method, String path, String json) {
        return sendJson(method, withAccount(path), json.replace('\'', '"'));
    }

    /** A field of the messages in a list. */
    List<String> listed(String field, String path) {
        return get(path)
                .at("/messages")
                .valueStream()
                .map(message -> message.path(field).asString(""))
                .toList();
    }

    /** Sends a request to the account's clock, such as {@code freeze}. */
    void clock(String action, String json) {
        sendJson("POST", "/_polyqueue/clock/" + action + "?account=" + account, json);
    }
}
