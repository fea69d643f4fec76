package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** Turns on an archive, and searches, replays and deletes its messages in a browser. */
@Extended
@Tag("browser")
class ArchiveBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final String queue = client.createQueue("orders");

    @Test
    void aConsumedOrderIsFoundAndReplayed() {
        pages.open(client.pathOf("orders") + "?view=settings");
        pages.seeText("Off (the server’s default)");
        pages.press("Edit");
        pages.fill("Archive", "7d");
        pages.press("Save");
        pages.see(By.partialLinkText("Archive")).click();
        pages.seeText("No archived messages");
        client.passThrough(queue, "{\"id\":4711}", "{\"id\":4712}");

        pages.open("search?account=" + client.account + "&by=body&name=id&value=4711");
        WebElement found = pages.see(By.cssSelector("[aria-label='In queues and archives'] a.row"));
        assertThat(found.getText()).startsWith("Deleted");
        pages.picture("archive-search");
        found.click();
        pages.seeTexts("article h2:has(.mark)", "Archived");
        assertThat(pages.buttons()).contains("Replay", "Delete").doesNotContain("Release", "Redrive");
        pages.picture("archived-message");

        pages.open(client.pathOf("orders") + "?state=archived");
        pages.fill("Finished", "Last hour");
        pages.seeRows(2);
        pages.picture("archive");
        pages.press("Replay all matches");
        pages.seeText("Replay 2 messages?");
        pages.seeText("that are archived and finished in the last hour");
        pages.press("Replay");
        pages.seeText("Replayed 2 messages.");

        pages.see(By.partialLinkText("Visible")).click();
        pages.seeTexts(".list .tag", "Replay", "Replay");

        pages.resize("light", 1280);
        pages.open("search?account=" + client.account + "&value=4711");
        pages.seeText("Replayed");
        pages.seeNothingCutOff(".results :is(.what, .where)");
        pages.picture("search-replays");
    }

    @Test
    void anEmptySearchLeadsBackToTheArchiveWhoseTabAPhoneShows() {
        client.change("PATCH", "/orders", "{'archive':'7d'}");
        client.passThrough(queue, "finished");
        pages.resize("light", 360);
        pages.open(client.pathOf("orders") + "?state=archived&value=absent");

        pages.seeNothingCutOff(".tabs [aria-current]");
        pages.browser.picture("console-archive-tab-phone");
        pages.see(By.linkText("Show all messages")).click();

        pages.seeTexts(".list a.row", "finished");
    }

    @Test
    void aMessageThatFinishesDuringASearchIsListedOnce() {
        client.change("PATCH", "/orders", "{'archive':'7d'}");
        client.passThrough(queue, "late");
        pages.open("search?account=" + client.account);
        // The server has read the message in its queue, and then in the archive
        pages.browser.driver().executeScript("""
                const send = window.fetch;
                window.fetch = async (address, options) => {
                  const response = await send(address, options);
                  if (!String(address).includes('/search?')) return response;
                  const page = await response.json();
                  const [found] = page.results;
                  page.results.unshift({ ...found, message: { ...found.message, archived: undefined, state: 'visible' } });
                  return Response.json(page);
                };
                """);

        pages.see(By.cssSelector("main input[type=search]")).sendKeys("late");

        pages.seeTexts("[aria-label='In queues and archives'] a.row", "Visible");
    }

    @Test
    void aSearchListsEachConsumerGroupsCopyOfAPurgedMessage() {
        client.declare("""
                oci:
                  compartmentId: shop
                  queues:
                    - {displayName: billing, capabilities: [{type: CONSUMER_GROUPS}], consumerGroups: [{displayName: audit}]}
                """);
        client.post("/billing/messages", "{\"body\":\"bill\"}");
        client.status("POST", "/billing/purge");

        pages.open("search?value=bill&account=" + client.account);

        pages.seeTexts("[aria-label='Passed through'] a.row", "Purged", "Purged");
    }

    @Test
    void theDialogsSayWhatTheArchiveKeeps() {
        client.change("PATCH", "/orders", "{'archive':'7d'}");
        client.send(queue, "private");
        pages.open(client.pathOf("orders"));
        pages.press("Purge");
        pages.seeText("They are not archived. The archive keeps the messages that it already has.");
        pages.press("Cancel");

        deleteTicked("The archive will keep it for");
        pages.see(By.partialLinkText("Archive")).click();
        pages.see(By.cssSelector("tr.archived"));
        pages.press("Replay all");
        pages.seeText("because an operator has deleted it");
        pages.press("Cancel");
        deleteTicked("A message and its archived replays are deleted together. This cannot be undone.");

        pages.seeText("No archived messages");
    }

    private void deleteTicked(String explanation) {
        pages.see(By.cssSelector("tbody .choice input")).click();
        pages.press("Delete");
        pages.seeText(explanation);
        pages.press("Delete");
        pages.seeNoText(explanation);
    }
}
