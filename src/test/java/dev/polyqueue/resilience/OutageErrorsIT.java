package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Without its database, the server responds with an error that SDKs retry, and that reveals nothing about its
 * internals.
 */
@Slow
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

    private CompletableFuture<HttpResponse<String>> call(TestServer server, String action, String body) {
        return Http.sendAsync(Http.request(server.url())
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS." + action)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }
}
