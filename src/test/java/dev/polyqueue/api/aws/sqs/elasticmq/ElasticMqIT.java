package dev.polyqueue.api.aws.sqs.elasticmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.provisioning.SdkClients;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import tools.jackson.databind.json.JsonMapper;

/** A server that is started as ElasticMQ is, among the variables of other programs. */
@Extended
class ElasticMqIT {

    private static ServerProcess server;
    private static SqsClient sqs;

    @BeforeAll
    static void start() {
        int port = ServerProcess.freePort();
        server = ServerProcess.start(
                TestPostgres.newDatabase(),
                port,
                Map.of(
                        "STAGE", "ci",
                        "CONFIG_FORCE_queues_forced_delay", "3s",
                        "DEBUG", "1",
                        "SERVICES", "sqs,s3",
                        "DATA_DIR", "/nowhere",
                        "POLYQUEUE_URL", "http://elsewhere",
                        "POLYQUEUE_PORT", "tcp://10.0.0.1:9324",
                        "POLYQUEUE_ORDERS_QUEUE", "orders"),
                List.of(
                        "-Dconfig.file=src/test/resources/queuefile/elasticmq-careless.conf",
                        "-Dconfig.override_with_env_vars=true",
                        "-Drest-sqs.bind-port=" + port));
        sqs = SdkClients.sqs(server.url() + "/sqs", "x", "ap-south-1"); // any region will do
    }

    @AfterAll
    static void stop() {
        sqs.close();
        server.close();
    }

    private static String url(String queue) {
        return server.url() + "/sqs/123456789012/" + queue;
    }

    private static Map<QueueAttributeName, String> attributes(String queue) {
        return SdkClients.attributes(sqs, url(queue));
    }

    private static List<String> urls(String prefix) {
        return sqs.listQueues(list -> list.queueNamePrefix(prefix)).queueUrls();
    }

