package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Browser;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.Select;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** The screens that span queues, in a browser: tail, search, diagram, and the list with the account selector. */
@Extended
@Tag("browser")
class FlowBrowserIT {

    private static ConsolePages pages;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @BeforeAll
    static void start() {
        pages = new ConsolePages(TestServer.shared(), Browser.recordingRequests());
    }

    @AfterAll
    static void stop() {
        if (pages != null) {
            pages.close();
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static WebElement focused() {
        return pages.browser.driver().switchTo().activeElement();
    }

    @Test
    void aFailedTestsLinkShowsWhatHappenedAndTheTailContinues() {
        String queue = client.createQueue("orders");
        client.passThrough(queue, "from an earlier test");
        long after = client.read("/tail").at("/cursor").longValue();
        client.passThrough(queue, base64("{\"order\":4711}"));
        assertThatThrownBy(() -> client.urlOf("order")).isInstanceOf(QueueDoesNotExistException.class);
        client.request("POST", "/_polyqueue/reset?account=" + client.account, Map.of());

        pages.open("tail?account=%s&after=%d".formatted(client.account, after));
        pages.seeTexts(".event .what", "Sent", "Received", "Deleted");
        pages.seeTexts(".request.failed .what", "GetQueueUrl");
        assertThat(pages.texts(".event .body")).containsOnly("{\"order\":4711}");

        pages.see(By.linkText("Received")).click();
        pages.seeTexts(".life .happening", "Sent", "Received", "Deleted");
        pages.picture("tail");
        focused().sendKeys(Keys.ESCAPE);
        pages.seeTexts(".life");
        assertThat(focused().getText()).isEqualTo("Received");

        pages.press("Pause");
        pages.seeText("Paused");
        client.send(queue, "during the pause");
        pages.browser.requests();
        List<String> requests = new ArrayList<>();
        pages.browser
                .await()
                .until(
                        driver -> { // the page asks for the clocks half as often as the tail would ask
                            requests.addAll(pages.browser.requests());
                            return requests.stream()
                                            .filter(url -> url.contains("/clocks"))
                                            .count()
                                    >= 2;
                        });
        assertThat(pages.texts(".event .body")).doesNotContain("during the pause");
        pages.press("Resume");
        pages.seeText("during the pause");

        pages.fill("Show", "Problems");
        pages.seeTexts(".entries td.what", "GetQueueUrl");

        pages.see(By.linkText("GetQueueUrl")).click();
        pages.see(By.xpath("//article[@aria-label='Request']//dt[.='Region']/following-sibling::dd[1][.='us-east-1']"));
        pages.picture("tail-request");
    }

    @Test
    void theTailStartsOverAfterARestartEvenIfTheNumbersHaveGrown() {
        client.send(client.createQueue("orders"), "old");
        pages.open("tail?show=events&account=" + client.account);
        pages.seeTexts(".event .body", "old");
        client.send(client.urlOf("orders"), "new");
        pages.seeTexts(".event .body", "old", "new");
        assertThat(pages.texts(".notice")).isEmpty();

        pages.browser.driver().executeScript("""
                const send = fetch;
                window.fetch = (address, options) => send(String(address).replace(/run=[^&]+/, (run) => {
                  window.fetch = send;
                  return 'run=earlier';
                }), options);""");

        pages.seeText("The server restarted");
        pages.seeTexts(".event .body", "old", "new");
    }

    @Test
    void aLongTailIsBoundedAndCanBeReadFromEitherEnd() {
        String queue = client.createQueue("busy");
        long after = client.read("/tail").at("/cursor").longValue();
        for (int batch = 0; batch < 105; batch++) {
            List<SendMessageBatchRequestEntry> entries = IntStream.range(10 * batch, 10 * batch + 10)
                    .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                            .id("m" + i)
                            .messageBody("n" + i)
                            .build())
                    .toList();
            client.sqs.sendMessageBatch(request -> request.queueUrl(queue).entries(entries));
        }

        pages.open("tail?show=events&account=%s&after=%d".formatted(client.account, after));
        pages.seeTexts(".event .body", bodies(0, 1000));
        pages.press("Jump to latest");
        pages.seeTexts(".event .body", bodies(50, 1050));
        pages.browser.show(pages.see(By.cssSelector(".log .more")));
        pages.press("Show earlier");
        pages.seeTexts(".event .body", bodies(0, 1000));
        client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of());
    }

