package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** The console's questions are the server's previews. */
@Extended
@Tag("browser")
class PreviewBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private String createArchivingQueue() {
        client.declare("sqs: {queues: [{name: orders, archive: 1d}]}");
        return client.urlOf("orders");
    }

    private String archivePeriod() {
        return client.get("/orders").at("/archive/setting").asString();
    }

    @Test
    void aShorterArchiveIsSavedOnlyAfterAQuestion() {
        client.passThrough(createArchivingQueue(), "a", "b");
        client.clock("advance", "{\"by\": \"1h\"}");
        pages.open(client.pathOf("orders") + "?view=settings");
        pages.press("Edit");
        pages.fill("Archive", "1m");

        pages.press("Save");
        pages.seeText("2 messages in the archive are older than 1 minute, and will be deleted at once.");
        pages.press("Cancel");
        pages.seeText("Nothing was saved.");
        assertThat(archivePeriod()).isEqualTo("1d");

        pages.press("Save");
        pages.seeText("Shorten how long orders keeps messages?");
        pages.press("Shorten");
        pages.browser.await().until(_ -> archivePeriod().equals("1m"));
    }

    @Test
    void aPauseThatWouldShortenAnotherSaysSoFirst() {
        client.createQueue("orders");
        pages.open(client.pathOf("orders"));
        pages.press("Pause");
        pages.seeText("There are none now.");
        client.change("PUT", "/orders/pause", "{}");
        pages.fill("Resume after", "10m");

        pages.press("Pause");
        pages.seeText("It is already paused until it is resumed. This shortens that pause.");
        pages.picture("pause-shortens");
        assertThat(client.get("/orders").at("/pauses/0").has("until")).isFalse();

        pages.press("Pause");
        pages.seeText("The queue “orders” is paused (");
    }

    @Test
    void aChangedDurationGetsItsOwnWarning() {
        client.declare("sqs: {queues: [{name: orders, MessageRetentionPeriod: 3600}]}");
        for (String body : List.of("a", "b")) {
            client.send(client.urlOf("orders"), body);
            client.clock("advance", "{\"by\": \"20m\"}");
        }
        pages.open(client.pathOf("orders"));
        pages.press("Pause");
        pages.fill("Resume after", "30m");
        pages.press("Pause");
        pages.seeText("1 message will expire before the pause ends.");

        pages.fill("Resume after", "50m");
        pages.press("Pause");

        pages.seeText("2 messages will expire before the pause ends.");
        assertThat(client.get("/orders").get("pauses")).isEmpty();
    }

    @Test
    void aStoppedReplayOffersOnlyTheRest() {
        createArchivingQueue();
        PreviewIT.stopReplay(client, "orders");
        client.status("POST", "/orders/purge");
        pages.open(client.pathOf("orders") + "?state=archived");
        pages.seeRows(4);

        pages.press("Replay all");
        pages.seeText("1 message has been replayed already, and would arrive once more.");
        pages.picture("replay-again");
        pages.see(By.cssSelector("dialog input[type=checkbox]")).click();
        pages.seeText("Replay 3 messages?");
        pages.press("Replay");

        pages.seeText("Replayed 3 messages.");
        assertThat(client.bodies("orders")).containsExactlyInAnyOrder("b", "c", "d");
    }

    @Test
    void aCauseWithAHugeAttributeIsDeleted() {
        String queue = client.createQueue("failed");
        client.sendWithAttribute(queue, "huge", "error", "x".repeat(90_000));
        client.sendWithAttribute(queue, "small", "error", "timeout");
        pages.open(client.pathOf("failed") + "?view=causes&name=error");

        pages.see(By.xpath("//tr[contains(., 'xxxx')]//button[.='Delete']")).click();
        pages.seeText("Delete 1 message?");
        pages.picture("huge-cause");
        pages.press("Delete");

        pages.seeText("Deleted 1 message.");
        assertThat(client.bodies("failed")).containsExactly("small");
    }

    @Test
    void redriveAllWarnsInAGroupOfAQueueWhosePrimaryGroupIsDisabled() {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(ArchivingQueue.Kind.OCI)) {
            queue.send("billed");
            Held late = queue.receive().getFirst();
            queue.advance("5m");
            queue.receive();
            var _ = catchThrowable(late.delete()::run);
            ConsoleClient own = queue.client;
            assertThat(List.of(
                            own.change("PATCH", "/orders", "{'capabilities': [{'type': 'CONSUMER_GROUPS'}]}"),
                            own.change("POST", "/orders/groups", "{'displayName': 'audit'}"),
                            own.change("PATCH", "/orders/groups/primary", "{'isEnabled': false}")))
                    .allSatisfy(answer -> assertThat(answer.body()).isEmpty());
            pages.open(own.pathOf("orders") + "?group=primary-dlq");

            pages.press("Redrive all");

            pages.seeText("A consumer has already finished 1 message, but too late.");
            pages.seeText("primary is disabled");
        }
    }
}
