package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Browser;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.SearchContext;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.Select;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Uses Swagger UI in a browser as a person would: selects a document, and presses "Execute" from top to bottom. */
@Order(1)
@Extended
@Tag("browser")
class SwaggerUiBrowserIT {

    /** These succeed even if all their entries fail. Each example has one valid entry and one invalid entry. */
    private static final Map<String, String> BATCH_RESULTS = Map.of(
            "ChangeMessageVisibilityBatch", "\"Successful\":[{\"Id\":\"first\"}]",
            "DeleteMessageBatch", "\"Successful\":[{\"Id\":\"first\"}]",
            "UpdateMessages", "\"clientFailures\":1",
            "DeleteMessages", "\"clientFailures\":1");

    private static TestServer server;
    private static Browser browser;

    /** The documents that the server offers. */
    static Stream<ApiDocument> documents() throws IOException {
        try (InputStream settings =
                URI.create(server.url() + "/v3/api-docs/swagger-config").toURL().openStream()) {
            return JsonMapper.shared().readTree(settings).get("urls").findValuesAsString("name").stream()
                    .map(title -> Stream.of(ApiDocument.values())
                            .filter(document -> document.title().equals(title))
                            .findFirst()
                            .orElseThrow());
        }
    }

    /** The queue and message operations of the three services, and a sample of the other documents. */
    private static List<Operation> steps(ApiDocument document) {
        return switch (document) {
            case SQS, OCI_QUEUE, MNS ->
                operations(document, "Queues", "Messages", "GetWorkRequest", "CreateConsumerGroup", "GetConsumerGroup");
            case MNS_JSON -> operations(document, "SendMessage", "ReceiveMessage", "ChangeMessageVisibility");
            case SNS -> operations(document, "CreateTopic", "Subscribe", "GetSubscriptionAttributes", "Publish");
            case LAMBDA -> operations(document, "ListEventSourceMappings");
            case MNS_MANAGEMENT -> operations(document, "CreateQueue", "SetQueueAttributes");
            case CONSOLE -> operations(document, "addQueue", "listQueues");
            case TEST_TOOLS -> operations(document, "advanceClock", "resetAccount");
            case SERVER -> operations(document, "localStackHealth");
        };
    }

    private static List<Operation> operations(ApiDocument document, String... tagsOrIds) {
        List<String> wanted = List.of(tagsOrIds);
        List<Operation> found = Document.of(document).operations().stream()
                .filter(operation -> wanted.contains(tag(operation)) || wanted.contains(operation.id()))
                .toList();
        assertThat(found).isNotEmpty();
        return found;
    }

    private static String tag(Operation operation) {
        return operation.node().at("/tags/0").stringValue();
    }

    @BeforeAll
    static void start() {
        browser = Browser.recordingRequests();
        server = TestServer.start(); // not shared: other tests may use the same queue names
    }

    @BeforeEach
    void openThePageOnAnEmptyServer() {
        browser.leave();
        var reset = Http.request(server.url() + "/_polyqueue/accounts/default")
                .header("Content-Type", "application/json")
                .DELETE();
        assertThat(Http.send(reset).statusCode()).isEqualTo(204);
        // However slow the browser is, a message must not become visible again before it is deleted.
        server.bean(ClockRegistry.class).freeze(server.bean(MnsSettings.class).account());
        browser.driver().get(server.url() + OpenApiConfiguration.PAGE);
        browser.driver().executeScript("sessionStorage.clear()");
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (server != null) {
            server.close();
        }
    }

    @ParameterizedTest
    @MethodSource("documents")
    void theExamplesWorkFromTheTopWithoutCopying(ApiDocument document) throws IOException {
        pick(document);
        assertShowsOperationsInOrder(document);
        assertShowsLink(browser.driver(), Document.of(document).root());
        run(document, steps(document));

        assertThat(browser.complaints()).isEmpty();
        assertThat(browser.requests())
                .isNotEmpty()
                .contains(url(document))
                .allMatch(request -> request.startsWith(server.url() + "/"), "is to the server");
    }

