package dev.polyqueue.admin.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The console behind a reverse proxy that answers some requests in the server's place. */
@Extended
@Tag("browser")
class LostConnectionBrowserIT {

    private static final String LOST = "The server is not responding, so this page may be out of date";
    private static final String QUEUES = "/_polyqueue/queues";
    private static final List<String> COUNTS = List.of("visible", "inFlight", "delayed");

    private final TestServer server = TestServer.shared();
    private final ConsolePages pages = new ConsolePages(server);
    private HttpServer proxy;
    private volatile HttpHandler handler = this::forward;

    @BeforeEach
    void startProxy() throws IOException {
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> handler.handle(exchange));
        proxy.start();
    }

    @AfterEach
    void stop() {
        pages.close();
        proxy.stop(0);
    }

    @Test
    void anAnswerThatIsNotOursCountsAsALostConnection() {
        open("");
        pages.see(By.cssSelector("main h1"));
        assertThat(pages.texts(".lost")).isEmpty();
        for (HttpHandler foreign : List.of(
                answer(502, "text/html", "<h1>Bad Gateway</h1>"),
                answer(200, "text/html", "<h1>Log in to the network</h1>"),
                answer(404, "application/json", "{\"message\": \"no route\"}"),
                answer(401, "text/plain", "Unauthorized"))) {
            intercept("/_polyqueue", foreign);
            pages.seeText(LOST);
            assertThat(pages.texts("body").get(0)).doesNotContain("Unexpected token");
            handler = this::forward;
            pages.seeNoText(LOST);
        }
    }

    @Test
    void anOutageShowsTheServersReasonAndIsRetriedLessAndLessOften() {
        List<Long> reads = new CopyOnWriteArrayList<>();
        HttpHandler outage = answer(503, "application/problem+json", """
                {"status": 503, "code": "Unavailable", "detail": "The database cannot be reached"}""");
        intercept("/_polyqueue/server", exchange -> {
            reads.add(System.nanoTime());
            outage.handle(exchange);
        });
        open("server");

        pages.seeText("The database cannot be reached. For now, this page may be out of date");
        await().until(() -> reads.size() > 1);
        intercept("/_polyqueue/server", exchange -> {
            reads.add(System.nanoTime());
            forward(exchange);
        });
        pages.seeNoText("may be out of date");
        assertThat(Duration.ofNanos(reads.get(2) - reads.get(1))).isGreaterThan(Duration.ofSeconds(3));
    }

    @Test
    void anImportContinuesAfterALostAnswerEvenIfItsPanelIsClosed(@TempDir Path folder) throws IOException {
        ConsoleClient client = new ConsoleClient(server);
        loseSecondPart(client, folder);

        pages.see(By.linkText("Send a single message instead")).click();
        assertThat(pages.browser.complaints()).allMatch(complaint -> complaint.contains("502"));
        pages.picture("interrupted-import");
        pages.press("Continue");

        pages.seeText("Imported 1,100 messages");
        assertThat(exportedLines(client)).isEqualTo(1_100);
    }

    @Test
    void anInterruptedImportOutlastsItsLogin(@TempDir Path folder) throws IOException {
        ConsoleClient client = new ConsoleClient(server);
        loseSecondPart(client, folder);

        intercept("/_polyqueue", answer(401, "application/problem+json", """
                {"status": 401, "code": "LoginRequired", "detail": "Log in"}"""));
        pages.seeText("log in again in another tab");
        handler = this::forward;
        pages.seeNoText("log in again in another tab");
        pages.press("Continue");

        pages.seeText("Imported 1,100 messages");
        assertThat(exportedLines(client)).isEqualTo(1_100);
    }

    @Test
    void anImportThatIsStoppedAsItContinuesStoresNothingTwice(@TempDir Path folder) throws IOException {
        ConsoleClient client = new ConsoleClient(server);
        loseSecondPart(client, folder);
        pages.browser.driver().executeScript("""
                new MutationObserver((_, observer) => {
                  const stop = [...document.querySelectorAll('button')].find((each) => each.textContent === 'Stop');
                  stop?.click();
                  stop && observer.disconnect();
                }).observe(document.body, { childList: true, subtree: true });
                """);

        pages.press("Import");
        pages.seeText("Stopped after message 1,000");
        pages.press("Import");

        pages.seeText("Imported 1,100 messages");
        assertThat(exportedLines(client)).isEqualTo(1_100);
    }

    @Test
    void anImportAsksAboutLinesWhoseOutcomeIsUnknown(@TempDir Path folder) throws IOException {
        ConsoleClient client = new ConsoleClient(server);
        loseSecondPart(client, folder);
        server.database().jdbc().update("UPDATE idempotency_key SET status = NULL WHERE account = ?", client.account);

        pages.press("Import");
        pages.seeText("Messages 501 to 1,000 may have been stored");
        pages.press("Skip them");

        pages.seeText("Imported 600 messages");
        assertThat(exportedLines(client)).isEqualTo(1_100);
    }

    /** Imports 1,100 lines. The server stores the second 500, but the proxy answers for them with an error. */
    private void loseSecondPart(ConsoleClient client, Path folder) throws IOException {
        client.createQueue("orders");
        Path file = Files.writeString(folder.resolve("orders.ndjson"), "{\"body\": \"same\"}\n".repeat(1_100));
        AtomicInteger parts = new AtomicInteger();
        intercept(QUEUES + "/orders/import", exchange -> {
            HttpHandler upstream = askServer(exchange);
            (exchange.getRequestURI().getPath().endsWith("/import") && parts.incrementAndGet() == 2
                            ? answer(502, "text/html", "<h1>Bad Gateway</h1>")
                            : upstream)
                    .handle(exchange);
        });
        open(client.pathOf("orders") + "/import");
        pages.see(By.cssSelector("input[type=file]")).sendKeys(file.toString());
        pages.press("Import");
        pages.seeText("Try again here: it will happen only once");
    }

    private static long exportedLines(ConsoleClient client) {
        return client.change("GET", "/orders/export", "").body().lines().count();
    }

    @Test
    void aRefreshThatIsNeverAnsweredCountsAsALostConnection() throws IOException {
        open("");
        pages.see(By.cssSelector("main h1"));
        Queue<HttpExchange> held = new ConcurrentLinkedQueue<>();
        intercept(QUEUES, held::add);
        pages.seeText(LOST);
        pages.picture("lost-connection");

        handler = this::forward;
        for (HttpExchange exchange : held) {
            forward(exchange);
        }
        pages.seeNoText(LOST);
    }

    @Test
    void countsThatAreOverAMinuteOldShowTheirAge() {
        ConsoleClient client = new ConsoleClient(server);
        client.createQueue("aging");
        JsonNode page = client.get("");
        ObjectNode queue = (ObjectNode) page.at("/queues/0");

        queue.put("secondsSinceCount", 130);
        intercept(QUEUES, answer(200, "application/json", page.toString()));
        open("");
        pages.seeText("Messages were last counted 2 min ago.");
        pages.picture("stale-counts");

        queue.put("secondsSinceCount", 60);
        intercept(QUEUES, answer(200, "application/json", page.toString()));
        pages.seeNoText("last counted");
    }

    @Test
    void anOmittedCountOfDeadLettersIsNeitherZeroNorAReasonToLinkToItsGroup() {
        ObjectNode queue = ociQueue("""
                capabilities: [{type: CONSUMER_GROUPS}],
                consumerGroups: [{displayName: billing, deadLetterQueueDeliveryCount: 1}]""");
        queue.put("deadLetters", 2);
        ObjectNode primary = group(queue, "primary-dlq");
        ObjectNode billing = group(queue, "billing-dlq");
        String deadLetters = ".groups td:nth-last-child(2)";

        primary.remove(COUNTS);
        billing.remove(COUNTS);
        show(queue, "?view=groups");
        pages.seeTexts(deadLetters, "…", "…");
        assertThat(deadLetterLink()).endsWith("?view=groups");
        pages.picture("omitted-counts");

        billing.put("visible", 2).put("inFlight", 0).put("delayed", 0);
        show(queue, "?view=groups");
        pages.seeTexts(deadLetters, "…", "2");
        assertThat(deadLetterLink()).endsWith("?group=" + billing.get("name").stringValue());

        primary.put("visible", 0).put("inFlight", 0).put("delayed", 0);
        billing.remove(COUNTS);
        show(queue, "?view=groups");
        pages.seeTexts(deadLetters, "0", "…");
        assertThat(deadLetterLink()).endsWith("?view=groups");

        queue.withArray("groups").removeIf(billing::equals); // as if billing kept no dead letters
        show(queue, "?view=groups");
        pages.seeTexts(deadLetters, "0", "0");
        assertThat(pages.texts(".heading .alarm")).isEmpty();
    }

    /** The groups' tab of such a queue lists nothing. */
    @Test
    void aQueueWithoutGroupsLinksToItsDeadLettersEvenIfTheirCountIsOmitted() {
        ObjectNode queue = ociQueue("");
        queue.put("deadLetters", 2);
        group(queue, "orders-dlq").remove(COUNTS);
        show(queue, "");

        assertThat(deadLetterLink()).endsWith("?group=primary-dlq");
    }

    @Test
    void aQueueThatHasNotBeenCountedIsNotTakenForEmpty() {
        ObjectNode queue = ociQueue("");
        queue.withArray("sources").add("payments");
        ObjectNode primary = ((ObjectNode) queue.at("/groups/0")).put("enabled", false);
        String depth = ".chart .depth .value";
        String option = ".group-menu option:first-child";
        By redrive = By.xpath("//button[.='Redrive all']");

        show(queue, "?view=activity");
        pages.seeTexts(depth, "0");
        pages.seeTexts(option, "Messages (disabled)");
        assertThat(pages.see(redrive).isEnabled()).isFalse();

        queue.remove(COUNTS);
        primary.remove(COUNTS);
        show(queue, "?view=activity");
        pages.seeTexts(depth, "…");
        pages.seeTexts(option, "Messages (disabled, …)");
        assertThat(pages.see(redrive).isEnabled()).isTrue();
    }

    @Test
    void aFormAppearsOnceItsSchemaCanBeLoaded() {
        intercept("/console/queues.schema.json", answer(504, "text/html", "<h1>Gateway Timeout</h1>"));
        open("new");
        pages.seeText(LOST);
        handler = this::forward;
        pages.field("Visibility timeout");
    }

    @Test
    void anErrorInOneScreenShowsAMessageAndLeavesTheOthersWorking() {
        intercept("/_polyqueue/server", answer(200, "application/json", "{\"executors\": []}"));
        open("server");
        pages.seeText("This screen could not be shown");
        assertThat(pages.browser.complaints()).anyMatch(complaint -> complaint.contains("TypeError"));
        pages.picture("failed-screen");

        pages.see(By.linkText("Topics")).click();
        pages.seeTexts("nav [aria-current]", "Topics");
        pages.seeNoText("This screen could not be shown");
        pages.see(By.cssSelector("main h1"));
    }

    /** Creates an empty OCI queue that keeps dead letters, and returns its details. */
    private ObjectNode ociQueue(String settings) {
        ConsoleClient client = new ConsoleClient(server);
        client.declare(
                "oci: {queues: [{displayName: orders, compartmentId: shop, deadLetterQueueDeliveryCount: 1, %s}]}"
                        .formatted(settings));
        return (ObjectNode) await().until(
                        () -> client.get("/orders"),
                        queue -> queue.get("groups").valueStream().allMatch(group -> group.has("visible")));
    }

    private static ObjectNode group(JsonNode queue, String displayName) {
        return (ObjectNode) queue.get("groups")
                .valueStream()
                .filter(group -> group.get("displayName").stringValue().equals(displayName))
                .findFirst()
                .orElseThrow();
    }

    /** Opens a queue's page with these details instead of the server's. */
    private void show(JsonNode queue, String query) {
        String key = queue.get("key").stringValue();
        HttpHandler details = answer(200, "application/json", queue.toString());
        HttpHandler forward = this::forward;
        handler = exchange ->
                (exchange.getRequestURI().getPath().equals(QUEUES + "/" + key) ? details : forward).handle(exchange);
        pages.browser.driver().get("about:blank");
        open("OCI/%s/%s/%s%s"
                .formatted(
                        queue.get("account").stringValue(), queue.get("region").stringValue(), key, query));
    }

    private String deadLetterLink() {
        return pages.see(By.cssSelector(".heading .alarm")).getDomAttribute("href");
    }

    private void open(String path) {
        pages.browser.driver().get("http://localhost:" + proxy.getAddress().getPort() + "/console/#/" + path);
    }

    private void intercept(String prefix, HttpHandler instead) {
        HttpHandler forward = this::forward;
        handler = exchange ->
                (exchange.getRequestURI().getPath().startsWith(prefix) ? instead : forward).handle(exchange);
    }

    private void forward(HttpExchange exchange) throws IOException {
        askServer(exchange).handle(exchange);
    }

    /** Returns what passes the server's answer on. */
    private HttpHandler askServer(HttpExchange exchange) throws IOException {
        HttpRequest.Builder request = Http.request(server.url() + exchange.getRequestURI())
                .method(
                        exchange.getRequestMethod(),
                        BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
        for (String name : List.of("Content-Type", "Idempotency-Key")) {
            exchange.getRequestHeaders().getOrDefault(name, List.of()).forEach(value -> request.header(name, value));
        }
        HttpResponse<String> response = Http.send(request);
        return answer(
                response.statusCode(),
                response.headers().firstValue("Content-Type").orElse("text/plain"),
                response.body());
    }

    private static HttpHandler answer(int status, String type, String body) {
        return exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", type);
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        };
    }
}