    private static String[] bodies(int from, int until) {
        return IntStream.range(from, until).mapToObj(i -> "n" + i).toArray(String[]::new);
    }

    @Test
    void consumedMessagesAreShownInTheirQueueAndFoundBesideStoredOnes() {
        client.passThrough(client.createQueue("orders"), "{\"order\":1}", base64("{\"order\":4711}"));
        client.send(client.createQueue("invoices"), base64("{\"invoice\":9,\"order\":4711}"), "another");

        pages.open("SQS/" + client.account + "/us-east-1/orders");
        pages.seeTexts(".passed .body", "{\"order\":4711}", "{\"order\":1}");
        pages.seeNoText("No messages");
        pages.picture("passed-through");
        pages.fill("Search text", "4711");
        pages.seeTexts(".passed .body", "{\"order\":4711}");

        pages.open("search?columns=invoice&account=" + client.account);
        pages.fill("Search text", "4711");
        pages.seeTexts(".results td:is(.what, .where, .field)", "Visible", "invoices", "9", "Deleted", "orders", "");
        assertThat(pages.texts(".results mark")).containsExactly("4711", "4711");
        pages.seeText("2 of 2 queues searched");
        pages.picture("search");
        pages.see(By.linkText("Deleted")).click();
        pages.seeTexts(".life .happening", "Sent", "Received", "Deleted");
    }

    @Test
    void theSelectedAccountAppliesToTheListAndTheDiagramWhichLinksToItsQueues() {
        client.declare("""
                sqs:
                  queues:
                    - {name: orders, deadLetterQueue: {name: z-dead, maxReceiveCount: 3}}
                    - {name: payments.fifo, FifoQueue: true, ContentBasedDeduplication: true}
                    - {name: z-dead}
                mns:
                  queues: [{name: mails}]
                  topics:
                    - name: news
                      subscriptions: [{name: all, Endpoint: "acs:mns:cn-local:1234567890123456:queues/mails"}]
                """);
        client.send(client.urlOf("z-dead"), "poison");
        String fifo = client.urlOf("payments.fifo");
        client.sqs.sendMessage(
                message -> message.queueUrl(fifo).messageBody("pay").messageGroupId("a"));
        client.sqs.receiveMessage(request -> request.queueUrl(fifo).visibilityTimeout(900));
        await().atMost(OverviewIT.UNTIL_COUNTED)
                .until(() -> client.get("?search=fifo")
                                .at("/queues/0/blockedMessageGroups")
                                .asInt()
                        == 1);

        pages.open("");
        pages.browser
                .await()
                .until(driver -> driver.findElement(By.cssSelector("option[value='" + client.account + "']")));
        new Select(pages.field("Selected account")).selectByValue(client.account);
        pages.seeTexts("a.row", "z-dead", "payments.fifo", "mails", "orders");
        pages.seeText("1 blocked message group");
        pages.picture("worst-first");
        pages.press("Name");
        pages.seeTexts("a.row", "mails", "orders", "payments.fifo", "z-dead");

        pages.see(By.linkText("Topics")).click();
        pages.seeTexts("a.row", "news");

        pages.see(By.linkText("Diagram")).click();
        pages.seeTexts(".node .name", "news", "mails", "orders", "z-dead", "payments.fifo");
        pages.seeTexts(".node.alarming .counts", "1 dead letters,");
        pages.picture("diagram");
        pages.see(By.cssSelector(".node[title=orders]")).sendKeys(Keys.ARROW_RIGHT);
        focused().sendKeys(Keys.ENTER);
        pages.seeText("poison");
        assertThat(pages.field("Selected account").getDomProperty("value")).isEqualTo(client.account);
    }

