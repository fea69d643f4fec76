package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.PathSpellings;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestCertificate;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** What is refused stays refused, however its path is spelled and whichever way it takes into the server. */
@Slow
class AccessBypassIT {

    private static final String BODY = "confidential";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String READ = "GET /_polyqueue/queues/q/messages";
    private static final List<String> READS =
            List.of(READ, "GET /_polyqueue/queues/q/export", "HEAD /_polyqueue/server");
    private static final List<String> CHANGES = List.of(
            "POST /_polyqueue/queues/q/purge?account=000000000000", "DELETE /_polyqueue/queues/q?account=000000000000");
    private static final List<String> PAGES = List.of("GET /console/", "GET /console/app.js");
    private static final List<String> TEST_TOOLS = List.of(
            "GET /_polyqueue/events?account=000000000000",
            "GET /_polyqueue/faults?account=000000000000",
            "GET /_polyqueue/warnings?account=000000000000",
            "POST /_polyqueue/teardown?account=000000000000",
            "POST /_polyqueue/finish?account=000000000000",
            "POST /_polyqueue/reset?account=000000000000");

    private static final List<String> CHANGES_BY_TESTS = List.of(
            "POST /_polyqueue/reset?account=000000000000",
            "POST /_polyqueue/accounts",
            "DELETE /_polyqueue/accounts/default",
            "DELETE /_polyqueue/triggers/1?account=000000000000",
            "POST /_polyqueue/clock/freeze?account=000000000000");

    @TempDir
    static Path directory;

    private static TestCertificate certificate;

    /** Has a certificate, and no other setting. */
    private static TestServer unsecured;

