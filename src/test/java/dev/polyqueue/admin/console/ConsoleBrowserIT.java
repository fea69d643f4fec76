package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Browser;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.ExpectedConditions;

/** Uses the console in a browser as a person would. Leaves screenshots of each screen in {@code target}. */
@Order(1)
class ConsoleBrowserIT {

    private static final By ROW = By.cssSelector("a.row");

    private static TestServer server;
    private static Browser browser;
    private static ConsoleClient client;

    @BeforeAll
    static void start() {
        browser = Browser.start();
        server = TestServer.start(); // not shared: its list must have only these queues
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

    private static void open(String path) {
        browser.driver().get("about:blank");
        browser.driver().get(server.url() + "/console/#/" + path);
    }

    private static String queue(String name) {
        return "SQS/" + client.account + "/us-east-1/" + name;
    }

    private static WebElement see(By what) {
        return browser.await().until(ExpectedConditions.visibilityOfElementLocated(what));
    }

    private static void seeText(String text) {
        browser.await().until(ExpectedConditions.textToBePresentInElementLocated(By.tagName("body"), text));
    }

    @ParameterizedTest
    @CsvSource({"light, 1280", "dark, 1280", "light, 390"})
    void everyScreenWorksInLightDarkAndNarrowFormWithoutErrorsOrRequestsToOtherHosts(String scheme, int width) {
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setEmulatedMedia",
                        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
        String form = scheme + "-" + width;

        open("");
        see(ROW);
        browser.picture("console-queues-" + form);

        open(queue("orders"));
        see(ROW);
        browser.picture("console-queue-" + form);

        browser.driver().findElements(ROW).stream()
                .filter(row -> row.getText().contains("4212"))
                .findFirst()
                .orElseThrow()
                .click();
        seeText("12345678901234567890");
        browser.picture("console-message-" + form);

        open(queue("orders") + "?view=settings");
        seeText("VisibilityTimeout");
        browser.picture("console-settings-" + form);

        open(queue("empty"));
        seeText("curl");
        browser.picture("console-empty-" + form);

        assertThat(browser.driver().getTitle()).contains("Polyqueue");
        assertThat(browser.complaints()).isEmpty();
        assertThat(browser.requests())
                .contains(server.url() + "/console/app.js")
                .allMatch(url -> url.startsWith(server.url() + "/"), "is to the server");
    }

    @Test
    void hostileBodiesDoNothing() {
        open(queue("orders") + "?value=hacked");
        see(ROW).click();
        seeText("document.title");

        assertThat(browser.driver().getTitle()).isEqualTo("orders · Polyqueue");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void newMessagesAppearByThemselves() {
        open(queue("emails"));
        seeText("No messages");

        client.send(client.createQueue("emails"), "To: ada@example.com");

        seeText("To: ada@example.com");
    }

    @Test
    void aSearchIsPartOfTheAddress() {
        open(queue("orders"));
        see(By.cssSelector("input[type=search]")).sendKeys("Ada");
        browser.await().until(ExpectedConditions.numberOfElementsToBe(ROW, 1));

        String address = browser.driver().getCurrentUrl();
        browser.driver().get("about:blank");
        browser.driver().get(address);

        browser.await().until(ExpectedConditions.numberOfElementsToBe(ROW, 1));
        assertThat(see(ROW).getText()).contains("Ada");
    }

    @Test
    void aQueueIsDeletedOnlyAfterItsNameWasTyped() {
        client.createQueue("unwanted");
        open(queue("unwanted"));
        see(By.cssSelector("button.danger")).click();
        WebElement confirm = see(By.cssSelector("dialog button.main"));
        assertThat(confirm.isEnabled()).isFalse();
        browser.picture("console-delete");

        see(By.cssSelector("dialog input")).sendKeys("unwanted", Keys.ENTER);

        see(By.xpath("//h1[text() = 'Queues']")); // not the link of that name in the heading of the queue
        browser.await().until(ExpectedConditions.invisibilityOfElementLocated(By.linkText("unwanted")));
        assertThat(client.status("GET", "/unwanted")).isEqualTo(404);
    }

    @Test
    void theKeyboardIsEnough() {
        open("");
        see(ROW);
        WebElement page = browser.driver().findElement(By.tagName("body"));
        page.sendKeys("/");
        browser.driver().switchTo().activeElement().sendKeys("orders");
        browser.await().until(ExpectedConditions.numberOfElementsToBe(ROW, 2));
        browser.driver().switchTo().activeElement().sendKeys(Keys.ARROW_DOWN);
        browser.driver().switchTo().activeElement().sendKeys(Keys.ENTER);
        see(By.cssSelector("a.row[href*='orders/']"));
        browser.driver().findElement(By.tagName("body")).sendKeys(Keys.ARROW_DOWN);
        browser.driver().switchTo().activeElement().sendKeys(Keys.ENTER);
        see(By.cssSelector("article.message pre"));
        browser.driver().findElement(By.tagName("body")).sendKeys(Keys.ESCAPE);

        browser.await().until(ExpectedConditions.invisibilityOfElementLocated(By.cssSelector("article.message")));
    }
}
