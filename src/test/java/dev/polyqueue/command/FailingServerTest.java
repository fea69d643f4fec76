package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.command.ConsoleApi.OutcomeUnknownException;
import dev.polyqueue.command.ServerClient.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands do with answers that a healthy server does not give. */
class FailingServerTest {

    private static final String LOOKUP = """
            200 {"candidates": [{"name": "q", "key": "q", "api": "SQS", "account": "0", "region": "r",
                 "uniqueName": "q", "defaultAccount": true, "now": "2027-01-05T09:00:00Z"}]}""";
    private static final String DROP = "drop";

    /** Each is a status and a body, or {@link #DROP}. The last one is repeated. */
    private final Queue<String> answers = new ConcurrentLinkedQueue<>();

    private final List<String> keys = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String url = "http://localhost:" + server.getAddress().getPort();

    @TempDir
    Path folder;

    FailingServerTest() throws IOException {
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            if (!exchange.getRequestMethod().equals("GET")) {
                keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key")));
            }
            String answer = answers.size() > 1 ? answers.remove() : answers.element();
            if (!answer.equals(DROP)) {
                byte[] body = answer.substring(4).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders()
                        .add("Content-Type", answer.contains("<html>") ? "text/html" : LineReader.MEDIA_TYPE);
                exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private CommandRun run(List<String> script, Object... arguments) {
        answers.add(LOOKUP);
        answers.addAll(script);
        return CommandRun.of(Map.of("POLYQUEUE_URL", url), null, arguments);
    }

    private static String task(String status, String progressed) {
        return """
                200 {"id": "t1", "action": "delete", "status": "%s", "selected": 3, "done": 1, "changed": 0,
                     "withoutSource": 0, "progressed": "2027-01-05T%s:00Z", "now": "2027-01-05T09:00:00Z"}""".formatted(status, progressed);
    }

    @Test
    void aChangeIsRetriedWithItsKeyUntilItIsAnswered() {
        List<String> script =
                List.of(DROP, "502 <html>", "409 {\"code\": \"InProgress\"}", "429 {}", "200 {\"pauses\": []}");

        assertThat(run(script, "resume", "q").expect(0)).isEqualTo("Resumed the SQS queue q.\n");
        assertThat(keys).hasSize(5).containsOnly(keys.getFirst()).doesNotContain("null");
    }

    @ParameterizedTest
    @CsvSource({"409, OutcomeUnknown, true", "409, Conflict, false"})
    void aRefusalIsFinal(int status, String code, boolean isUnknown) {
        String refusal = "%d {\"code\": \"%s\", \"detail\": \"Because\"}".formatted(status, code);

        String printed = run(List.of(refusal), "resume", "q").expect(1);

        assertThat(printed).contains("Because");
        assertThat(printed.contains("may or may not")).isEqualTo(isUnknown);
        assertThat(keys).hasSize(1);
    }

    @Test
    void anUnknownOutcomeComesWithTheFirstAttemptsReason() {
        List<String> script = List.of(
                "503 {\"code\": \"Unavailable\", \"detail\": \"The disk is full\"}",
                "409 {\"code\": \"OutcomeUnknown\", \"detail\": \"Not repeated\"}");

        assertThat(run(script, "resume", "q").expect(1)).containsSubsequence("The disk is full", "Not repeated");
    }

    @Test
    void onAFullDiskAChangeIsSentOnceWithoutAKey() {
        assertThat(run(List.of("507 {\"code\": \"KeyNotStored\"}", DROP), "resume", "q")
                        .expect(1))
                .contains("may or may not");
        assertThat(keys).hasSize(2).endsWith("null");
    }

    @Test
    void retriesEnd() {
        answers.addAll(List.of(LOOKUP, DROP));
        ConsoleApi console = new ConsoleApi(new ServerClient(URI.create(url), null, null), Duration.ofMillis(150));
        console.get("/lookup");

        assertThatThrownBy(() -> console.change("POST", "/x", null)).isInstanceOf(OutcomeUnknownException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16 << 20})
    void aServerThatNeitherReadsNorAnswersIsLeft(int bytes) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ServerClient client = new ServerClient(URI.create("http://localhost:" + silent.getLocalPort()), null, null);
            Request request = new Request("POST", "/x", Map.of(), new byte[bytes], Duration.ofMillis(200));

            assertThatThrownBy(() -> client.send(request)).hasMessageContaining("timed out");
        }
    }

    @Test
    void aTaskThatStallsIsLeftWithTheWayToStopIt() {
        assertThat(run(List.of(task("running", "08:55")), "tasks", "q", "--wait", "t1")
                        .expect(1))
                .contains("no progress for 5m", "tasks q --api SQS --account 0 --region r --stop t1");
    }

    @Test
    void aTaskThatFailsSaysWhatItHasDone() {
        List<String> script = List.of(task("running", "08:59"), DROP, "503 {}", task("failed", "09:00"));

        assertThat(run(script, "tasks", "q", "--wait", "t1").expect(1))
                .contains("Deleted 1 message.", "has failed on the server, and left 2 messages");
    }

    @Test
    void anExportThatBreaksOffFailsAndSaysSoInTheFile() {
        CommandRun export = run(List.of("200 {\"body\":\"a\"}\n{\"error\":\"No database\"}\n"), "export", "q");

        export.expect(1);
        assertThat(export.err()).isEqualTo("No database\nThe export is incomplete.\n");
        assertThat(export.out()).hasLineCount(2);
    }

    @Test
    void anExportWhoseConnectionDropsSaysSoInTheFile() {
        server.createContext("/_polyqueue/queues/q/export", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", LineReader.MEDIA_TYPE);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"body\":\"a\"}\n{\"bo".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
            throw new IOException("Closes the connection before the last chunk");
        });

        CommandRun export = run(List.of(), "export", "q");

        export.expect(1);
        assertThat(export.out())
                .startsWith("{\"body\":\"a\"}\n{\"error\":\"This file is incomplete")
                .hasLineCount(2);
    }

    @Test
    void aProxysPageIsNoExport() {
        assertThat(run(List.of("200 <html>"), "export", "q").expect(1))
                .contains("has not answered as Polyqueue does")
                .doesNotContain("html");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            409 {"code": "OutcomeUnknown", "detail": "Down"} | Messages 501 to 600 may have been
            404 {"code": "NotFound", "detail": "Down"}       | To continue, add --from-message 501
            """)
    void anImportThatStopsSaysWhere(String answer, String advice) throws IOException {
        Path file = Files.writeString(folder.resolve("lines"), "{}\n".repeat(600));
        String checked = "200 {\"selected\": %d, \"part\": {\"messages\": %<d, \"bytes\": 3, \"nextBytes\": 9%s}}";
        List<String> script = List.of(
                checked.formatted(500, ", \"next\": \"n\""), checked.formatted(100, ""), "200 {\"sent\": 500}", answer);

        assertThat(run(script, "import", "q", file, "-y").expect(1))
                .contains("Imported 500 of 600 messages", "Down", advice);
        assertThat(keys.subList(2, keys.size())).hasSize(2).doesNotHaveDuplicates();
    }
}
