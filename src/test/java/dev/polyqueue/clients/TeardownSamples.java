package dev.polyqueue.clients;

import static dev.polyqueue.junit.Events.deleted;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import dev.polyqueue.junit.PolyqueueTest.Account;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Sample;
import io.awspring.cloud.sqs.annotation.SqsListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Tests whose consumers poll for 20 seconds. They run with {@link ExtensionSamples}. */
@Sample
final class TeardownSamples {

    private static final String QUEUES = "clients/queues.yaml";
    private static final String EACH_API = "clients/each-api.yaml";
    private static final String EACH_API_FILE = "src/test/resources/" + EACH_API;

    /** Far below a poll, and below the wait of one that the server does not take for a consumer's. */
    private static final Duration PROMPT = Duration.ofMillis(4_900);

    private static final Duration NO_SPIN = Duration.ofMillis(190);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static volatile URI server;

    private TeardownSamples() {}

    /** Fails if it stops slowly. */
    static final class Consumer implements AutoCloseable {

        private final CompletableFuture<Void> loop;
        private volatile boolean running = true;

        Consumer(Polyqueue polyqueue) {
            this(SdkQueue.of(polyqueue, "orders"));
        }

        Consumer(SdkQueue queue) {
            loop = Background.run(() -> {
                while (running) {
                    queue.poll(20);
                }
            });
        }

        @Override
        public void close() {
            running = false;
            assertThat(timeOf(loop::join)).isLessThan(PROMPT);
        }
    }

    private static Duration timeOf(Runnable action) {
        long start = System.nanoTime();
        action.run();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static void haveAnOrderHandled(Polyqueue polyqueue) {
        server = polyqueue.endpoint();
        SdkQueue.of(polyqueue, "orders").send(0);
        polyqueue.expect(deleted("orders").exactly(1), PATIENCE);
    }

    private static void assertPollWaitsInFull(Polyqueue polyqueue) {
        assertPollWaitsInFull(SdkQueue.of(polyqueue, "orders"));
    }

    private static void assertPollWaitsInFull(SdkQueue queue) {
        assertThat(timeOf(() -> queue.poll(1))).isGreaterThan(Duration.ofMillis(990));
    }

    @PolyqueueTest(queues = EACH_API, systemProperties = false, account = Account.SHARED)
    static class StoppedAfterEach {

        String api;
        SdkQueue queue;
        Consumer consumer;

        @ParameterizedTest
        @ValueSource(strings = {"sqs", "oci", "mns"})
        void test(String api, Polyqueue polyqueue) {
            this.api = api;
            queue = SdkQueue.of(polyqueue, api);
            assertPollWaitsInFull(queue);
            consumer = new Consumer(queue);
            queue.send(0);
            polyqueue.expect(deleted(api).exactly(1), PATIENCE);
        }

        @AfterEach
        void stop(Polyqueue polyqueue) {
            int events = polyqueue.events().size();
            consumer.close();

            int requests = polyqueue.requests().size();
            assertThat(timeOf(() -> queue.poll(20)))
                    .as("a poll after the first")
                    .isBetween(NO_SPIN, PROMPT);
            assertThat(polyqueue.requests()).hasSize(requests);
            assertThat(polyqueue.events()).hasSize(events);

            queue.send(1);
            assertThat(queue.poll(20)).as("a message on its way").isTrue();
            queue.close();

            Polyqueue other = Polyqueue.createAccount(polyqueue.endpoint(), List.of(Path.of(EACH_API_FILE)), Map.of());
            try (SdkQueue ofOther = SdkQueue.of(other, api)) {
                assertPollWaitsInFull(ofOther);
            }
            other.deleteAccount();
        }
    }

    @PolyqueueTest(queues = QUEUES, systemProperties = false)
    static class ClosedByJUnit {

        @AutoClose
        AutoCloseable application;

        @Test
        void test(Polyqueue polyqueue) {
            Consumer consumer = new Consumer(polyqueue);
            application = () -> {
                consumer.close();
                polyqueue.expect(deleted("orders"), Duration.ZERO); // the account is still there
            };
            haveAnOrderHandled(polyqueue);
        }
    }

    @PolyqueueTest(queues = QUEUES, systemProperties = false, account = Account.SHARED)
    static class ClosedBeforeTheReset extends ClosedByJUnit {}

    @PolyqueueTest(queues = QUEUES, systemProperties = false)
    static class StoppedAfterAll {

        static Consumer consumer;

        @BeforeAll
        static void start(Polyqueue polyqueue) {
            consumer = new Consumer(polyqueue);
        }

        @AfterEach
        void causeATeardown() {}

        @AfterAll
        static void stop() {
            consumer.close();
        }

        @RepeatedTest(2)
        void test(Polyqueue polyqueue) {
            assertPollWaitsInFull(polyqueue);
            haveAnOrderHandled(polyqueue);
        }

        abstract static class WithClassTeardown {

            @BeforeAll
            static void start(Polyqueue polyqueue) {
                assertPollWaitsInFull(polyqueue);
            }

            @AfterAll
            static void causeATeardown() {}

            @Test
            void test(Polyqueue polyqueue) {
                haveAnOrderHandled(polyqueue);
            }
        }

        @Nested
        class First extends WithClassTeardown {}

        @Nested
        class Second extends WithClassTeardown {}
    }

    @PolyqueueTest(queues = QUEUES, account = Account.SHARED)
    static class StoppedByALaterExtension {

        static Consumer consumer;

        @RegisterExtension
        static final AfterAllCallback STOPPER = _ -> consumer.close();

        @Test
        void test(Polyqueue polyqueue) {
            consumer = new Consumer(polyqueue);
            haveAnOrderHandled(polyqueue);
        }
    }

    static class Listener {

        @SqsListener(value = "orders", pollTimeoutSeconds = "20")
        void accept(String order) {}
    }

    @PolyqueueTest(queues = QUEUES, systemProperties = false)
    @SpringJUnitConfig({ExtensionSamples.SpringCloudAws.class, Listener.class})
    @DirtiesContext
    static class StoppedBySpring {

        @Test
        void test(Polyqueue polyqueue, ConfigurableApplicationContext context) {
            haveAnOrderHandled(polyqueue);

            assertThat(timeOf(context::stop)).isLessThan(PROMPT.multipliedBy(2));
            context.start();

            assertPollWaitsInFull(polyqueue);
        }
    }

    @PolyqueueTest(queues = QUEUES, systemProperties = false)
    static class WithoutTeardown {

        @Test
        void test(Polyqueue polyqueue) {
            polyqueue.now();
        }
    }

    /** Runs tests through a proxy, and returns their requests to the test tools. Must follow another sample. */
    static List<String> requestsOf(Runnable tests) throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            requests.add(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
            forward(exchange);
        });
        proxy.start();
        System.setProperty(
                "polyqueue.url", "http://127.0.0.1:" + proxy.getAddress().getPort());
        try {
            tests.run();
        } finally {
            System.clearProperty("polyqueue.url");
            proxy.stop(0);
        }
        return requests;
    }

    private static void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            HttpResponse<String> response = Http.send(Http.request(
                            server + exchange.getRequestURI().toString())
                    .header("Content-Type", "application/json")
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes())));
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.statusCode(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
