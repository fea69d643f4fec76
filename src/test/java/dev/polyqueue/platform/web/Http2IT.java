package dev.polyqueue.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.http.Protocol;
import software.amazon.awssdk.http.ProtocolNegotiation;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageResponse;

/** Clients that use or prefer HTTP/2. */
class Http2IT {

    private static final int MESSAGES = 8;

    private final TestServer server = TestServer.shared();

    /** Several large responses at once need flow control, on one connection. */
    @Test
    void largeMessagesCanBeReceivedAtTheSameTimeOverHttp2() {
        try (SqsAsyncClient sqs = SqsAsyncClient.builder()
                .endpointOverride(URI.create(server.url()))
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .httpClient(NettyNioAsyncHttpClient.builder()
                        .protocol(Protocol.HTTP2)
                        .protocolNegotiation(ProtocolNegotiation.ASSUME_PROTOCOL)
                        .maxConcurrency(MESSAGES)
                        .build())
                .build()) {
            String body = "x".repeat(900_000);
            String url = sqs.createQueue(request -> request.queueName("http2"))
                    .join()
                    .queueUrl();
            join(IntStream.range(0, MESSAGES)
                    .mapToObj(i ->
                            sqs.sendMessage(request -> request.queueUrl(url).messageBody(body)))
                    .toList());

            List<ReceiveMessageResponse> received = join(IntStream.range(0, MESSAGES)
                    .mapToObj(i -> sqs.receiveMessage(
                            request -> request.queueUrl(url).waitTimeSeconds(20).maxNumberOfMessages(1)))
                    .toList());

            assertThat(received)
                    .allSatisfy(response -> assertThat(response.messages())
                            .singleElement()
                            .satisfies(message -> assertThat(message.body()).isEqualTo(body)));
        }
    }

    private static <T> List<T> join(List<CompletableFuture<T>> calls) {
        return calls.stream().map(CompletableFuture::join).toList();
    }

    @Test
    void curlCanUseHttp2ForTheApisAndForPages() throws Exception {
        assertThat(curl("/?Action=ListQueues")).endsWith("2 200");
        assertThat(curl("/_localstack/init/ready")).endsWith("2 200");
    }

    private String curl(String path) throws IOException {
        Process curl;
        try {
            curl = new ProcessBuilder(
                            "curl",
                            "-s",
                            "--http2-prior-knowledge",
                            "-w",
                            "%{http_version} %{http_code}",
                            server.url() + path)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            assumeThat(missing).as("curl").isNull();
            throw missing;
        }
        String output = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeThat(output).as("curl without HTTP/2").doesNotContain("option --http2-prior-knowledge");
        return output;
    }

    /** Java's client asks for an upgrade by default. */
    @Test
    void requestsToUpgradeToHttp2AreAnsweredOverHttp1() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.url()))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("Action=ListQueues&x=" + "x".repeat(100_000)))
                .build();

        HttpResponse<String> answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
    }
}
