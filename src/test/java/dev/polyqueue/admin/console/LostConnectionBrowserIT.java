package dev.polyqueue.admin.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The console behind a reverse proxy that answers some requests in the server's place. */
@Slow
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
        HttpURLConnection upstream = (HttpURLConnection)
                URI.create(server.url() + exchange.getRequestURI()).toURL().openConnection();
        upstream.setRequestProperty("Accept", "*/*");
        upstream.setReadTimeout(60_000);
        int status = upstream.getResponseCode();
        try (var body = status < 400 ? upstream.getInputStream() : upstream.getErrorStream()) {
            answer(status, upstream.getContentType(), new String(body.readAllBytes(), UTF_8))
                    .handle(exchange);
        }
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
