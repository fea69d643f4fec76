package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import tools.jackson.databind.JsonNode;

/** The queue list and a queue's pages make clear which queue or consumer group they are about. */
@Extended
@Tag("browser")
class QueuePagesBrowserIT {

    private static final String PRIMARY = "Primary Consumer Group";

    private final ConsolePages pages = new ConsolePages(TestServer.shared());
    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @AfterEach
    void closeBrowser() {
        pages.close();
    }

    @Test
    void aQueuesNameIsTheProminentLinkAndItsRemarkIsBelowIt() {
        client.createQueue("all-failed-mails");
        client.createQueueWithDeadLetters("mails", "all-failed-mails");
        client.createQueue("x".repeat(80));
        client.createQueueWithDeadLetters("y".repeat(80), "x".repeat(80));
        pages.open("?sort=name&account=" + client.account);
        pages.seeTexts("a.row", "all-failed-mails", "mails", "x".repeat(80), "y".repeat(80));
        WebElement name = pages.see(By.xpath("//a[@class='row'][.='mails']"));
        WebElement other = pages.see(By.xpath("//small//a[.='all-failed-mails']"));

        for (int width : List.of(1280, 430, 390)) {
            pages.resize("light", width);
            assertThat(other.getRect().y).isGreaterThanOrEqualTo(name.getRect().y + name.getRect().height);
            assertThat(other.getRect().height)
                    .as("one line at %d pixels", width)
                    .isLessThan(24);
        }
        assertThat(name.getCssValue("color"))
                .isEqualTo(pages.see(By.cssSelector(".top [aria-current]")).getCssValue("color"))
                .isNotEqualTo(other.getCssValue("color"));
        assertThat(pages.texts(".name small"))
                .startsWith("holds dead letters from mails", "sends dead letters to all-failed-mails");
        pages.picture("queue-remarks");

        pages.see(By.xpath("//small//a[starts-with(., 'yyy')]")).click();
        pages.press("Purge");
        pages.picture("long-names");
    }

    @ParameterizedTest
    @CsvSource({"billing, 2 dead letters", "billing-dlq, 2 dead letters", PRIMARY + ", 1 dead letter"})
    void aGroupsPageCountsItsOwnDeadLetters(String group, String count) {
        createOrders();
        open("orders", group);

        pages.seeTexts(".heading .alarm", count);
        pages.seeTexts("h1", "Queues/orders/" + group + "OCI");
        assertThat(pages.buttons()).contains("Purge").doesNotContain("Delete queue");

        pages.see(By.linkText("orders")).click();
        pages.seeTexts(".heading .alarm", "3 dead letters");
        assertThat(pages.buttons()).contains("Delete queue");
    }

    @Test
    void aQueueWithoutGroupsCanBeDeletedFromItsOwnPageButNotFromThatOfItsDeadLetters() {
        client.declare("oci: {queues: [{displayName: jobs, compartmentId: shop, deadLetterQueueDeliveryCount: 1}]}");
        open("jobs", "jobs-dlq");
        assertThat(pages.buttons()).contains("Purge").doesNotContain("Delete queue");

        pages.see(By.linkText("jobs")).click();
        pages.seeText("Delete queue");
        pages.press("Purge");
        pages.seeText("in the queue “jobs”, including those that are in flight. Its dead letters are kept.");
    }

    @ParameterizedTest
    @CsvSource({"billing, consumer group, billing-dlq", "billing-dlq, dead-letter queue, billing"})
    void aPurgeNamesWhatItEmpties(String group, String kind, String kept) {
        createOrders();
        open("orders", group);
        pages.press("Purge");
        pages.seeText("This deletes all messages");

        assertThat(pages.see(By.tagName("dialog")).getText())
                .contains("Purge " + group + "?", kind + " “" + group + "”", "Type " + group + " to confirm");
        pages.picture("purge-" + group);
        pages.see(By.cssSelector("dialog input")).sendKeys(group, Keys.ENTER);

        pages.seeTexts(".tabs a:first-child", "All0");
        assertThat(messages(group(kept).at("/name").stringValue())).isNotEmpty();
        assertThat(messages("primary")).hasSize(2);
    }

