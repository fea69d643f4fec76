package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.MessageMetadata;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.model.UpdateMessageDetails;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import com.oracle.bmc.queue.requests.UpdateMessageRequest;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.platform.database.CommandSettings;
import dev.polyqueue.platform.database.DatabaseCommands;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** With keys and without the test tools, every server names the causes of dead letters, also after a restore. */
@Extended
class HostedCausesIT {

    private static final String QUEUES = """
            sqs:
              queues:
                - {name: sqs, VisibilityTimeout: 300, deadLetterQueue: {name: dead, maxReceiveCount: 2}}
                - {name: dead}
                - name: sqs.fifo
                  FifoQueue: true
                  ContentBasedDeduplication: true
                  VisibilityTimeout: 300
                  deadLetterQueue: {name: dead.fifo, maxReceiveCount: 2}
                - {name: dead.fifo, FifoQueue: true}
            oci:
              compartmentId: shop
              queues:
                - {displayName: oci, visibilityInSeconds: 300, deadLetterQueueDeliveryCount: 2}
                - displayName: oci-fifo
                  queueType: FIFO
                  fifoConfig: {isContentBasedDedupEnabled: true}
                  visibilityInSeconds: 300
                  deadLetterQueueDeliveryCount: 2
            mns:
              queues:
                - {name: mns, VisibilityTimeout: 300, DlqPolicy: {DeadLetterTargetQueue: dead, MaxReceiveCount: 2}}
                - {name: dead}
                - name: mns-fifo
                  QueueType: fifo
                  VisibilityTimeout: 300
                  DlqPolicy: {DeadLetterTargetQueue: dead-fifo, MaxReceiveCount: 2}
                - {name: dead-fifo, QueueType: fifo}
            """;

    private static final String NO_TEST_TOOLS = "polyqueue.test-tools=false";

    private static final String KEYS = """
            sqs: [{id: KEY, secret: secret, name: billing}]
            oci: [{id: '%s', publicKeyFile: oci.pem, name: billing}]
            mns: [{id: KEY, secret: secret, name: billing}]
            """.formatted(Clients.caller().getKeyId());

    /** @param deadLetterQueue null in OCI, where they stay in the queue */
    private record Source(String api, String name, @Nullable String deadLetterQueue) {}

    private static final List<Source> SOURCES = List.of(
            new Source("SQS", "sqs", "dead"),
            new Source("SQS", "sqs.fifo", "dead.fifo"),
            new Source("OCI", "oci", null),
            new Source("OCI", "oci-fifo", null),
            new Source("MNS", "mns", "dead"),
            new Source("MNS", "mns-fifo", "dead-fifo"));

    @TempDir
    private Path directory;

    @Test
    void aPoisonMessageASlowConsumerAndAReleasingOneAreToldApart() throws Exception {
        Files.writeString(directory.resolve("oci.pem"), Clients.PUBLIC_KEY);
        String keys = "polyqueue.keys-file=" + Files.writeString(directory.resolve("keys.yaml"), KEYS + TestUsers.YAML);
        String queues = "polyqueue.queues=" + Files.writeString(directory.resolve("queues.yaml"), QUEUES);
        TestDatabase database = TestPostgres.newDatabase();
        List<Map<String, String>> pages;

        try (TestServer first = TestServer.on(database, keys, NO_TEST_TOOLS, queues);
                TestServer second = TestServer.on(database, keys, NO_TEST_TOOLS)) {
            assertThat(first.beans(MessageHistory.class)).isEmpty();
            for (Source source : SOURCES) {
                plant(source, first, second);
                assertCauses(source, first);
                assertThat(console(second, source, source.name, "")
                                .path("deletedLate")
                                .longValue())
                        .as("late deletes in %s", source)
                        .isOne();
            }
            assertThat(request(second, "/actuator/prometheus").body())
                    .containsPattern("polyqueue_deleted_late_messages_total\\{.*queue=\"sqs\".*} 1.0");
            pages = pages(first);
            assertThat(pages(second)).isEqualTo(pages);
        }

        try (TestServer restored = TestServer.on(restoredCopyOf(database), keys, NO_TEST_TOOLS)) {
            SOURCES.forEach(source -> assertCauses(source, restored));
            assertThat(pages(restored)).isEqualTo(pages);
        }
    }

