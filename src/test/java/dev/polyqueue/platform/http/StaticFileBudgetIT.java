package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A large static file needs room in the memory budget. {@code MemoryLimitIT} tests the effect on the heap. */
@UsesExclusiveServer
class StaticFileBudgetIT {

    private static final String SCRIPT = "/swagger-ui/swagger-ui-bundle.js";

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final MemoryBudget budget = server.bean(MemoryBudget.class);

    @ParameterizedTest
    @ValueSource(
            strings = {
                SCRIPT,
                SCRIPT + "?v=1",
                "/swagger-ui/swagger-ui-%62undle.js",
                "/swagger-ui/swagger-ui-es-bundle.js",
                "/swagger-ui/swagger-ui.css",
                "/console/dagre.min.js",
                "/console/sqs.yaml",
                "/openapi/sqs.yaml"
            })
    void aLargeFileIsThrottledWhileHalfOfTheBudgetIsUsed(String path) {
        assertThat(Http.send(request(path)).statusCode()).isEqualTo(200);

        HttpResponse<String> refused = whileUsed(budget.limit() / 2, request(path));

        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.body()).contains("TooManyRequests");
        assertThat(refused.headers().firstValue("Last-Modified")).isEmpty();
        assertThat(Http.send(request(path)).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"GET, bytes=1-", "GET, 'bytes=0-9,20-'", "HEAD, bytes=0-", "HEAD, 'bytes=0-9,20-'"})
    void rangesAreThrottledToo(String method, String ranges) {
        HttpRequest.Builder partial =
                request(SCRIPT).method(method, BodyPublishers.noBody()).header("Range", ranges);

        assertThat(whileFull(partial)).isEqualTo(429);
        assertThat(Http.send(partial).statusCode()).isEqualTo(206);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/",
                "/console/console.css",
                "/swagger-ui/index.html",
                "/swagger-ui/swagger-initializer.js",
                "/openapi/server.yaml",
                "/actuator/health",
                "/actuator/prometheus",
                "/?Action=ListQueues"
            })
    void smallFilesAndOtherResponsesNeedNoRoom(String path) {
        assertThat(whileFull(request(path))).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {SCRIPT, "/console/dagre.min.js"})
    void aFileThatIsNotReadNeedsNoRoom(String path) {
        String modified =
                Http.send(request(path)).headers().firstValue("Last-Modified").orElseThrow();

        assertThat(whileFull(request(path).method("HEAD", BodyPublishers.noBody())))
                .isEqualTo(200);
        assertThat(whileFull(request(path).header("If-Modified-Since", modified)))
                .isEqualTo(304);
        assertThat(whileFull(request(path).header("If-Modified-Since", modified).header("If-None-Match", "\"other\"")))
                .isEqualTo(429);
    }

    @Test
    void aFileCountsOnceUntilItsClientLeaves() throws IOException {
        long size = sizeOf(SCRIPT);
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            // Several requests, because a socket can buffer a whole file
            String requests = ("GET " + SCRIPT + " HTTP/1.1\r\nHost: localhost\r\n\r\n").repeat(10);
            client.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));

            await().during(Duration.ofMillis(300)).until(budget::used, used -> used / size == 1);
        }
        await().until(budget::used, used -> used < size);
    }

    /** Fails if a new version of a library outgrows that budget. */
    @Test
    void theLargeFilesOfSwaggerUiAndTheConsoleFitIntoTheSmallestBudgetTogether() {
        MemoryBudget smallest = new MemoryBudget(MemoryBudget.MIN_BYTES);

        assertThat(Stream.of(
                        SCRIPT,
                        "/swagger-ui/swagger-ui-standalone-preset.js",
                        "/swagger-ui/swagger-ui.css",
                        "/openapi/sqs.yaml",
                        "/console/dagre.min.js"))
                .allSatisfy(path ->
                        assertThat(smallest.tryReserveForRequest(sizeOf(path))).isPresent());
    }

    private long sizeOf(String path) {
        HttpResponse<String> response = Http.send(request(path));
        assertThat(response.statusCode()).isEqualTo(200);
        return response.headers().firstValueAsLong("Content-Length").orElseThrow();
    }

    private int whileFull(HttpRequest.Builder request) {
        return whileUsed(budget.limit(), request).statusCode();
    }

    private HttpResponse<String> whileUsed(long bytes, HttpRequest.Builder request) {
        try (Reservation ignored = budget.reserve(bytes)) {
            return Http.send(request);
        }
    }

    private HttpRequest.Builder request(String path) {
        return Http.request(server.url() + path);
    }
}
