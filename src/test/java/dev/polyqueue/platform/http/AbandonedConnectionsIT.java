package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestCertificate;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server keeps no socket for a client that has left or says nothing, however far the client had got. */
@Extended
class AbandonedConnectionsIT {

    private static final int CONNECTIONS = 30;

    /** Shorter than the default idle timeout, which must not be what closes the sockets of clients that have left. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final String SEND = "/000000000000/q?Action=SendMessage&MessageBody=x";

    /** Keeps the garbage collector from closing them. */
    private static final List<SSLSocket> TLS_SOCKETS = new ArrayList<>();

    private enum Transport {
        PLAIN,
        /** On the port for TLS, without a handshake. */
        BEFORE_TLS,
        TLS
    }

    /** What a client sends before it leaves or falls silent. */
    private enum Beginning {
        NOTHING(""),
        ONE_BYTE("P"),
        PART_OF_THE_HEADERS("GET / HTTP/1.1\r\nHo"),
        PART_OF_THE_BODY("POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\nAct"),
        A_REQUEST("GET /?Action=ListQueues HTTP/1.1\r\nHost: localhost\r\n\r\n"),
        PART_OF_A_TLS_HEADER("\26\3"),
        PART_OF_A_TLS_HELLO("\26\3\1\2\0\1");

        private final byte[] bytes;

        Beginning(String text) {
            bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        }

        boolean fits(Transport transport) {
            return this == NOTHING || name().contains("TLS") == (transport == Transport.BEFORE_TLS);
        }
    }

    @TempDir
    static Path directory;

    private static TestCertificate certificate;
    private static ServerProcess plain;
    private static ServerProcess encrypted;
    private static int healthPort;

    @BeforeAll
    static void start() throws Exception {
        certificate = TestCertificate.create(directory, "EC");
        certificate.write(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        plain = ServerProcess.start(TestPostgres.newDatabase(), Map.of("POLYQUEUE_TEST_TOOLS", "true"));
        healthPort = ServerProcess.freePort();
        encrypted = ServerProcess.launch(
                TestPostgres.newDatabase(),
                Map.of(
                        "POLYQUEUE_TLS_CERTIFICATE",
                                directory.resolve("tls.crt").toString(),
                        "POLYQUEUE_TLS_KEY", directory.resolve("tls.key").toString(),
                        "POLYQUEUE_TLS_HEALTH_PORT", Integer.toString(healthPort)));
        encrypted.awaitReady(healthPort);
    }

    @AfterAll
    static void stop() {
        Stream.of(plain, encrypted).flatMap(Stream::ofNullable).forEach(ServerProcess::close);
    }

    static Stream<Arguments> beginnings() {
        return Stream.of(Transport.values())
                .flatMap(transport -> Stream.of(Beginning.values())
                        .filter(beginning -> beginning.fits(transport))
                        .map(beginning -> Arguments.of(transport, beginning)));
    }

    @ParameterizedTest
    @MethodSource("beginnings")
    void aConnectionThatIsClosedOrResetLeavesNoSocket(Transport transport, Beginning beginning) throws Exception {
        ServerProcess server = transport == Transport.PLAIN ? plain : encrypted;
        for (boolean reset : List.of(false, true)) {
            Set<String> before = ProcessSockets.of(server.pid());
            List<Socket> clients = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                clients.add(connect(URI.create(server.url()).getPort(), transport, beginning));
            }
            await().until(() -> socketsSince(before, server) >= CONNECTIONS);

            for (Socket client : clients) {
                client.setSoLinger(reset, 0);
                client.close();
            }

            awaitNoClientsSince(before, server);
        }
    }