    @Test
    void thePrimaryGroupsDeadLettersHaveAShortName() {
        createOrders();
        open("orders", "billing");
        assertThat(pages.texts(".group-menu option")).anyMatch(text -> text.startsWith("primary-dlq ("));

        pages.open("tail?account=" + client.account);
        pages.see(By.xpath("//tr[contains(., 'primary-dlq')]//a")).click();
        pages.see(By.xpath("//dd/a[.='primary-dlq']")).click();
        pages.seeTexts("h1", "Queues/orders/primary-dlq" + "OCI");
        pages.picture("primary-dead-letters");
    }

    @Test
    void aHistoryIsAsWideAsTheBodyEvenIfTheMessageHasAttributes() {
        client.sendWithAttribute(client.createQueue("mails"), "Hello", "source", "shop");
        pages.resize("light", 1400);
        pages.open("SQS/" + client.account + "/us-east-1/mails");
        pages.see(By.linkText("Hello")).click();

        assertThat(pages.see(By.className("history")).getRect().width)
                .isEqualTo(pages.see(By.className("content")).getRect().width);
    }

    @Test
    void aGroupsDeadLettersAreAllRedrivenAndItsPageEndsWithIt() {
        createOrders();
        open("orders", "billing-dlq");
        pages.press("Redrive all");
        pages.seeText("Redrive 2 messages from billing-dlq to billing?");
        pages.picture("group-redrive");
        pages.press("Redrive");
        pages.seeText("Returned 2 messages.");
        assertThat(messages("primary-dlq")).hasSize(1);

        client.status("DELETE", "/orders/groups/billing");

        pages.seeTexts("h1", "Consumer group not found");
        assertThat(pages.buttons()).isEmpty();
        pages.see(By.linkText("All consumer groups")).click();
        pages.see(By.className("groups"));
    }

    @Test
    void aGroupsPageSaysWhyItLacksASearchedMessage() {
        client.declare("""
                oci:
                  queues:
                    - displayName: orders
                      compartmentId: shop
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: review, filter: ':amount >= 1000'}]
                """);
        client.change("POST", "/orders/messages", "{'body':'small','attributes':[{'name':'amount','value':'50'}]}");
        open("orders", "review");

        pages.search("small");

        pages.seeText("review gets only the messages that match :amount >= 1000");
        pages.seeText("A matching message did not reach review");
        assertThat(pages.texts(".missed .reasons")).singleElement().asString().contains("50");
        pages.picture("missed");
    }

    @Test
    void tasksAndResultsStayWithTheirGroup() {
        createOrders();
        open("orders", "billing-dlq");
        pages.see(By.cssSelector("tbody .choice input")).click();
        pages.press("Delete");
        pages.press("Delete");
        pages.seeText("Deleted 1 message.");
        pages.seeTexts("dialog");
        pages.press("Redrive all");
        pages.press("Redrive");
        pages.seeText("Returned 1 message.");

        pages.fill("Consumer group", "primary-dlq (1)");
        pages.see(By.linkText("first"));
        assertThat(pages.texts("main .notice")).isEmpty();
        pages.see(By.cssSelector("tbody .choice input")).click();
        pages.download("Export");
        pages.seeText("Exported 1 message.");

        pages.fill("Consumer group", "billing-dlq (0)");
        pages.seeText("Returned 1 message.");
        pages.seeNoText("Exported");
        pages.fill("Consumer group", "billing (2)");
        pages.see(By.linkText("third"));
        assertThat(pages.texts(".tabs a")).doesNotContain("Causes");
    }

    @Test
    void aRenamedGroupKeepsItsHistory() {
        createOrders();
        client.change("PATCH", "/orders/groups/billing", "{'displayName':'auditing'}");
        client.change("PATCH", "/orders", "{'displayName':'sales'}");
        open("sales", "auditing");

        pages.search("second");
        pages.seeTexts(".passed a.row", "Dead-lettered");
        pages.see(By.cssSelector(".passed a.row")).click();
        pages.see(By.xpath("//dt[.='Queue']/following-sibling::dd[1]/a")).click();

        pages.seeTexts("h1", "Queues/sales/auditing" + "OCI");
    }