    @ParameterizedTest
    @CsvSource({
        "MNS, CreateQueue SendMessage ReceiveMessage DeleteMessage SendMessage ReceiveMessage BatchDeleteMessage",
        "MNS, CreateQueue SendMessage BatchReceiveMessage ChangeMessageVisibility ChangeMessageVisibility DeleteMessage",
        "MNS_JSON, SendMessage ReceiveMessage DeleteMessage SendMessage BatchReceiveMessage BatchDeleteMessage",
        "SQS, CreateQueue SendMessage ReceiveMessage DeleteMessage SendMessage ReceiveMessage DeleteMessageBatch"
    })
    void aDeleteUsesTheLatestReceiptHandle(ApiDocument document, String ids) throws IOException {
        pick(document);
        run(
                document,
                Stream.of(ids.split(" ")).map(Document.of(document)::operation).toList());
    }

    @Test
    void mnsLeavesTimeToReadAMessageBeforeDeletingIt() throws IOException {
        ApiDocument mns = ApiDocument.MNS;
        pick(mns);
        run(mns, operations(mns, "CreateQueue", "SendMessage", "ReceiveMessage"));

        String account = server.bean(MnsSettings.class).account();
        server.bean(ClockRegistry.class).advance(account, Duration.ofMinutes(5));

        run(mns, operations(mns, "DeleteMessage"));
    }

    @Test
    void ociDeletesAMessageThatWasReceivedAlone() throws IOException {
        ApiDocument oci = ApiDocument.OCI_QUEUE;
        pick(oci);
        run(oci, operations(oci, "CreateQueue", "PutMessages"));
        WebElement get = open(Document.of(oci).operation("GetMessages"));
        type(get, "limit", "1");
        toggle(get);

        run(oci, operations(oci, "GetMessages", "DeleteMessage"));
        run(oci, operations(oci, "GetMessages", "UpdateMessages", "DeleteMessages"));
    }

    @Test
    void responseHeadersAreLegibleInDarkMode() throws IOException {
        pick(ApiDocument.OCI_QUEUE);
        browser.driver().executeScript("document.documentElement.classList.add('dark-mode')");
        WebElement operation =
                open(operations(ApiDocument.OCI_QUEUE, "CreateQueue").getFirst());

        browser.show(operation.findElement(By.cssSelector("table.headers")));
        browser.picture("swagger-dark");
        browser.assertAccessible("table.headers, .examples-select__section-label");
    }

    /** Executes the operations' first examples, and asserts that each succeeds. */
    private static void run(ApiDocument document, List<Operation> steps) {
        for (Operation step : steps) {
            if (document == ApiDocument.MNS_JSON) { // this API cannot create queues
                Story.of(document, new Caller(server.url())).prepare(step);
            }
            WebElement operation = open(step);
            assertShowsLink(operation, step.node());
            assertThat(execute(operation))
                    .as("%s of %s", step, document)
                    .startsWith("20")
                    .contains(BATCH_RESULTS.getOrDefault(step.id(), ""));
            click(operation, "button.btn-clear"); // or a repeated step would find this response
            toggle(operation); // Swagger UI renders all open operations again after each change
        }
    }

    /** {@code ExamplesIT} runs the examples in this order. */
    private static void assertShowsOperationsInOrder(ApiDocument document) {
        Object shown = browser.driver()
                .executeScript(
                        "return [...document.querySelectorAll('.opblock')].map(block => block.id.split('-').pop())");

        assertThat(shown)
                .isEqualTo(Document.of(document).operations().stream()
                        .map(Operation::id)
                        .toList());
    }