    /**
     * Each write to a client that has left fails, while Tomcat is looking for objects to reuse for the next connection.
     */
    @Test
    void aStreamWhoseClientHasLeftBreaksNoOtherConnection() throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        get(http, plain.url() + "/?Action=CreateQueue&QueueName=q");
        for (int i = 0; i < 1_000; i++) {
            try (Socket client = requestEvents(URI.create(plain.url()).getPort(), "000000000000")) {
                assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
                client.setSoLinger(true, 0);
            }
            if (i % 20 == 0) {
                http.sendAsync(
                        HttpRequest.newBuilder(URI.create(plain.url() + SEND)).build(), BodyHandlers.discarding());
            }
        }
    }

    /** Each message makes the server write to the clients, and so notice that they have left. */
    @Test
    void aClosedEventStreamLeavesNoSocket() throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        get(http, plain.url() + "/?Action=CreateQueue&QueueName=q");
        get(http, plain.url() + SEND);
        Set<String> before = ProcessSockets.of(plain.pid());
        for (int i = 0; i < CONNECTIONS; i++) {
            try (Socket client = requestEvents(URI.create(plain.url()).getPort(), "000000000000")) {
                assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            }
        }

        await().atMost(MAX_WAIT).untilAsserted(() -> {
            get(http, plain.url() + SEND);
            assertThat(socketsSince(before, plain)).isLessThan(CONNECTIONS / 2);
        });
    }

    @Test
    void aClientThatLeavesBeforeTheFirstEventIsDisconnected() throws Exception {
        Set<String> before = ProcessSockets.of(plain.pid());
        for (int i = 0; i < CONNECTIONS; i++) {
            try (Socket client = requestEvents(URI.create(plain.url()).getPort(), "999999999999")) {
                assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            }
        }
        awaitNoClientsSince(before, plain);
    }

    @Test
    void silentConnectionsMakeRoomOnTheHealthPortWithAWarning() throws Exception {
        List<Socket> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 150; i++) {
                clients.add(connect(healthPort, Transport.PLAIN, Beginning.NOTHING));
            }

            get(HttpClient.newHttpClient(), "http://localhost:" + healthPort + "/actuator/health/liveness");

            assertThat(encrypted.output())
                    .containsOnlyOnce("The server is near its limit of 64 connections on port " + healthPort);
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static Socket requestEvents(int port, String account) throws Exception {
        Socket client = connect(port, Transport.PLAIN, Beginning.NOTHING);
        String request = "GET /_polyqueue/events?account=" + account + " HTTP/1.1\r\nHost: localhost\r\n"
                + "Accept: text/event-stream\r\n\r\n";
        client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    /** The server may have opened a few sockets to its database meanwhile. */
    private static void awaitNoClientsSince(Set<String> before, ServerProcess server) {
        await().atMost(MAX_WAIT)
                .untilAsserted(() -> assertThat(socketsSince(before, server)).isLessThan(CONNECTIONS / 2));
    }

    private static int socketsSince(Set<String> before, ServerProcess server) throws IOException {
        Set<String> sockets = ProcessSockets.of(server.pid());
        sockets.removeAll(before);
        return sockets.size();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void silentConnectionsAreClosedButLongPollsAreNot(boolean tls) throws Exception {
        List<String> settings =
                new ArrayList<>(List.of("polyqueue.idle-timeout=3s", "server.tomcat.connection-timeout=3s"));
        if (tls) {
            settings.add("polyqueue.tls.certificate=" + directory.resolve("tls.crt"));
            settings.add("polyqueue.tls.key=" + directory.resolve("tls.key"));
        }
        try (TestServer server = TestServer.start(settings.toArray(String[]::new))) {
            Map<String, Socket> clients = new HashMap<>();
            for (Transport transport : tls ? List.of(Transport.BEFORE_TLS, Transport.TLS) : List.of(Transport.PLAIN)) {
                for (Beginning beginning : Beginning.values()) {
                    if (beginning.fits(transport)) {
                        clients.put(transport + " " + beginning, connect(server.port(), transport, beginning));
                    }
                }
            }
            String url = (tls ? "https" : "http") + "://localhost:" + server.port();
            HttpClient http =
                    HttpClient.newBuilder().sslContext(certificate.client()).build();
            get(http, url + "/?Action=CreateQueue&QueueName=q");

            get(http, url + "/000000000000/q?Action=ReceiveMessage&WaitTimeSeconds=5");

            assertThat(clients)
                    .allSatisfy((name, client) ->
                            assertThat(isClosedByServer(client)).as(name).isTrue());
        }
    }

    /** The plain server allows ten seconds for headers, and more than that between requests and for a body. */
    @Test
    void headersThatTrickleAreCutOffButBodiesAndIdleConnectionsAreNot() throws Exception {
        int port = URI.create(plain.url()).getPort();
        int tlsPort = URI.create(encrypted.url()).getPort();
        try (Socket idle = connect(port, Transport.PLAIN, Beginning.A_REQUEST);
                Socket body = connect(port, Transport.PLAIN, Beginning.NOTHING);
                Socket headers = connect(port, Transport.PLAIN, Beginning.PART_OF_THE_HEADERS);
                Socket blankLines = connect(port, Transport.PLAIN, Beginning.A_REQUEST);
                Socket handshake = connect(tlsPort, Transport.BEFORE_TLS, Beginning.PART_OF_A_TLS_HELLO)) {
            String form = "Action=ListQueues&Padding=" + "x".repeat(500);
            write(
                    body,
                    "POST / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: " + form.length()
                            + "\r\nContent-Type: application/x-www-form-urlencoded\r\n\r\n");
            Map<Socket, String> trickles = new HashMap<>(Map.of(headers, "x", blankLines, "\r\n", handshake, "x"));
            AtomicInteger sent = new AtomicInteger();

            await().pollInterval(Duration.ofMillis(500)).atMost(MAX_WAIT).until(() -> {
                write(body, form.substring(sent.get(), sent.incrementAndGet()));
                trickles.entrySet().removeIf(trickle -> !write(trickle.getKey(), trickle.getValue()));
                return trickles.isEmpty();
            });

            write(body, form.substring(sent.get()));
            assertThat(body.getInputStream().readAllBytes()).asString().contains("ListQueuesResponse");
            write(idle, "GET /?Action=GetCallerIdentity HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            assertThat(idle.getInputStream().readAllBytes()).asString().contains("GetCallerIdentityResponse");
        }
    }

    /** Returns false if the server has closed the connection. */
    private static boolean write(Socket client, String text) {
        try {
            client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    private static void get(HttpClient http, String url) throws Exception {
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static boolean isClosedByServer(Socket client) {
        try (client) {
            client.getInputStream().readAllBytes();
            return true;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (SocketException reset) {
            return true;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the TCP socket, so that closing it says no goodbye in TLS. */
    private static Socket connect(int port, Transport transport, Beginning beginning) throws Exception {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) MAX_WAIT.toMillis());
        socket.setTcpNoDelay(true);
        if (transport == Transport.TLS) {
            SSLSocket tls =
                    (SSLSocket) certificate.client().getSocketFactory().createSocket(socket, "localhost", port, false);
            TLS_SOCKETS.add(tls);
            tls.startHandshake();
            tls.getOutputStream().write(beginning.bytes);
        } else {
            socket.getOutputStream().write(beginning.bytes);
        }
        return socket;
    }
}
