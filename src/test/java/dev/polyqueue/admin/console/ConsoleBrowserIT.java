package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Browser;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.ExpectedConditions;

/** Uses the console in a browser as a person would. Leaves screenshots of each screen in {@code target}. */
@Order(1)
@Extended
@Tag("browser")
class ConsoleBrowserIT {

    private static final By ROW = By.cssSelector("a.row");

    private static TestServer server;
    private static ConsolePages pages;
    private static Browser browser;
    private static ConsoleClient client;

    @BeforeAll
    static void start() {
        server = TestServer.start(); // not shared: its list must have only these queues
        pages = new ConsolePages(server, Browser.recordingRequests());
        browser = pages.browser;
        client = new ConsoleClient(server);
        client.createQueue("orders-dead");
        String orders = client.createQueueWithDeadLetters("orders", "orders-dead");
        client.createQueue("emails");
        client.createQueue("empty");
        for (int i = 1; i <= 12; i++) {
            client.sendWithAttribute(
                    orders,
                    "{\"order\":%d,\"customer\":{\"id\":12345678901234567890,\"name\":\"Zoë\"},\"items\":[{\"sku\":\"A-%d\",\"count\":2}]}"
                            .formatted(4200 + i, i),
                    "source",
                    i % 2 == 0 ? "shop" : "app");
        }
        client.send(orders, "<order id=\"7\"><customer>Ada</customer></order>");
        client.send(
                orders,
                "</script><script>document.title = 'hacked'</script><img src=x onerror=\"document.title='hacked'\">");
        client.send(orders, "مرحبا بالعالم");
        client.send(orders, "invoice_\u202efdp.exe");
        client.sqs.receiveMessage(request -> request.queueUrl(orders).visibilityTimeout(600));
        client.sqs.sendMessage(message ->
                message.queueUrl(orders).messageBody("Remember to pay").delaySeconds(900));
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

    @BeforeEach
    void leaveThePageOfTheTestBefore() {
        browser.leave();
    }

    private static String queue(String name) {
        return "SQS/" + client.account + "/us-east-1/" + name;
    }

    private static WebElement focused() {
        return browser.driver().switchTo().activeElement();
    }

    private static void awaitFocus(String selector) {
        browser.await()
                .until(driver -> browser.driver()
                        .executeScript("return document.activeElement.matches(arguments[0])", selector));
    }

    private static By row(String text) {
        return By.xpath("//a[@class='row'][contains(., '%s')]".formatted(text));
    }

    /** Is here because a shared server's default accounts belong to other tests. */
    @Test
    void theDefaultAccountsAreNotSaidToRunInRealTimeWhileOneIsFrozen() {
        String account = "?account=1234567890123456";
        client.sendJson("POST", "/_polyqueue/clock/freeze" + account, "");
        try {
            pages.open("test");

            pages.seeText("The clock for account 1234567890123456 is frozen");
            pages.picture("default-clocks");
            pages.press("Back to real time");
            pages.seeText("Real time");
        } finally {
            client.sendJson("DELETE", "/_polyqueue/clock" + account, "");
        }
    }

    @Test
    void everyScreenWorksInLightDarkAndNarrowModesWithoutErrorsOrRequestsToOtherHosts() {
        pages.open("");
        pages.see(ROW);
        pages.picture("queues");
        pages.see(By.linkText("empty")).click();
        pages.seeText("curl");
        pages.seeText(server.url() + "/" + client.account + "/empty");
        assertThat(pages.see(By.cssSelector(".top [aria-current]")).getText()).isEqualTo("Queues");
        pages.picture("empty");

        pages.open(queue("orders"));
        WebElement row = pages.see(row("4212"));
        pages.seeText("invoice_U+202Efdp.exe");
        pages.picture("queue");
        pages.resize("dark", 1280);
        int left = row.getRect().getX();
        row.click();
        WebElement history = pages.see(By.cssSelector(".history li"));
        assertThat(pages.see(By.cssSelector("article pre")).getText()).contains("12345678901234567890");
        assertThat(history.getRect().getY() + history.getRect().getHeight()).isLessThan(800);
        assertThat(row.getRect().getX()).isEqualTo(left);
        browser.assertAccessible();
        pages.picture("message");

        assertThat(browser.driver().getTitle()).contains("Polyqueue");
        assertThat(browser.requests())
                .contains(server.url() + "/console/app.js")
                .allMatch(url -> url.startsWith(server.url() + "/"), "is to the server");
    }

    @Test
    void envelopesAreOpenedSearchedAndShownAsColumnsThatArePartOfTheUrl() {
        String events = client.createQueue("events");
        String event = """
                {"specversion": "1.0", "type": "paid", "data": {"note": "%s", "city": "%s",
                 "raw": "{\\"coupon\\":\\"SNOW\\",\\"referrer\\":\\"https://example.com/newsletter/december\\"}"}}""";
        client.send(events, event.formatted("", "Oslo"));
        String id = client.sqs
                .sendMessage(message -> message.queueUrl(events).messageBody(event.formatted("x".repeat(400), "Bern")))
                .messageId();
        pages.open(queue("events"));
        pages.seeText(id.substring(id.length() - 8));

        pages.see(By.tagName("summary")).click();
        pages.field("city").click();
        pages.field("Field path").sendKeys("raw.coupon", Keys.ENTER);
        pages.see(By.xpath("//td[.='Bern']/following-sibling::td[.='SNOW']"));
        pages.picture("columns");
        pages.search("bern");
        browser.driver().navigate().refresh();

        assertThat(pages.see(By.cssSelector("a.row mark")).getText()).isEqualTo("Bern");
        assertThat(browser.driver().findElements(ROW)).hasSize(1);
        pages.see(By.xpath("//th[.='raw.coupon']"));
        pages.see(ROW).click();
        pages.see(By.xpath("//pre[contains(., '\"coupon\": \"SNOW\"')]//mark"));
        pages.see(By.cssSelector("button.fold[aria-label=raw]")).click();
        pages.seeText("{ 2 fields }");
        pages.press("Envelope");
        pages.seeText("\"specversion\"");
    }

    @Test
    void hostileBodiesDoNothing() {
        pages.open(queue("orders") + "?value=hacked");
        pages.see(ROW).click();
        pages.seeText("document.title");

        assertThat(browser.driver().getTitle()).isEqualTo("orders · Polyqueue");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void newMessagesAppearAutomatically() {
        pages.open(queue("emails"));
        pages.seeText("No messages");

        client.send(client.createQueue("emails"), "To: ada@example.com");

        pages.seeText("To: ada@example.com");
    }

    @Test
    void aQueueIsDeletedOnlyAfterItsNameIsTyped() {
        client.createQueue("unwanted");
        pages.open(queue("unwanted"));
        pages.press("Delete queue");
        WebElement confirm = pages.see(By.cssSelector("dialog button.main"));
        assertThat(confirm.isEnabled()).isFalse();
        browser.assertAccessible();

        pages.see(By.cssSelector("dialog input")).sendKeys("unwanted", Keys.ENTER);

        pages.see(By.xpath("//h1[text() = 'Queues']")); // not the link of that name in the heading of the queue
        browser.await().until(ExpectedConditions.invisibilityOfElementLocated(By.linkText("unwanted")));
        assertThat(client.status("GET", "/unwanted")).isEqualTo(404);
    }

    @Test
    void theConsoleWorksWithOnlyTheKeyboard() {
        pages.open("");
        pages.see(ROW);
        pages.press("Shortcuts");
        pages.seeText("Previous or next row");
        browser.assertAccessible();
        focused().sendKeys(Keys.ESCAPE);
        pages.seeNoText("Previous or next row");
        focused().sendKeys("/");
        focused().sendKeys("orders-dead");
        browser.await().until(ExpectedConditions.numberOfElementsToBe(ROW, 1));
        focused().sendKeys(Keys.ARROW_DOWN);
        focused().sendKeys(Keys.ENTER);
        pages.seeText("No dead letters");

        pages.open(queue("orders"));
        pages.see(ROW);
        focused().sendKeys(Keys.ARROW_DOWN);
        focused().sendKeys(Keys.ENTER);
        pages.see(By.cssSelector("article pre"));
        focused().sendKeys(Keys.TAB, Keys.TAB);
        assertThat(focused().getText()).isEqualTo("Edit and resend");
        focused().sendKeys(Keys.ARROW_DOWN);
        pages.see(By.cssSelector("tr.open:nth-child(2)"));
        awaitFocus("article");
        focused().sendKeys(Keys.ESCAPE);
        awaitFocus("tr:nth-child(2) a.row");
        focused().sendKeys("x");
        pages.seeText("1 selected");
        focused().sendKeys(Keys.TAB);
        awaitFocus(".selection button");
    }
}