    @Test
    void aTypedValueWinsOverOneThatIsCarriedOver() throws IOException {
        List<Operation> steps = operations(ApiDocument.OCI_QUEUE, "CreateQueue", "GetQueue");
        pick(ApiDocument.OCI_QUEUE);
        browser.picture("swagger-top");
        WebElement create = open(steps.get(0));
        execute(create);
        toggle(create);

        browser.driver().navigate().refresh();
        WebElement get = open(steps.get(1));
        assertThat(execute(get)).startsWith("200");
        String note = get.findElement(By.className("placeholders")).getText();
        assertThat(note).contains("CreateQueue");
        assertThat(get.findElement(By.className("request-url")).getText())
                .endsWith(get.findElement(By.cssSelector(".placeholders code:last-of-type"))
                        .getText());
        browser.show(get.findElement(By.className("placeholders")));
        browser.picture("swagger-carried");

        String typed = "ocid1.queue.oc1.local." + "z".repeat(60);
        click(get, "button.btn-clear");
        type(get, "queueId", typed);
        assertThat(execute(get)).startsWith("404");
        assertThat(get.findElement(By.className("request-url")).getText()).endsWith(typed);
        assertThat(get.findElements(By.className("placeholders"))).isEmpty();
        assertThat(browser.complaints()).singleElement().asString().contains("404");
    }

    /** Asserts that the link to the vendor's reference is shown, if the document or operation has one. */
    private static void assertShowsLink(SearchContext shown, JsonNode definition) {
        String url = definition.at("/externalDocs/url").asString("");
        if (!url.isEmpty()) {
            assertThat(shown.findElements(By.cssSelector("a[href='" + url + "']")))
                    .as(url)
                    .isNotEmpty();
        }
    }

    private static String url(ApiDocument document) {
        return server.url()
                + (Document.supplement(document).exists() ? "/v3/api-docs/" + document.id() : document.path());
    }

    private static void pick(ApiDocument document) throws IOException {
        // The first request generates the document, for which a busy machine needs longer than the browser waits.
        URI.create(url(document)).toURL().openStream().close();
        browser.await().until(ExpectedConditions.presenceOfElementLocated(By.cssSelector(".opblock")));
        new Select(browser.driver().findElement(By.id("select"))).selectByVisibleText(document.title());
        String title = Document.of(document).root().at("/info/title").stringValue();
        browser.await()
                .until(ExpectedConditions.textToBePresentInElementLocated(By.cssSelector(".info .title"), title));
    }

    private static WebElement open(Operation step) {
        By operation = By.id("operations-" + tag(step).replace(' ', '_') + "-" + step.id());
        browser.await().until(ExpectedConditions.presenceOfElementLocated(operation));
        WebElement block = browser.driver().findElement(operation);
        toggle(block);
        // "Execute" appears before Swagger UI has resolved the operation, and does nothing until then
        content(block, ".responses-wrapper");
        return block;
    }

    private static void toggle(WebElement operation) {
        click(operation, ".opblock-summary-control");
    }

    /** Without scrolling, after which a browser without a GPU takes long to paint the page. */
    private static void click(WebElement operation, String button) {
        browser.driver().executeScript("arguments[0].querySelector(arguments[1]).click()", operation, button);
    }

    private static void type(WebElement operation, String parameter, String value) {
        WebElement field = operation.findElement(By.cssSelector("tr[data-param-name='" + parameter + "'] input"));
        field.sendKeys(Keys.chord(Keys.CONTROL, "a"));
        browser.driver().executeCdpCommand("Input.insertText", Map.of("text", value)); // faster than key by key
        browser.driver().executeScript("arguments[0].blur()", field); // else it is taken only after a delay
    }

    /** Returns the status, body and headers that the page shows, without white space. */
    private static String execute(WebElement operation) {
        click(operation, "button.execute");
        return content(operation, ".live-responses-table tr.response").replaceAll("\\s", "");
    }

    /** Waits for a part of an operation, and returns its text. */
    private static String content(WebElement operation, String part) {
        String script = "return arguments[0].querySelector(arguments[1])?.textContent";
        return (String) browser.await()
                .pollingEvery(Duration.ofMillis(25))
                .until(driver -> browser.driver().executeScript(script, operation, part));
    }
}
