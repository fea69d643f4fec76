package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestCertificate;
import dev.polyqueue.testing.TestServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients that hang up, trickle, pipeline or do not read. Pins what {@link Exchange} and {@link ConnectionValve} expect
 * of Tomcat.
 */
@Extended
class MisbehavingClientsIT {

    private static final int THREADS = 4;
    private static final int CONNECTIONS = 120;
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(Version.HTTP_1_1).build();

    private static TestServer server;

    private final String name = UUID.randomUUID().toString().substring(0, 8);
    private final String queue = "/000000000000/" + name;
    private final String poll = queue + "?Action=ReceiveMessage&WaitTimeSeconds=20&VisibilityTimeout=600";
    private final List<Socket> clients = new ArrayList<>();

    @BeforeAll
    static void start() {
        server = TestServer.start(
                "server.tomcat.threads.max=" + THREADS,
                "server.tomcat.max-connections=" + CONNECTIONS,
                "server.tomcat.connection-timeout=10m", // so that it is not what ends anything here
                "polyqueue.idle-timeout=10m",
                "server.http2.enabled=true", // which must have no effect
                "polyqueue.transfer-timeout=8s");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void createQueue() throws Exception {
        get("/?Action=CreateQueue&QueueName=" + name);
    }

    @AfterEach
    void nothingIsLeft() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        awaitWaiting(server, 0);
        await().until(() -> server.bean(MemoryBudget.class).used() == 0);
    }