    @Test
    void aSloppyFileStartsTheServerWithWarnings() {
        assertThat(urls(""))
                .contains(url("misspelled"), url("unitless"), url("undeclared"), url("ordered.fifo"), url("forced"))
                .doesNotContain(url("nowhere"));
        assertThat(attributes("misspelled"))
                .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "30")
                .containsEntry(QueueAttributeName.QUEUE_ARN, "arn:aws:sqs:eu-west-1:123456789012:misspelled");
        assertThat(attributes("unitless"))
                .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "5")
                .containsEntry(QueueAttributeName.DELAY_SECONDS, "0");
        assertThat(attributes("excessive")).containsEntry(QueueAttributeName.DELAY_SECONDS, "900");
        assertThat(attributes("orphan").get(QueueAttributeName.REDRIVE_POLICY)).contains(":undeclared\"", "1000");
        assertThat(sqs.listQueueTags(queue -> queue.queueUrl(url("audit"))).tags())
                .isEqualTo(Map.of("stage", "ci"));
        assertThat(server.output().lines().filter(line -> line.contains(" WARN ")))
                .anyMatch(line -> line.contains("careless.conf:25: ") && line.contains("default-visibility-timeout"))
                .anyMatch(line -> line.contains("delay = 30 has no unit"))
                .anyMatch(line -> line.contains("undeclared, which is not declared"));
    }

    @Test
    void otherProgramsVariablesDoNotInterfere() {
        assertThat(server.output())
                .contains("Ignoring the environment variable POLYQUEUE_ORDERS_QUEUE")
                .doesNotContain("POLYQUEUE_URL", " DEBUG ");
    }

    @Test
    void healthIsOk() {
        HttpResponse<String> health = Http.get(server.url() + "/health");
        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(health.body()).isEqualTo("OK");
    }

    @Test
    void statisticsCountTheMessagesOfEachQueue() {
        String url = sqs.createQueue(queue -> queue.queueName("counted")).queueUrl();
        for (int delay : List.of(0, 0, 0, 600, 600, 600)) {
            sqs.sendMessage(message -> message.queueUrl(url).messageBody("m").delaySeconds(delay));
        }
        sqs.receiveMessage(wanted -> wanted.queueUrl(url).visibilityTimeout(600));

        JsonMapper json = JsonMapper.shared();
        assertThat(json.readTree(Http.get(server.url() + "/statistics/queues").body()))
                .contains(json.readTree("""
                        {"name": "counted", "statistics": {"approximateNumberOfVisibleMessages": 2,
                          "approximateNumberOfInvisibleMessages": 1, "approximateNumberOfMessagesDelayed": 3}}"""));
        assertThat(Http.get(server.url() + "/statistics/queues/counted").body())
                .startsWith("{\"name\":\"counted\",\"attributes\":{")
                .contains("\"ApproximateNumberOfMessages\":\"2\"");
        assertThat(Http.get(server.url() + "/statistics/queues/none").statusCode())
                .isEqualTo(404);
    }

    @Test
    void simultaneousFirstSendsCreateAQueueFromTheTemplate() {
        IntStream.range(0, 4)
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> sqs.sendMessage(
                                message -> message.queueUrl(url("new")).messageBody("first")),
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(attributes("new"))
                .containsEntry(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES, "4")
                .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "7");
        assertThat(attributes("new").get(QueueAttributeName.REDRIVE_POLICY)).contains(":auto-dead\"");
        assertThat(urls("auto-dead")).contains(url("auto-dead"));
        assertThat(sqs.listQueueTags(queue -> queue.queueUrl(url("new"))).tags())
                .isEqualTo(Map.of("stage", "ci"));
        assertThat(sqs.receiveMessage(wanted -> wanted.queueUrl(url("audit"))).messages())
                .extracting(Message::body)
                .containsExactly("first");
    }

    @Test
    void getQueueUrlCreatesAFifoQueueByItsName() {
        assertThat(sqs.getQueueUrl(queue -> queue.queueName("asked.fifo")).queueUrl())
                .isEqualTo(url("asked.fifo"));
        assertThat(urls("asked")).hasSize(1);
        assertThat(attributes("asked.fifo")).containsEntry(QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true");
        assertThat(attributes("asked.fifo").get(QueueAttributeName.REDRIVE_POLICY))
                .contains(":auto-dead.fifo\"");
    }

    @Test
    void invalidNamesAndPeeksCreateNothing() {
        assertThatThrownBy(() -> sqs.getQueueUrl(queue -> queue.queueName("never.valid")))
                .isInstanceOf(QueueDoesNotExistException.class);
        assertThat(Http.get(server.url() + "/_aws/sqs/messages/eu-west-1/123456789012/never")
                        .statusCode())
                .isEqualTo(400);
        assertThat(urls("never")).isEmpty();
    }

    @Test
    void withKeysOnlyThoseWhoMayCreateAQueueDoSoByUsingIt(@TempDir Path folder) throws IOException {
        Path keys = Files.writeString(folder.resolve("keys.yaml"), """
                sqs:
                  - {id: owner, secret: secret, queues: ["own-*"]}
                  - {id: sender, secret: secret, actions: [SendMessage]}
                  - {id: reader, secret: secret}
                """);
        try (TestServer secured =
                        TestServer.start("polyqueue.keys-file=" + keys, "polyqueue.sqs.auto-create-queues=true");
                SqsClient owner = SdkClients.sqs(secured.url(), "owner", "us-east-1");
                SqsClient sender = SdkClients.sqs(secured.url(), "sender", "us-east-1");
                SqsClient reader = SdkClients.sqs(secured.url(), "reader", "us-east-1")) {
            String account = secured.url() + "/000000000000/";
            send(owner, account + "own-1");
            Map.of(account + "other", owner, secured.url() + "/111111111111/own-2", owner, account + "own-3", sender)
                    .forEach((url, client) ->
                            assertThatThrownBy(() -> send(client, url)).isInstanceOf(QueueDoesNotExistException.class));
            assertThat(reader.listQueues().queueUrls()).containsExactly(account + "own-1");

            assertThat(Http.get(secured.url() + "/health").statusCode()).isEqualTo(401);
            assertThat(Http.get(secured.url() + "/statistics/queues").statusCode())
                    .isEqualTo(401);
        }
    }

    private static void send(SqsClient client, String url) {
        client.sendMessage(message -> message.queueUrl(url).messageBody("m"));
    }
}
