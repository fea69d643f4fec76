package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.WebKit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.support.ui.ExpectedConditions;
import tools.jackson.databind.JsonNode;

/** In Safari's engine, a click reaches what is under the mouse, although each row's link covers its whole row. */
@Extended
@Tag("browser")
class WebKitBrowserIT {

    /** A click on a cell goes to the link that covers the cell's row. */
    private static final String RECORD_CLICK = """
            const expected = arguments[0].matches('td') ? arguments[0].parentElement : arguments[0];
            window.receiver = null;
            addEventListener(
              'click',
              ({ target }) => (window.receiver = expected.contains(target) ? 'expected' : target.outerHTML),
              { capture: true, once: true });
            """;

    @AutoClose
    private static WebKit webKit;

    private static RemoteWebDriver driver;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @BeforeAll
    static void start() throws Exception {
        webKit = WebKit.start();
        driver = webKit.driver();
    }

    @Test
    void theQueueListOpensTheRowUnderTheMouse() {
        List.of("first", "inner", "last").forEach(client::createQueue);

        open("?sort=name&account=" + client.account);
        see(By.linkText("last"));
        click(By.linkText("first"));
        seeAddress("/first?");

        open("?sort=name&account=" + client.account);
        click(By.xpath("//tr[.//a='inner']/td[last()]"));
        seeAddress("/inner?");
    }

    @Test
    void theNavigationWorksAboveAList() {
        client.createQueue("orders");
        open("?account=" + client.account);
        see(By.linkText("orders"));

        click(By.linkText("Topics"));

        seeAddress("#/topics?");
    }

    @Test
    void aMessageListsRowsCheckBoxesAndColumnsMenuGetTheirClicks() {
        client.send(client.createQueue("orders"), "{\"id\":\"first\"}", "{\"id\":\"middle\"}", "{\"id\":\"last\"}");
        open("SQS/" + client.account + "/us-east-1/orders");

        click(By.xpath("//tr[contains(., 'middle')]//input[@type='checkbox']"));
        see(By.xpath("//tr[contains(@class, 'chosen')][contains(., 'middle')]"));

        click(By.xpath("//summary[.='Columns']"));
        click(By.xpath("//details[@open]//label[.='id']"));
        see(By.xpath("//th[contains(@class, 'field')]"));
        click(By.cssSelector("details[open] summary"));

        for (String id : List.of("first", "last")) {
            click(By.xpath("//tr[contains(., '%s')]/td[@class='state']".formatted(id)));
            see(By.xpath("//article//pre[contains(., '%s')]".formatted(id)));
        }
    }

    @Test
    void aCopyButtonInARowGetsItsClick() {
        client.declare("""
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing}, {displayName: review}]""");
        JsonNode queue = client.get("").at("/queues/0");
        open("OCI/%s/%s/%s?view=groups"
                .formatted(
                        client.account,
                        queue.get("region").stringValue(),
                        queue.get("key").stringValue()));

        click(By.cssSelector("[title='Copy OCID for billing']"));

        assertThat(driver.getCurrentUrl()).contains("view=groups");
    }

    @Test
    void theTailOpensTheRowUnderTheMouseButNotOneUnderItsHeader() {
        long after = client.read("/tail").at("/cursor").longValue();
        client.send(
                client.createQueue("orders"),
                IntStream.rangeClosed(1, 40).mapToObj("order %02d"::formatted).toArray(String[]::new));
        open("tail?show=events&account=%s&after=%d".formatted(client.account, after));
        see(By.xpath("//tr[contains(., 'order 40')]"));
        Object hidden = driver.executeScript("""
                const log = document.querySelector('.log');
                log.scrollTop = log.scrollHeight;
                return Math.round(log.scrollTop);""");
        assertThat((Long) hidden)
                .as("pixels that have scrolled under the header")
                .isGreaterThan(100);

        click(By.cssSelector(".log th.what"));
        assertThat(driver.getCurrentUrl()).doesNotContain("event=");

        click(By.xpath("//tr[contains(., 'order 38')]/td[@class='where']"));
        see(By.xpath("//*[contains(@class, 'entry')]//pre[contains(., 'order 38')]"));
    }

    private static void open(String path) {
        driver.get("about:blank");
        driver.get(TestServer.shared().url() + "/console/#/" + path);
    }

    private static WebElement see(By what) {
        return webKit.await().until(ExpectedConditions.visibilityOfElementLocated(what));
    }

    private static void seeAddress(String part) {
        webKit.await().until(ExpectedConditions.urlContains(part));
    }

    /** Clicks with the mouse, whatever covers the element, and checks that the element or its row got the click. */
    private static void click(By what) {
        WebElement element = see(what);
        driver.executeScript(RECORD_CLICK, element);
        new Actions(driver).click(element).perform();
        Object receiver = webKit.await().until(unused -> driver.executeScript("return window.receiver"));
        assertThat(receiver).as("what got the click on %s", what).isEqualTo("expected");
    }
}