    /** The servers take turns, so that neither sees a message's whole story. */
    private static void plant(Source source, TestServer first, TestServer second) throws Exception {
        String account = listed(first, source).path("account").stringValue();
        try (Consumer one = consumer(source, first);
                Consumer other = consumer(source, second)) {
            for (String body : List.of("poison", "slow", "releasing")) {
                one.send(body);
                String handle = "";
                for (Consumer consumer : List.of(other, one)) {
                    handle = consumer.receive().orElseThrow();
                    if (body.equals("releasing")) {
                        consumer.release(handle);
                    }
                    for (TestServer server : List.of(first, second)) {
                        server.bean(ClockRegistry.class).advance(account, Duration.ofMinutes(6));
                    }
                }
                assertThat(one.receive()).isEmpty();
                if (body.equals("slow")) {
                    String late = handle;
                    var unused = catchThrowable(() -> other.delete(late)); // some APIs refuse it
                }
            }
        }
    }

    private static void assertCauses(Source source, TestServer server) {
        String released = source.api.equals("MNS") ? "timeoutChanged" : "released";
        Map.of("poison", "noResponse", "slow", "lateDelete", "releasing", released)
                .forEach((body, cause) -> {
                    JsonNode found = deadLetters(server, source, "/messages?cause=" + cause);
                    assertThat(found.at("/messages").findValuesAsString("body"))
                            .as("%s in %s", cause, source)
                            .containsExactly(body);
                    JsonNode page = page(server, source, found.at("/messages/0"));
                    assertThat(page.at("/cause/kind").stringValue()).isEqualTo(cause);
                    assertThat(page.at("/attempts").findValuesAsString("consumer"))
                            .containsExactly("billing", "billing");
                    assertThat(page.at("/attempts/1").has("deadLettered")).isTrue();
                    assertThat(page.at("/attempts/1").has("lateDelete")).isEqualTo(body.equals("slow"));
                });
        assertThat(deadLetters(server, source, "/dead-letters").at("/kinds").findValuesAsString("kind"))
                .containsExactlyInAnyOrder("noResponse", "lateDelete", released);
    }

    /** For each source, the cause and the attempts of its dead letters, by body. */
    private static List<Map<String, String>> pages(TestServer server) {
        return SOURCES.stream()
                .map(source -> {
                    Map<String, String> pages = new TreeMap<>();
                    for (JsonNode message :
                            deadLetters(server, source, "/messages").at("/messages")) {
                        JsonNode page = page(server, source, message);
                        pages.put(page.path("body").stringValue(), page.path("cause") + " " + page.path("attempts"));
                    }
                    return pages;
                })
                .toList();
    }

    private TestDatabase restoredCopyOf(TestDatabase database) {
        TestDatabase copy = TestPostgres.newDatabase();
        Path file = directory.resolve("backup");
        try (DatabaseCommands from = new DatabaseCommands(CommandSettings.settings(database));
                DatabaseCommands to = new DatabaseCommands(CommandSettings.settings(copy));
                Progress progress = new Progress(new PrintWriter(Writer.nullWriter()))) {
            from.backup(file, progress);
            to.restore(file, progress);
        }
        return copy;
    }

    private static JsonNode page(TestServer server, Source source, JsonNode message) {
        return deadLetters(server, source, "/messages/" + message.path("key").stringValue());
    }

    private static JsonNode deadLetters(TestServer server, Source source, String path) {
        return source.deadLetterQueue == null
                ? console(server, source, source.name, withParameter(path, "group=primary-dlq"))
                : console(server, source, source.deadLetterQueue, path);
    }

    private static JsonNode console(TestServer server, Source source, String queue, String path) {
        String key =
                source.api.equals("OCI") ? listed(server, source).path("key").stringValue() : queue;
        return json(server, "/_polyqueue/queues/" + key + withParameter(path, "api=" + source.api));
    }

    private static String withParameter(String path, String parameter) {
        return path + (path.contains("?") ? "&" : "?") + parameter;
    }

    private static JsonNode listed(TestServer server, Source source) {
        return json(server, "/_polyqueue/queues")
                .at("/queues")
                .valueStream()
                .filter(queue -> queue.path("name").stringValue().equals(source.name))
                .findFirst()
                .orElseThrow();
    }