    @BeforeAll
    static void startWithCertificate() throws Exception {
        certificate = TestCertificate.create(directory, "EC");
        certificate.write(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        unsecured = start();
    }

    @AfterAll
    static void stop() {
        unsecured.close();
    }

    private static TestServer start(String... settings) {
        Stream<String> tls = Stream.of(
                "polyqueue.tls.certificate=" + directory.resolve("tls.crt"),
                "polyqueue.tls.key=" + directory.resolve("tls.key"));
        return TestServer.start(Stream.concat(tls, Stream.of(settings)).toArray(String[]::new));
    }

    /** With the bundled PostgreSQL, where only the keys turn the test tools off. */
    @Test
    void withKeysNoPathSpellingOrPortReachesTheConsoleOrTheTestTools() throws Exception {
        try (ServerProcess server = ServerProcess.start(
                        DataDirectory.fresh(),
                        Map.of("POLYQUEUE_AWS_KEYS_0_ID", "id", "POLYQUEUE_AWS_KEYS_0_SECRET", "secret"));
                Client client = new Client(server.url())) {
            assertThat(ProcessSockets.listeningPorts(server.pid()))
                    .contains(client.url.getPort())
                    .filteredOn(port -> port != client.url.getPort())
                    .allSatisfy(port -> {
                        for (String request : List.of(READ, "GET /actuator/health", "GET /swagger-ui/index.html")) {
                            assertThat(http1(SocketFactory.getDefault(), port, request, Map.of(), "")
                                            .isServed())
                                    .as("%s on port %d", request, port)
                                    .isFalse();
                        }
                    });
            client.assertRefused(Map.of(), List.of(READS, PAGES, TEST_TOOLS, CHANGES));
        }
    }

    @Test
    void noPathSpellingReachesADisabledFeature() throws Exception {
        try (TestServer server =
                        start("polyqueue.console=off", "polyqueue.test-tools=false", TestUsers.keysFile("sqs: open"));
                Client client = new Client(server)) {
            client.assertRefused(login(TestUsers.OPERATOR), List.of(READS, PAGES, TEST_TOOLS, CHANGES));
        }
    }

    @Test
    void noPathSpellingBypassesTheLogin() throws Exception {
        try (TestServer server = start(TestUsers.keysFile("sqs: open"));
                Client client = new Client(server)) {
            client.assertRefused(Map.of(), List.of(READS, PAGES, TEST_TOOLS, CHANGES));
            client.assertRefused(login(TestUsers.VIEWER), List.of(CHANGES, CHANGES_BY_TESTS));

            client.assertServed(login(TestUsers.OPERATOR), List.of(READS, PAGES, CHANGES));
        }
    }

    private static Map<String, String> login(String user) {
        return Map.of("Authorization", TestUsers.basic(user));
    }

    @Test
    void noPathSpellingChangesAnythingThroughAReadOnlyConsole() throws Exception {
        try (TestServer server = start("polyqueue.console=read-only");
                Client client = new Client(server)) {
            client.assertServed(Map.of(), List.of(READS));

            client.assertRefused(Map.of(), List.of(CHANGES, CHANGES_BY_TESTS));
        }
    }

    @Test
    void noPathSpellingServesPagesOnOtherSites() throws Exception {
        try (Client client = new Client(unsecured)) {
            client.assertRefused(Map.of("Origin", "https://elsewhere.example"), List.of(READS, TEST_TOOLS, CHANGES));

            client.assertServed(Map.of(), List.of(READS, TEST_TOOLS));
        }
    }

    /** Local health checks need no TLS, and so no client certificate. */
    @Test
    void theHealthCheckPathReachesNoApiWithoutTls() throws Exception {
        Map<String, String> sqs =
                Map.of("Content-Type", "application/x-amz-json-1.0", "X-Amz-Target", "AmazonSQS.ListQueues");
        for (String request : List.of(
                "POST /actuator/health",
                "POST /actuator/health/readiness",
                "POST /actuator/healthy",
                "POST /actuator/health/../..")) {
            assertThat(http1(SocketFactory.getDefault(), unsecured.port(), request, sqs, "{}")
                            .isServed())
                    .as(request)
                    .isFalse();
        }
    }

    private record Response(int status, String text) {

        boolean isServed() {
            return status / 100 == 2 || text.contains(BODY);
        }
    }

    /** Writes the request itself, because HTTP clients would correct it. */
    private static Response http1(
            SocketFactory sockets, int port, String request, Map<String, String> headers, String body)
            throws IOException {
        StringBuilder text = new StringBuilder(request + " HTTP/1.1\r\nHost: localhost:" + port + "\r\n");
        headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
        text.append("Connection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
        try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(text.toString().getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Response(response.startsWith("HTTP/") ? Integer.parseInt(response.split(" ")[1]) : 0, response);
        }
    }

    /** Stores a message in the queue {@code q}, and tries to get at it. */
    private static final class Client implements AutoCloseable {

        private final URI url;
        private final SocketFactory sockets;
        private final SqsClient sqs;
        private final String queue;

        Client(TestServer server) throws Exception {
            this("https://localhost:" + server.port());
        }

        Client(String endpoint) throws Exception {
            url = URI.create(endpoint);
            boolean secure = url.getScheme().equals("https");
            sockets = secure ? certificate.client().getSocketFactory() : SocketFactory.getDefault();
            TrustManager[] trust = certificate.trust();
            sqs = SqsClient.builder()
                    .endpointOverride(url)
                    .region(Region.US_EAST_1)
                    .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
                    .httpClientBuilder(UrlConnectionHttpClient.builder().tlsTrustManagersProvider(() -> trust))
                    .build();
            queue = sqs.createQueue(create -> create.queueName("q")).queueUrl();
            sqs.sendMessage(send -> send.queueUrl(queue).messageBody(BODY));
        }

        /** Shows that these requests work if they are allowed. */
        void assertServed(Map<String, String> headers, List<List<String>> requests) throws Exception {
            for (String request : requests.stream().flatMap(List::stream).toList()) {
                assertThat(http1(sockets, url.getPort(), request, headers, "").isServed())
                        .as(request)
                        .isTrue();
            }
        }

        void assertRefused(Map<String, String> headers, List<List<String>> requests) throws Exception {
            List<String> served = new ArrayList<>();
            for (String request : requests.stream().flatMap(List::stream).toList()) {
                String method = request.split(" ")[0];
                for (String target : PathSpellings.of(request.split(" ")[1], url)) {
                    if (http1(sockets, url.getPort(), method + " " + target, headers, "")
                            .isServed()) {
                        served.add(method + " " + target);
                    }
                }
            }
            assertThat(served).isEmpty();
            assertThat(sqs.receiveMessage(receive ->
                                    receive.queueUrl(queue).visibilityTimeout(0).waitTimeSeconds(20))
                            .messages())
                    .extracting(Message::body)
                    .containsExactly(BODY);
        }

        @Override
        public void close() {
            sqs.close();
        }
    }
}
