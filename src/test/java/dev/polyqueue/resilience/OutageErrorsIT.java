package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Without its database, the server responds with an error that SDKs retry, and that reveals nothing about its
 * internals.
 */
@Extended
class OutageErrorsIT {

    @Test
    void actionsThatNeedTheDatabaseFailWithServiceUnavailable() {
        TestDatabase database = TestPostgres.newDatabase();
        try (TcpProxy network = TcpProxy.to(database);
                TestServer server = TestServer.on(network.route(database), "polyqueue.test-tools=false");
                SqsClient sqs = Clients.sqs(server.url())) {
            String queue = "{\"QueueUrl\":\"" + Clients.createQueue(sqs, "outage") + "\"";

            network.close();

            List<CompletableFuture<HttpResponse<String>>> responses = List.of(
                    call(server, "SendMessage", queue + ",\"MessageBody\":\"probe\"}"),
                    call(server, "ReceiveMessage", queue + "}"),
                    call(server, "GetQueueAttributes", queue + ",\"AttributeNames\":[\"All\"]}"),
                    call(server, "SetQueueAttributes", queue + ",\"Attributes\":{\"VisibilityTimeout\":\"31\"}}"),
                    call(server, "CreateQueue", "{\"QueueName\":\"another\"}"),
                    call(server, "GetQueueUrl", "{\"QueueName\":\"unknown\"}"),
                    call(server, "ListQueues", "{}"));
            assertThat(responses.stream().map(CompletableFuture::join)).allSatisfy(response -> {
                assertThat(response.statusCode())
                        .as(response.request().headers().toString())
                        .isEqualTo(503);
                assertThat(response.headers().firstValue("Content-Type")).hasValue("application/x-amz-json-1.0");
                assertThat(response.body())
                        .matches(
                                "\\{\"__type\":\"com\\.amazon[a-z.]*#ServiceUnavailable\",\"message\":\"[\\w .,;:'-]+\"}");
            });
        }
    }

    /** A scrape reads its meters in hash order. In the worst order, the queues come between the two ages. */
    @Test
    void scrapesReportTheOutageBeforePrometheusGivesUp() {
        TestDatabase database = TestPostgres.newDatabase();
        try (TcpProxy network = TcpProxy.to(database);
                TestServer server = TestServer.on(network.route(database), "polyqueue.metrics.refresh=0s");
                SnsClient sns = Clients.sns(server.url())) {
            String topic = sns.createTopic(create -> create.name("used")).topicArn();
            sns.publish(publish -> publish.topicArn(topic).message("a"));
            sns.createTopic(create -> create.name("another")); // clears the topic cache
            network.close();
            Runnable worstOrder = () -> Stream.of(
                            "metrics/polyqueue.database.oldest.xmin.age",
                            "prometheus?includedNames=polyqueue_queue_messages",
                            "metrics/polyqueue.database.oldest.transaction.age")
                    .forEach(path -> assertThat(
                                    Http.get(server.url() + "/actuator/" + path).statusCode())
                            .isEqualTo(200));

            // A busy machine gets another try, but only after the earlier queries have ended.
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(
                                    CompletableFuture.allOf(Background.run(worstOrder), Background.run(worstOrder)))
                            .succeedsWithin(Duration.ofSeconds(10)));
            await().until(() -> Clients.gauge(server.url(), "polyqueue_database_available") == 0);

            // The two queries above may take four seconds each, which leaves two for the topics.
            String topics = server.url() + "/actuator/prometheus?includedNames=polyqueue_topic_pushes";
            await().untilAsserted(() -> assertThat(
                            Background.call(() -> Http.get(topics).body()))
                    .succeedsWithin(Duration.ofSeconds(2))
                    .asString()
                    .contains("topic=\"used\""));
        }
    }

    private CompletableFuture<HttpResponse<String>> call(TestServer server, String action, String body) {
        return Http.sendAsync(Http.request(server.url())
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS." + action)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }
}
