package dev.polyqueue.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.platform.settings.TlsSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.web.server.GracefulShutdownResult;

@Timeout(60)
class HttpConnectionTest {

    private final BlockingQueue<Wait> waits = new LinkedBlockingQueue<>();
    private final HttpApi api = (request, response) -> waits.add(new Wait(request, response));
    private final Tls tls = new Tls(new TlsSettings(null, null, null));
    private final MemoryBudget budget = new MemoryBudget(MemoryBudget.MIN_BYTES);
    private final HttpServer server = new HttpServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            tls,
            Duration.ofMinutes(5),
            workers -> new RequestDispatcher(
                    List.of(api),
                    Stream::empty,
                    new ServletForwarder(CompletableFuture::new),
                    workers,
                    Clock.systemUTC(),
                    new AllowedHosts(List.of()),
                    tls,
                    budget));

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop();
        server.destroy();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedConnectionIsNoticedWhileARequestWaits(boolean reset) throws Exception {
        Client client = new Client();
        client.send("POST", "hello");
        Wait wait = waits.take();
        assertThat(wait.request.isConnected()).isTrue();

        client.socket.setSoLinger(reset, 0);
        client.close();

        await().until(() -> !wait.request.isConnected());
    }

    @Test
    void aResponseThatNobodyReadsIsReportedAsUndelivered() throws Exception {
        Client client = new Client();
        client.send("POST", "hello");
        Wait wait = waits.take();
        CompletableFuture<String> undelivered = new CompletableFuture<>();
        wait.response.body(new byte[50_000_000]).send(() -> undelivered.complete("undelivered"));
        assertThat(budget.used()).isEqualTo(50_000_000);

        client.close();

        assertThat(undelivered.get()).isEqualTo("undelivered");
        await().until(() -> budget.used() == 0);
    }

    /** As with {@code nc -N}, which closes its side as soon as it has sent the request. */
    @Test
    void aClientThatHasClosedOnlyItsSideGetsTheResponse() throws Exception {
        try (Client client = new Client()) {
            client.send("POST", "hello");
            client.socket.shutdownOutput();
            Wait wait = waits.take();
            await().until(() -> !wait.request.isConnected());

            wait.answer("one");

            assertThat(client.readBody()).isEqualTo("one");
            assertThat(client.reader.read()).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void pipelinedRequestsAreAnsweredInOrder(long seed) throws Exception {
        Random random = new Random(seed);
        List<String> bodies = new ArrayList<>();
        StringBuilder stream = new StringBuilder();
        try (Client client = new Client()) {
            for (int i = 0; i < 100; i++) {
                String body = "x".repeat(random.nextInt(300)) + i;
                bodies.add(body);
                stream.append(client.request("POST", body));
            }
            Thread sender = new Thread(() -> client.sendInPieces(stream.toString(), random));
            sender.start();

            for (String body : bodies) {
                Wait wait = waits.take();
                assertThat(new String(wait.request.body(), StandardCharsets.UTF_8))
                        .isEqualTo(body);
                assertThat(waits).isEmpty();
                wait.answer("got " + body);
                assertThat(client.readBody()).isEqualTo("got " + body);
            }
            sender.join();
        }
    }

    /** If the server closed the connection at once, the client would see a reset instead of the response. */
    @Test
    void aClientGetsTheResponseToABodyThatIsTooLong() throws Exception {
        try (Client client = new Client()) {
            Thread sender = new Thread(() -> client.sendInPieces(
                    client.request("POST", "x".repeat(ApiRequest.MAX_BODY_BYTES + 1)), new Random(0) {
                        @Override
                        public int nextInt(int bound) {
                            return bound - 1;
                        }
                    }));
            sender.start();
            Wait wait = waits.take();
            assertThat(wait.request.isLongerThan(ApiRequest.MAX_BODY_BYTES)).isTrue();
            wait.answer("too long");

            assertThat(client.readBody()).isEqualTo("too long");
            sender.join();
        }
    }

    @Test
    void aBodyWithoutMemoryIsDroppedAndItsConnectionStaysUsable() throws Exception {
        String large = "x".repeat(1 << 20);
        try (Client client = new Client()) {
            Reservation others = budget.reserve(budget.limit() / 2);
            client.send("POST", large);
            Wait throttled = waits.take();
            assertThat(throttled.request.isThrottled()).isTrue();
            throttled.answer("throttled");
            assertThat(client.readBody()).isEqualTo("throttled");

            others.close();
            client.send("POST", large);
            Wait admitted = waits.take();
            assertThat(admitted.request.body()).hasSize(large.length());
            admitted.answer("stored");
            assertThat(client.readBody()).isEqualTo("stored");
            await().until(() -> budget.used() == 0);
        }
    }

    @Test
    void aGracefulShutdownEndsIdleConnectionsAndWaitsForResponses() throws Exception {
        try (Client idle = new Client();
                Client busy = new Client()) {
            idle.send("POST", "first");
            waits.take().answer("first");
            idle.readBody();
            busy.send("POST", "second");
            Wait wait = waits.take();
            CompletableFuture<GracefulShutdownResult> ended = new CompletableFuture<>();

            server.shutDownGracefully(ended::complete);

            assertThat(idle.reader.read()).isEqualTo(-1);
            assertThat(ended).isNotDone();
            wait.answer("second");
            assertThat(busy.readBody()).isEqualTo("second");
            assertThat(ended.get()).isEqualTo(GracefulShutdownResult.IDLE);
        }
    }

    private record Wait(ApiRequest request, ApiResponse response) {

        void answer(String text) {
            response.body(text.getBytes(StandardCharsets.UTF_8)).send();
        }
    }

    private final class Client implements AutoCloseable {

        private final Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        private final BufferedReader reader =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));

        private Client() throws IOException {
            socket.setTcpNoDelay(true);
        }

        void send(String method, String body) throws IOException {
            write(request(method, body));
        }

        private void write(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().flush();
        }

        private void sendInPieces(String text, Random random) {
            try {
                for (int start = 0; start < text.length(); ) {
                    int end = Math.min(text.length(), start + 1 + random.nextInt(900));
                    write(text.substring(start, end));
                    start = end;
                }
            } catch (IOException failure) {
                throw new AssertionError(failure);
            }
        }

        private String request(String method, String body) {
            return method + " / HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        }

        String readBody() throws IOException {
            int length = 0;
            for (String line = reader.readLine(); !line.isEmpty(); line = reader.readLine()) {
                if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                    length = Integer.parseInt(line.substring(15).trim());
                }
            }
            char[] body = new char[length];
            for (int read = 0; read < length; ) {
                read += reader.read(body, read, length - read);
            }
            return new String(body);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