    @Test
    void linksKeepTheGroupAndLeaveAnotherTabsFiltersBehind() {
        createOrders();
        pages.open(client.pathOf("orders") + "?group=billing-dlq&by=body&name=id&value=7");
        pages.see(By.linkText("Causes")).click();
        assertThat(pages.field("Group by attribute").getDomProperty("value")).isEmpty();

        client.change("POST", "/orders/groups", "{'displayName':'audit'}");
        open("orders", "audit");
        pages.see(By.linkText("Send one")).click();
        pages.field("Body");
        pages.seeTexts("h1", "Queues/orders/audit" + "OCI");
    }

    @Test
    void searchResultsShowAllThatTellsThemApart() {
        createOrders();
        pages.resize("light", 1280);
        pages.open("search?value=first&account=" + client.account);

        pages.seeText("2 found");
        assertThat(pages.texts("[aria-label='In queues and archives'] td.where"))
                .containsExactlyInAnyOrder("orders › billing-dlq", "orders › primary-dlq");
        pages.seeTexts("[aria-label='Passed through'] td.where", "orders › billing", "orders");
        pages.seeNothingCutOff(".results :is(.what, .where)");
        pages.picture("search-dead-letters");
    }

    @Test
    void aDoubleClickOnShowMoreOpensNoRow() {
        client.createQueue("orders");
        client.sendMany("orders", 60);
        pages.open(client.pathOf("orders"));

        // One script, so that the second click follows the first in time, however busy the machine is
        Object isIgnored = pages.browser.driver().executeScript("""
                const button = arguments[0];
                const click = (target, detail) =>
                  target.dispatchEvent(new MouseEvent('click', { detail, bubbles: true, cancelable: true }));
                click(button, 1);
                return !click(document.querySelector('.list a.row'), 2);
                """, pages.see(By.className("more")));

        assertThat(isIgnored).isEqualTo(true);
        pages.seeRows(60);
        assertThat(pages.texts("article")).isEmpty();
    }

    /** Of three orders, the primary group dead-letters one, and billing two. */
    private void createOrders() {
        client.declare("""
                oci:
                  queues:
                    - displayName: orders
                      compartmentId: shop
                      deadLetterQueueDeliveryCount: 1
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing, deadLetterQueueDeliveryCount: 1}]
                """);
        client.post("/orders/messages", "{\"body\":\"first\"}");
        deadLetterAll(PRIMARY, 1);
        client.post("/orders/messages", "{\"body\":\"second\"}");
        deadLetterAll("billing", 2);
        client.post("/orders/messages", "{\"body\":\"third\"}");
    }

    private void deadLetterAll(String displayName, int count) {
        JsonNode group = group(displayName);
        String url = "%s/20210201/queues/%s/messages?timeoutInSeconds=0&visibilityInSeconds=0&consumerGroupId=%s"
                .formatted(
                        TestServer.shared().url(),
                        client.get("/orders").at("/attributes/id").stringValue(),
                        group.at("/id").stringValue());
        await().untilAsserted(() -> {
            Http.send(Http.request(url)
                    .header("Authorization", "Signature keyId=\"ocid1.tenancy.oc1.." + client.account + "/user/key\""));
            assertThat(messages(group.at("/name").stringValue() + "-dlq")).hasSize(count);
        });
    }

    private JsonNode group(String displayName) {
        return client.get("/orders")
                .at("/groups")
                .valueStream()
                .filter(group -> group.at("/displayName").stringValue().equals(displayName))
                .findFirst()
                .orElseThrow();
    }

    private List<JsonNode> messages(String group) {
        return client.get("/orders/messages?group=" + group)
                .at("/messages")
                .valueStream()
                .toList();
    }

    private void open(String name, String group) {
        JsonNode queue = client.get("/" + name);
        pages.open("OCI/%s/%s/%s?group=%s"
                .formatted(
                        queue.at("/account").stringValue(),
                        queue.at("/region").stringValue(),
                        queue.at("/key").stringValue(),
                        ConsoleClient.encode(group)));
        pages.see(By.className("tabs"));
    }
}
