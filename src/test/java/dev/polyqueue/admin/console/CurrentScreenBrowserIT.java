package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.support.ui.ExpectedConditions;

/** A screen is current, or says that it is not. */
@Extended
@Tag("browser")
class CurrentScreenBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private void openSearch() {
        client.send(client.createQueue("orders"), "other");
        client.sendMany("orders", 60);
        pages.open(client.pathOf("orders") + "?value=order");
        pages.seeRows(50);
    }

    @Test
    void searchResultsGoWhenTheTaskThatDeletesThemEnds() {
        openSearch();
        pages.see(By.cssSelector("thead .choice input")).click();
        pages.press("Select all matches");

        pages.press("Delete");
        pages.press("Delete");

        pages.seeText("Deleted 60 messages.");
        pages.seeRows(0);
    }

    @Test
    void aContinuedSearchIsEmptiedByAPurge() {
        openSearch();
        pages.press("Continue searching");
        pages.seeRows(60);

        pages.press("Purge");
        pages.see(By.cssSelector("dialog input")).sendKeys("orders", Keys.ENTER);

        pages.seeRows(0);
    }

    @Test
    void aTickedRowStaysInPlaceAndSaysThatItNoLongerMatches() {
        String queue = client.createQueue("orders");
        client.send(queue, "taken");
        pages.open(client.pathOf("orders") + "?state=visible&value=taken");
        pages.see(By.cssSelector("tbody .choice input")).click();

        client.receive(queue, 1);

        pages.seeTexts(".list td.state", "No longer in this list");
    }

    @Test
    void theCountsGoOnAfterAFailedDeletion() {
        String queue = client.createQueue("orders");
        pages.open(client.pathOf("orders"));
        new PageRequests(pages).fail("^DELETE");
        pages.press("Delete queue");
        pages.see(By.cssSelector("dialog input")).sendKeys("orders", Keys.ENTER);
        pages.seeText(PageRequests.FAILURE);
        pages.press("Cancel");

        client.send(queue, "later");

        pages.seeTexts(".tabs a:first-child .count", "1");
    }

    @Test
    void aScreenThatIsOpenedDuringAnOutageSaysSoAndRecovers() {
        client.createFifoQueue("orders.fifo", "waiting");
        Sns.on(TestServer.shared(), client.account).topic("news", Map.of());
        Map<String, String> screens = Map.of(
                "test?",
                "datalist#actions option",
                "tail?",
                ".entries",
                "search?value=waiting&",
                "[aria-label='In queues and archives'] .entries",
                "topics/SNS/%s/%s/news?".formatted(client.account, Sns.REGION),
                ".address",
                client.pathOf("orders.fifo") + "?view=message-groups&",
                ".message-groups");

        screens.forEach((path, content) -> {
            pages.open("new");
            pages.field("Name");
            PageRequests requests = new PageRequests(pages);
            requests.fail("^GET");
            pages.browser
                    .driver()
                    .executeScript("location.hash = arguments[0]", "/" + path + "account=" + client.account);
            pages.seeText("this page may be out of date");

            requests.recover();

            pages.browser.await().until(ExpectedConditions.presenceOfElementLocated(By.cssSelector(content)));
            pages.seeNoText("this page may be out of date");
        });
    }

    @Test
    void aDialogWhoseLookupFailsSaysSoAndTriesAgain() {
        client.receive(client.createFifoQueue("orders.fifo", "a1"), 1);
        pages.open(client.pathOf("orders.fifo") + "?view=message-groups");
        PageRequests requests = new PageRequests(pages);
        requests.fail("/messages$");

        pages.press("Release");
        pages.see(By.cssSelector("dialog [role=alert]"));
        requests.recover();
        pages.press("Release");

        pages.seeText("Released 1 message.");
    }

    @Test
    void aTopicsLinksLeadToItsOwnAccount() {
        Sns.on(TestServer.shared(), client.account).topic("news", Map.of());

        for (String link : List.of("Test", "Show in the tail")) {
            pages.open("topics/SNS/%s/%s/news".formatted(client.account, Sns.REGION));
            assertThat(pages.see(By.linkText(link)).getDomAttribute("href")).contains("account=" + client.account);
        }
    }

    @Test
    void aPhoneShowsADiagramsTopic() {
        Sns sns = Sns.on(TestServer.shared(), client.account);
        String topic = sns.topic("news", Map.of());
        for (int i = 0; i < 5; i++) {
            sns.rawQueue(topic, Map.of());
        }
        pages.resize("light", 390);

        pages.open("diagram?account=" + client.account);

        pages.seeNothingCutOff(".node.topic");
        pages.picture("diagram-topic");
    }

    @Test
    void aFailedActionIsReportedAtTheTopOfThePage() {
        pages.open("test?account=" + client.account);
        new PageRequests(pages).fail("^POST");

        pages.press("Freeze");

        pages.seeText("“Freeze” failed. " + PageRequests.FAILURE);
        pages.picture("failed-action");
    }
}