    private static JsonNode json(TestServer server, String path) {
        HttpResponse<String> response = request(server, path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    private static HttpResponse<String> request(TestServer server, String path) {
        return Http.send(Http.request(server.url() + path).header("Authorization", TestUsers.basic(TestUsers.VIEWER)));
    }

    /** One queue through an official SDK. */
    private interface Consumer extends AutoCloseable {
        void send(String body);

        Optional<String> receive() throws Exception;

        /** Sets the shortest visibility timeout that the API has. */
        void release(String handle) throws Exception;

        void delete(String handle) throws Exception;

        @Override
        void close();
    }

    private static Consumer consumer(Source source, TestServer server) {
        return switch (source.api) {
            case "SQS" -> {
                SqsClient sqs = SqsClient.builder()
                        .endpointOverride(URI.create(server.url()))
                        .region(Region.US_EAST_1)
                        .credentialsProvider(
                                StaticCredentialsProvider.create(AwsBasicCredentials.create("KEY", "secret")))
                        .httpClientBuilder(Patience.awsHttpClient())
                        .build();
                yield new SqsConsumer(
                        sqs,
                        sqs.getQueueUrl(request -> request.queueName(source.name))
                                .queueUrl());
            }
            case "OCI" -> {
                try (QueueAdminClient admin = Clients.admin(server.url())) {
                    ListQueuesRequest named = ListQueuesRequest.builder()
                            .compartmentId("shop")
                            .displayName(source.name)
                            .build();
                    String id = admin.listQueues(named)
                            .getQueueCollection()
                            .getItems()
                            .getFirst()
                            .getId();
                    yield new OciConsumer(Clients.data(server.url()), id);
                }
            }
            default -> new MnsConsumer(Mns.client(server.url(), SignVersion.V2, "KEY", "secret"), source.name);
        };
    }

    private record SqsConsumer(SqsClient sqs, String url) implements Consumer {
        @Override
        public void send(String body) {
            sqs.sendMessage(request ->
                    request.queueUrl(url).messageBody(body).messageGroupId(url.endsWith("fifo") ? "group" : null));
        }

        @Override
        public Optional<String> receive() {
            return sqs.receiveMessage(request -> request.queueUrl(url)).messages().stream()
                    .map(message -> message.receiptHandle())
                    .findFirst();
        }

        @Override
        public void release(String handle) {
            sqs.changeMessageVisibility(
                    request -> request.queueUrl(url).receiptHandle(handle).visibilityTimeout(0));
        }

        @Override
        public void delete(String handle) {
            sqs.deleteMessage(request -> request.queueUrl(url).receiptHandle(handle));
        }

        @Override
        public void close() {
            sqs.close();
        }
    }

    private record OciConsumer(QueueClient oci, String id) implements Consumer {
        @Override
        public void send(String body) {
            PutMessagesDetailsEntry entry = PutMessagesDetailsEntry.builder()
                    .content(body)
                    .metadata(MessageMetadata.builder().channelId("channel").build())
                    .build();
            oci.putMessages(PutMessagesRequest.builder()
                    .queueId(id)
                    .putMessagesDetails(PutMessagesDetails.builder()
                            .messages(List.of(entry))
                            .build())
                    .build());
        }

        @Override
        public Optional<String> receive() {
            GetMessagesRequest request =
                    GetMessagesRequest.builder().queueId(id).timeoutInSeconds(0).build();
            return oci.getMessages(request).getGetMessages().getMessages().stream()
                    .map(message -> message.getReceipt())
                    .findFirst();
        }

        @Override
        public void release(String handle) {
            oci.updateMessage(UpdateMessageRequest.builder()
                    .queueId(id)
                    .messageReceipt(handle)
                    .updateMessageDetails(UpdateMessageDetails.builder()
                            .visibilityInSeconds(0)
                            .build())
                    .build());
        }

        @Override
        public void delete(String handle) {
            oci.deleteMessage(DeleteMessageRequest.builder()
                    .queueId(id)
                    .messageReceipt(handle)
                    .build());
        }

        @Override
        public void close() {
            oci.close();
        }
    }

    private record MnsConsumer(MNSClient mns, String name) implements Consumer {
        private CloudQueue queue() {
            return mns.getQueueRef(name);
        }

        @Override
        public void send(String body) {
            Message message = new Message();
            message.setMessageBodyAsRawString(body);
            if (name.endsWith("fifo")) {
                message.setMessageGroupId("group");
            }
            queue().putMessage(message);
        }

        @Override
        public Optional<String> receive() throws Exception {
            return Optional.ofNullable(queue().popMessage()).map(Message::getReceiptHandle);
        }

        @Override
        public void release(String handle) throws Exception {
            queue().changeMessageVisibilityTimeout(handle, 1);
        }

        @Override
        public void delete(String handle) throws Exception {
            queue().deleteMessage(handle);
        }

        @Override
        public void close() {
            mns.close();
        }
    }
}