    /** Java's client asks for an upgrade by default. {@code TlsIT} covers ALPN. */
    @Test
    void neitherPriorKnowledgeNorAnUpgradeGetsHttp2() throws Exception {
        try (Socket client = connect("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0")) {
            assertThat(client.getInputStream().read())
                    .as("the first byte of a frame")
                    .isEqualTo(-1);
        }

        HttpRequest upgrade = HttpRequest.newBuilder(URI.create(server.url()))
                .version(Version.HTTP_2)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("Action=ListQueues&x=" + "x".repeat(100_000)))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(upgrade, BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.version()).isEqualTo(Version.HTTP_1_1);
    }

    @Test
    void aClientThatHangsUpOverTlsGetsNoMessage(@TempDir Path directory) throws Exception {
        TestCertificate certificate = TestCertificate.create(directory, "EC");
        certificate.write(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        try (TestServer secure = TestServer.on(
                server.database(),
                "server.ssl.certificate=" + directory.resolve("tls.crt"),
                "server.ssl.certificate-private-key=" + directory.resolve("tls.key"))) {
            HttpClient client =
                    HttpClient.newBuilder().sslContext(certificate.client()).build();
            CompletableFuture<?> waiting =
                    client.sendAsync(request("https://localhost:" + secure.port() + poll), BodyHandlers.discarding());
            awaitWaiting(secure, 1);

            waiting.cancel(true);

            awaitWaiting(secure, 0, Duration.ofSeconds(15));
            get(queue + "?Action=SendMessage&MessageBody=kept");
            assertThat(get(poll)).contains("kept");
        }
    }

    /** As with {@code nc -N}. The server cannot tell that from a hang-up, so it ends the wait, but it does respond. */
    @Test
    void aClientThatClosesOnlyItsSideGetsAResponse() throws Exception {
        try (Socket client = connect(head("GET", poll))) {
            client.shutdownOutput();

            assertThat(readAll(client)).startsWith("HTTP/1.1 200").contains("ReceiveMessageResponse");
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrderWhereverTheyAreSplit() throws Exception {
        StringBuilder requests = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            String body = "Action=SendMessage&MessageBody=number-" + i + ".";
            requests.append(head("POST", queue, "Content-Length: " + body.length()))
                    .append(body);
            requests.append(head("GET", poll));
        }
        requests.append(head("GET", "/?Action=ListQueues", "Connection: close"));

        try (Socket client = connect("")) {
            for (int start = 0; start < requests.length(); start += 97) {
                write(client, requests.substring(start, Math.min(requests.length(), start + 97)));
            }

            String responses = readAll(client);
            assertThat(responses.split("HTTP/1.1 200", -1)).hasSize(42);
            assertThat(responses).containsSubsequence("number-0.", "number-1.", "number-10.", "number-19.");
        }
    }

    @Test
    void aChunkedBodyThatArrivesByteByByteIsRead() throws Exception {
        try (Socket client = connect(head("POST", queue, "Transfer-Encoding: chunked", "Connection: close"))) {
            for (char each : "12\r\nAction=SendMessage\r\n11\r\n&MessageBody=late\r\n0\r\n\r\n".toCharArray()) {
                write(client, String.valueOf(each));
            }

            assertThat(readAll(client)).startsWith("HTTP/1.1 200");
        }
        assertThat(get(poll)).contains("late");
    }

    /** If the server closed the connection at once, the client would see a reset instead of the response. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientGetsTheResponseToABodyThatIsTooLong(boolean chunked) throws Exception {
        HttpRequest.BodyPublisher body = BodyPublishers.ofByteArray(new byte[ApiRequest.MAX_BODY_BYTES + 1_000_000]);
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.url() + queue))
                .POST(chunked ? BodyPublishers.fromPublisher(body) : body)
                .build();

        assertThat(HTTP.send(request, BodyHandlers.ofString()).body()).contains("<ErrorResponse");
    }

    @Test
    void aBodyThatTricklesIsCutOffAtItsDeadline() throws Exception {
        try (Socket client = connect(head("POST", queue, "Content-Length: 1000000"))) {
            await().atMost(Duration.ofMillis(Patience.SOCKET_MILLIS))
                    .pollInterval(Duration.ofMillis(200))
                    .untilAsserted(() -> assertThatIOException().isThrownBy(() -> write(client, "x")));
        }
    }

    @Test
    void aZipThatTricklesIsCutOffAtItsDeadline() throws Exception {
        try (Socket client =
                connect(head("POST", "/2015-03-31/functions", "Content-Length: 60000000") + "{\"ZipFile\":\"")) {
            await().atMost(Duration.ofMillis(Patience.SOCKET_MILLIS))
                    .pollInterval(Duration.ofMillis(200))
                    .untilAsserted(() -> assertThatIOException().isThrownBy(() -> write(client, "x")));
        }
    }

    @Test
    void bodiesThatNeverArriveHoldNoThreadEvenIfTomcatRefusesTheRequest() throws Exception {
        for (String target : List.of(queue, "/%zz", "*", "/_polyqueue/faults")) {
            for (int i = 0; i < THREADS; i++) {
                clients.add(connect(head(target.equals("*") ? "OPTIONS" : "POST", target, "Content-Length: 100")));
            }
        }

        get(queue + "?Action=SendMessage&MessageBody=x");
    }

    @Test
    void aConnectionIsClosedAfterARequestThatTomcatAnswersItself() throws Exception {
        try (Socket client = connect(head("OPTIONS", "*").repeat(2))) {
            assertThat(readAll(client)).containsOnlyOnce("HTTP/1.1 200");
        }
    }

    @Test
    void anEventStreamNeedsASlotHoweverItsPathIsSpelled() throws Exception {
        try {
            for (int i = 0; i <= new ConnectionLimits(CONNECTIONS).serverRequests(); i++) {
                clients.add(
                        connect(head("GET", "/%5Fpolyqueue/events?account=999999999999", "Accept: text/event-stream")));
                String status = new String(clients.get(i).getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
                if (status.endsWith("429")) {
                    get("/actuator/health");
                    return;
                }
            }
            throw new AssertionError("all streams were admitted");
        } finally {
            for (Socket client : clients) {
                client.close();
            }
            await().ignoreExceptions().untilAsserted(() -> get("/_polyqueue/faults"));
        }
    }

    @Test
    void unreadResponsesHoldNoThreadAndTheirMessagesComeBack() throws Exception {
        String send = "Action=SendMessage&MessageBody=" + "%22".repeat(1_000_000); // six times as long in XML
        for (int i = 0; i < THREADS; i++) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(server.url() + queue))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString(send))
                    .build();
            assertThat(HTTP.send(request, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
        }
        for (int i = 0; i < THREADS; i++) {
            Socket client = new Socket();
            clients.add(client);
            client.setReceiveBufferSize(1024);
            client.connect(new InetSocketAddress("localhost", server.port()));
            write(client, head("GET", poll));
            assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
        }

        assertThat(get(poll).length()).isGreaterThan(1_000_000);
    }

    /** The server reads nothing while it responds, but a write fails once it has closed the connection. */
    @Test
    void aStalledReaderOfAListOfEventsIsCutOff() throws Exception {
        HttpRequest send = HttpRequest.newBuilder(URI.create(server.url() + queue))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("Action=SendMessage&MessageBody=" + "x".repeat(500_000)))
                .build();
        HTTP.send(send, BodyHandlers.discarding());
        for (int i = 0; i < 40; i++) { // more than the sockets can buffer
            get(queue + "?Action=ReceiveMessage&VisibilityTimeout=0");
        }

        for (int i = 0; i < THREADS; i++) {
            Socket client = connect(head("GET", "/_polyqueue/events?queue=" + name));
            clients.add(client);
            assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
        }

        get("/?Action=ListQueues");
        for (Socket client : clients) {
            await().atMost(Duration.ofMillis(Patience.SOCKET_MILLIS))
                    .pollInterval(Duration.ofMillis(200))
                    .untilAsserted(() -> assertThatIOException().isThrownBy(() -> write(client, "x")));
        }
    }

    @Test
    void longPollsBeyondTheLimitAreThrottledUnlessThereIsAMessage() throws Exception {
        int limit = new ConnectionLimits(CONNECTIONS).longPolls();
        String other = "/000000000000/" + name + "-other";
        get("/?Action=CreateQueue&QueueName=" + name + "-other");
        for (int i = 0; i < limit; i++) {
            clients.add(connect(head("GET", poll)));
        }
        awaitWaiting(server, limit);

        String wait = other + "?Action=ReceiveMessage&WaitTimeSeconds=20";
        assertThat(HTTP.send(request(server.url() + wait), BodyHandlers.ofString())
                        .body())
                .contains("RequestThrottled");
        get(other + "?Action=SendMessage&MessageBody=served");
        assertThat(get(wait)).contains("served");
    }

    /** The clients have sent nothing, half of their headers, or a whole request. */
    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HTTP/1.1\r\nHo", "OPTIONS / HTTP/1.1\r\nHost: localhost\r\n\r\n"})
    void idleConnectionsMakeRoomButLongPollsStay(String sent) throws Exception {
        Socket waiting = connect(head("GET", poll, "Connection: close"));
        clients.add(waiting);
        awaitWaiting(server, 1);

        for (int i = 0; i < 2 * CONNECTIONS; i++) {
            Socket client = connect(sent);
            clients.add(client);
            if (sent.endsWith("\r\n\r\n")) {
                assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            }
        }

        for (String target : List.of("/actuator/health/liveness", queue + "?Action=SendMessage&MessageBody=kept")) {
            try (Socket newcomer = connect(head("GET", target, "Connection: close"))) {
                assertThat(readAll(newcomer)).startsWith("HTTP/1.1 200");
            }
        }
        assertThat(readAll(waiting)).startsWith("HTTP/1.1 200").endsWith("</ReceiveMessageResponse>");
        MeterRegistry meters = server.bean(MeterRegistry.class);
        assertThat(meters.get("polyqueue.connections.limit").gauge().value()).isEqualTo(CONNECTIONS);
        assertThat(meters.get("polyqueue.connections.open").gauge().value())
                .isBetween(CONNECTIONS / 2.0, (double) CONNECTIONS);
        if (!sent.endsWith("\r\n\r\n")) {
            assertThat(meters.get("polyqueue.connections.evicted")
                            .functionCounter()
                            .count())
                    .isGreaterThanOrEqualTo(CONNECTIONS);
        }
    }

    private static void awaitWaiting(TestServer on, int receivers) {
        await().until(() -> on.bean(ReceiverRegistry.class).waiting() == receivers);
    }

    /** @param time less than the wait of the polls, which must not be what ends them */
    private static void awaitWaiting(TestServer on, int receivers, Duration time) {
        await().atMost(time).until(() -> on.bean(ReceiverRegistry.class).waiting() == receivers);
    }

    private static HttpRequest request(String url) {
        return HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofSeconds(60))
                .build();
    }

    private static String get(String target) throws Exception {
        HttpResponse<String> response = HTTP.send(request(server.url() + target), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static String head(String method, String target, String... headers) {
        return method + " " + target + " HTTP/1.1\r\nHost: localhost\r\n"
                + String.join(
                        "",
                        List.of(headers).stream().map(header -> header + "\r\n").toList()) + "\r\n";
    }

    private static Socket connect(String text) throws IOException {
        Socket socket = new Socket("localhost", server.port());
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        write(socket, text);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
}
