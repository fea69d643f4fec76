package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.model.RawTopicMessage;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import tools.jackson.databind.json.JsonMapper;

/** What the console shows of OCI's consumer groups and MNS's tags and statuses. */
@Extended
@Tag("browser")
class FiltersBrowserIT {

    private static final String QUEUES = """
            oci:
              compartmentId: shop
              queues:
                - displayName: audit
                - displayName: expenses
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: false}]
                  consumerGroups:
                    - {displayName: executives, filter: ':team = "exec-expenses"'}
                    - {displayName: large, filter: ':amount >= 1000'}
            mns:
              queues: [{name: mails}]
              topics:
                - name: news
                  subscriptions: [{name: urgent-only, Endpoint: 'acs:mns:cn-local:1:queues/mails', FilterTag: urgent}]
            """;

    private static final String EXECUTIVES = ":team = \"exec-expenses\"";

    private static ConsolePages pages;

    private final CreatedAccount test = CreatedAccount.with(QUEUES);
    private final String account = "?account=" + test.tools.number;

    @BeforeAll
    static void start() {
        pages = new ConsolePages(TestServer.shared());
    }

    @AfterAll
    static void stop() {
        if (pages != null) {
            pages.close();
        }
    }

    @AfterEach
    void closeClients() {
        test.close();
    }

    private void openQueue(String name) {
        pages.open(account);
        pages.see(By.linkText(name)).click();
    }

    @Test
    void droppedMessagesStandOutOnEveryScreen() {
        test.put(test.ocid("audit"), "waiting");
        for (int i = 0; i < 6; i++) {
            test.put(test.ocid("expenses"), "lunch " + i, Map.of("team", "Exec-expenses"));
        }

        pages.open("diagram" + account);
        pages.seeTexts(".node.alarming .aside", "6 dropped");
        pages.picture("dropped-diagram");
        pages.open(account);
        pages.seeTexts(".queues a.row", "expenses", "audit", "mails");
        pages.picture("dropped-queues");

        test.put(test.ocid("expenses"), "dinner", Map.of("team", "exec-expenses"));
        pages.see(By.linkText("6 dropped")).click();
        pages.seeText("6 messages dropped");
        pages.seeText("near miss: it differs from \"exec-expenses\" only in case");
        assertThat(pages.texts(".dropped li")).hasSize(3);
        pages.seeTexts(
                ".groups .narrow:last-child",
                "0 matched" + "7 skipped",
                "1 matched" + "6 skipped",
                "0 matched" + "7 skipped");
        pages.picture("dropped-groups");

        pages.see(By.linkText("The latest message")).click();
        pages.see(By.xpath("//dt[.='Reason']"));
        pages.seeText("lunch 5");
        assertThat(pages.texts("dd .reasons li")).hasSize(3).last().isEqualTo("Primary Consumer Group: it is disabled");
        assertThat(pages.texts("tr.open .reasons code")).containsExactly(EXECUTIVES, ":amount >= 1000");
        assertThat(pages.texts("main")).singleElement().asString().doesNotContain("`");
        pages.picture("dropped-tail");
    }

    @Test
    void aQueueOpensOnAnEnabledGroupAndTheDisabledOneCanStillBeChosen() {
        test.put(test.ocid("expenses"), "dinner", Map.of("team", "exec-expenses"));

        openQueue("expenses");
        pages.see(By.linkText("dinner")).click();
        pages.seeText("skipped by large");
        pages.picture("enabled-group");

        openQueue("expenses");
        pages.fill("Consumer group", "Primary Consumer Group (disabled)");
        pages.seeText("This consumer group is disabled");
        pages.picture("disabled-group");
    }

    @Test
    void aQueuesPageSaysWhichGroupItCountsAndHowThatAddsUpToTheList() {
        test.put(test.ocid("expenses"), "dinner", Map.of("team", "exec-expenses", "amount", "2000"));
        test.put(test.ocid("expenses"), "server", Map.of("amount", "5000"));

        openQueue("expenses");
        pages.seeText("3 messages across all consumer groups");
        assertThat(pages.see(By.cssSelector(".group-menu label")).getText()).startsWith("Consumer group");
        pages.seeTexts(".tabs a:first-child", "All1");
        pages.fill("Consumer group", "large (2)");
        pages.seeTexts(".tabs a:first-child", "All2");
        pages.picture("group-menu");
    }

    @Test
    void theDiagramShowsWholeFiltersAndNames() {
        String longer = ":REGION = \"WEST-MIDLANDS\" AND :amount >= 1000 AND :team = \"exec-expenses\" AND :urgent";
        try (CreatedAccount other = CreatedAccount.with(QUEUES.replace(":amount >= 1000", longer))) {
            pages.resize("light", 1280);
            pages.open("diagram?account=" + other.tools.number);
            pages.seeText("executives");

            assertThat(pages.browser.driver().executeScript("""
                return [...document.querySelectorAll('.canvas :is(.label, .name)')]
                  .filter(label => label.scrollWidth <= label.clientWidth && label.scrollHeight <= label.clientHeight)
                  .map(label => label.textContent);
                """))
                    .asInstanceOf(InstanceOfAssertFactories.LIST)
                    .contains(EXECUTIVES, longer, "urgent", "Primary Consumer Group");
            pages.picture("whole-filters");
        }
    }