    @Test
    void noDiagramEdgeCrossesAnotherEdgesLabel() {
        client.declare("""
                sqs:
                  queues:
                    - {name: a, deadLetterQueue: {name: dead, maxReceiveCount: 3}}
                    - {name: b}
                    - {name: c, deadLetterQueue: {name: dead, maxReceiveCount: 10}}
                    - {name: d}
                    - {name: e}
                    - {name: dead}
                sns:
                  topics:
                    - name: orders
                      subscriptions:
                        - {queue: a}
                        - {queue: b, FilterPolicy: {color: [red, green, blue]}}
                        - {queue: c, FilterPolicy: {color: [yellow, orange]}}
                        - {queue: d, FilterPolicy: {size: [small, medium]}}
                        - {queue: e}
                """);
        pages.open("diagram?account=" + client.account);
        pages.seeText("after 10 receives");
        pages.picture("diagram-labels");

        Object crossings = pages.browser.driver().executeScript("""
                const crosses = (edge, box) => Array.from({ length: edge.getTotalLength() }, (_, i) =>
                    edge.getPointAtLength(i).matrixTransform(edge.getScreenCTM()))
                  .some(({ x, y }) => x > box.left && x < box.right && y > box.top && y < box.bottom);
                return [...document.querySelectorAll('.canvas .label')].map(label => String(
                  [...document.querySelectorAll('path.edge')].filter(edge => crosses(edge, label.getBoundingClientRect())).length));
                """);
        assertThat(crossings).as("the edges behind each label").isEqualTo(List.of("1", "1", "1", "1", "1"));
    }

    @Test
    void aFunctionInTheDiagramLinksToItsQueuesTriggersWhichShowFailuresAsPlainText() {
        String hostile = "<img src=x onerror=alert(1)> " + "long".repeat(40);
        try (FunctionEndpoint endpoint = new FunctionEndpoint().answering(Answer.error("TypeError", hostile))) {
            client.declare("""
                    sqs:
                      queues: [{name: orders, deadLetterQueue: {name: dead, maxReceiveCount: 30}}, {name: dead}]
                    lambda:
                      functions:
                        - name: billing
                          endpoint: %1$s/secret
                          triggers:
                            - queue: orders
                              FunctionResponseTypes: [ReportBatchItemFailures]
                              FilterCriteria: {Filters: [{Pattern: {body: {kind: [order]}}}]}
                        - name: audit
                          endpoint: %1$s
                          triggers:
                            - queue: orders
                              Enabled: false
                              BatchSize: 100
                              MaximumBatchingWindowInSeconds: 90
                              ScalingConfig: {MaximumConcurrency: 2}
                        - {name: mailer, endpoint: "%1$s"}
                    sns: {topics: [{name: news, subscriptions: [{queue: orders}, {function: mailer}]}]}
                    """.formatted(endpoint.baseUrl()));
            client.send(client.urlOf("orders"), "{\"kind\":\"order\"}");

            pages.open("diagram?account=" + client.account);
            pages.seeText("sec ago: TypeError: " + hostile);
            assertThat(pages.texts(".node.alarming .reason"))
                    .singleElement()
                    .asString()
                    .matches("Failed .* ago");
            assertThat(pages.texts(".node.function .name")).containsExactlyInAnyOrder("audit", "billing", "mailer");
            assertThat(pages.texts(".canvas .label")).contains("disabled");
            pages.picture("lambda-diagram");

            pages.see(By.cssSelector(".node.function.alarming")).click();
            pages.see(By.linkText("billing (failing)"));
            assertThat(pages.texts(".triggers .problem"))
                    .singleElement()
                    .asString()
                    .endsWith("TypeError: " + hostile);
            assertThat(pages.texts("main img")).isEmpty();
            pages.seeText(endpoint.baseUrl() + "/****/2015-03-31/functions/billing/invocations");
            pages.picture("lambda-triggers");

            endpoint.answering(Answer.ok("null"));
            client.send(client.urlOf("orders"), "{\"kind\":\"order\"}");
            pages.seeText("Recovered. Last failed");
            pages.see(By.linkText("billing"));
            pages.picture("lambda-recovered");

            pages.open("diagram?account=" + client.account);
            pages.see(By.cssSelector(".node.function[title=mailer]")).click();
            pages.seeText("function:mailer");
        } finally {
            client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of());
        }
    }

    @Test
    void theTailShowsATextMessageWithItsPhoneNumber() {
        Sns.on(TestServer.shared(), client.account)
                .client
                .publish(request -> request.phoneNumber("+15550100").message("Your code is 4711"));

        pages.open("tail?account=" + client.account);
        pages.seeTexts(".event .where", "+15550100");
        pages.seeTexts(".event .what", "Skipped");
        pages.seeTexts(".event .body > span", "Your code is 4711");
        pages.seeTexts(".event .reasons li", "Polyqueue does not deliver over the sms protocol");
        pages.picture("tail-sms");
    }
}
