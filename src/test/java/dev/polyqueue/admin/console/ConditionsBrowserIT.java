package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** The filter bar's conditions and periods in a browser. */
@Extended
@Tag("browser")
class ConditionsBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @Test
    void aFieldIsComparedOrTheConditionIsRefused() {
        client.send(client.createQueue("orders"), "{\"amount\":999}", "{\"amount\":1000}", "{}");

        for (String screen : List.of(client.pathOf("orders"), "search")) {
            pages.open(screen + "?by=body&name=amount&account=" + client.account);
            pages.fill("Operator", ">=");
            pages.fill("Search text", "1e3");
            pages.seeTexts("td.body", "{\"amount\":1000}");
            pages.picture("condition");

            pages.fill("Search text", "many");
            pages.seeText("needs a number");
            pages.seeTexts("td.body");

            pages.fill("Search text", "“1000”");
            pages.fill("Operator", "!=");
            pages.seeTexts("td.body", "{\"amount\":999}");

            pages.fill("Name", " ");
            pages.seeText("It has no name");
        }
    }

    @Test
    void aCausesRowStandsForExactlyItsValue() {
        client.createQueue("dead");
        String queue = client.createQueueWithDeadLetters("orders", "dead");
        client.sendWithAttribute(queue, "quoted", "error", "'id'");
        client.sendWithAttribute(queue, "bare", "error", "id");
        client.deadLetterAll(queue, "dead", 2);

        pages.open(client.pathOf("dead") + "?view=causes&name=error");
        pages.see(By.xpath("//tr[td[@class='grouped']=\"'id'\"]//a")).click();

        pages.seeTexts("td.body", "quoted");
    }

    @Test
    void aPartlyFilledTimeSelectsNothing() {
        archiveOne();
        pages.open(client.pathOf("orders") + "?state=archived");
        pages.fill("Finished", "Between…");
        pages.field("Finished after").sendKeys("010520200900A");
        pages.seeText("Replay all matches");

        pages.field("Finished before").sendKeys("010522001000");
        pages.seeText("Fill in the whole date and time");
        pages.seeRows(0);
        assertThat(pages.buttons()).noneMatch(button -> button.startsWith("Replay"));

        pages.browser.driver().switchTo().activeElement().sendKeys("P");
        pages.press("Replay all matches");
        pages.seeText("and before 1/5/2200, 10:00:00");
    }

    @Test
    void theArchivesPeriodStaysInTheArchive() {
        archiveOne();
        client.send(client.urlOf("orders"), "waiting");

        pages.open(client.pathOf("orders") + "?state=archived&sent=yesterday");
        pages.see(By.partialLinkText("Visible")).click();
        pages.seeTexts(".list td.body", "waiting");

        pages.fill("Sent", "Yesterday");
        pages.seeRows(0);
        pages.see(By.partialLinkText("All")).click();
        assertThat(pages.browser.driver().getCurrentUrl()).contains("sent=yesterday");
        pages.see(By.partialLinkText("Archive")).click();
        pages.seeTexts(".list td.body", "done");
    }

    private void archiveOne() {
        client.declare("sqs: {queues: [{name: orders, archive: 7d}]}");
        client.passThrough(client.urlOf("orders"), "done");
    }
}