    @Test
    void aGroupsOcidCanBeCopied() {
        openQueue("expenses");
        pages.see(By.linkText("Consumer groups")).click();

        String copied = copy("OCID for large");
        assertThat(copied).startsWith("ocid1.");
        test.put(test.ocid("expenses"), "server", Map.of("amount", "5000"));
        assertThat(test.tools
                        .get("events?queue=expenses&consumerGroup=" + copied)
                        .at("/events/0/consumerGroup")
                        .asString(""))
                .isEqualTo("large");
    }

    @ParameterizedTest
    @ValueSource(strings = {"large", "Primary Consumer Group"})
    void aGroupsPagesShowTheIdsThatReadTheirMessages(String group) {
        String queues = QUEUES.replace("Enabled: false}]", "Enabled: true}]\n      deadLetterQueueDeliveryCount: 1");
        try (CreatedAccount other = CreatedAccount.with(queues)) {
            other.put(other.ocid("expenses"), "dead", Map.of("amount", "5000"));
            pages.open("?account=" + other.tools.number);
            pages.see(By.linkText("expenses")).click();
            pages.fill("Consumer group", group + " (1)");
            pages.see(By.xpath("//h1[contains(., '" + group + "')]"));
            assertThat(receiveWithCopiedIds(other)).containsExactly("dead");

            other.tools.post("clock/advance", "{\"by\": \"1h\"}");
            other.put(other.ocid("expenses"), "live", Map.of("amount", "5000"));
            pages.see(By.cssSelector(".heading small a")).click();
            pages.see(By.xpath("//h1[contains(., '-dlq')]"));
            pages.see(By.linkText("dead"));
            pages.picture("dead-letter-ids");
            assertThat(receiveWithCopiedIds(other)).containsExactly("dead");
        }
    }

    private static List<String> receiveWithCopiedIds(CreatedAccount from) {
        String path = "/20210201/queues/" + copy("Queue ID") + "/messages?limit=10&consumerGroupId="
                + copy("Consumer group ID");
        var response = Http.send(
                Http.request(TestServer.shared().url() + path).header("Authorization", from.ociAuthorization()));
        return JsonMapper.shared().readTree(response.body()).findValuesAsString("content");
    }

    private static String copy(String name) {
        pages.browser.driver().executeScript("navigator.clipboard.writeText = async text => { window.copied = text; }");
        pages.see(By.cssSelector("[aria-label='Copy " + name + "']")).click();
        return String.valueOf(pages.browser.driver().executeScript("return window.copied"));
    }

    @Test
    void theSendFormShowsWhichGroupsGotTheMessageAndWhyTheOthersDidNot() {
        openQueue("expenses");
        pages.see(By.linkText("Send message")).click();
        pages.fill("Body", "server");
        pages.press("+ Add an attribute");
        pages.fill("Attribute 1 name", "Amount");
        pages.fill("Attribute 1 value", "5000");
        pages.resize("light", 1280);
        pages.press("Send");
        pages.seeText("The message was dropped");
        pages.seeTexts(".outcomes .happening", "Skipped", "Skipped", "Skipped");
        assertThat(pages.texts(".outcomes .note")).first().isEqualTo("it is disabled");
        assertThat(pages.texts(".outcomes .note")).last().asString().endsWith("near miss: the message has Amount");
        String isOnScreen = "return document.querySelector('.outcomes').getBoundingClientRect().bottom <= innerHeight";
        assertThat(pages.browser.driver().executeScript(isOnScreen)).isEqualTo(true);
        pages.picture("send-dropped");

        pages.fill("Attribute 1 name", "amount");
        pages.press("Send");
        pages.seeTexts(".outcomes .happening", "Skipped", "Skipped", "Matched");
        pages.picture("send-matched");
        pages.seeText("Sent. View message");
        pages.see(By.linkText("View message")).click();
        pages.seeTexts("article.message header h2", "Visible");
    }

    @Test
    void theQueueListShowsWhichQueuesArePolled() {
        pages.open(account + "&sort=name");
        pages.seeText("expenses");
        assertThat(pages.texts("td.polled")).containsExactly("Not yet", "Not yet", "Not yet");

        test.get(test.ocid("audit"));
        test.receiveFromMns("mails");
        pages.browser
                .await()
                .until(driver ->
                        String.join(",", pages.texts("td.polled")).matches("(Now|.* ago),Not yet,(Now|.* ago)"));
        pages.picture("polled");
    }

    @Test
    void mnsHasItsOwnStatusesAndShowsMessagesThatNoTagMatched() {
        test.sendToMns("mails", "first");
        test.receiveFromMns("mails");
        test.sendToMns("mails", "second");
        RawTopicMessage message = new RawTopicMessage();
        message.setMessageBody("storm");
        message.setMessageTag("Urgent");
        test.mns.getTopicRef("news").publishMessage(message);

        openQueue("mails");
        pages.seeTexts(".tabs a:has(.mark)", "Active1", "Inactive1", "Delayed0");
        pages.seeTexts(".list td.state .unseen", "Active", "Inactive");
        pages.see(By.linkText("second")).click();
        pages.seeTexts("article.message header h2", "Active");
        pages.picture("mns-statuses");
        pages.open(account + "&api=MNS");
        pages.seeTexts("th.number .sort", "Active", "Inactive", "Delayed", "Oldest");

        pages.open("topics" + account);
        pages.seeText("1 message matched no subscription");
        pages.picture("unmatched-topics");
        pages.see(By.linkText("news")).click();
        pages.press("Publish message");
        pages.fill("Body", "flood");
        pages.fill("Tag", "URGENT");
        pages.press("Publish");
        pages.seeText("near miss: it differs from \"urgent\" only in case");
        pages.seeText("2 messages matched no subscription");
        pages.picture("unmatched-topic");
    }
}
