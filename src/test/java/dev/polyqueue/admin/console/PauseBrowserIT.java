package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pausing and resuming in a browser. */
@Extended
@Tag("browser")
class PauseBrowserIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    @Test
    void aQueueIsPausedForATimeAndResumedEarly() {
        String queue = client.createQueue("orders");
        client.send(queue, "first");
        client.clock("advance", "{\"by\": \"84h\"}");
        client.send(queue, "second");
        pages.open(client.pathOf("orders"));

        pages.press("Pause");
        pages.seeText("Messages still expire after 4 days. The oldest of 2 messages expires in 11 hours 5");
        pages.picture("pause-dialog");
        pages.fill("Resume after", "2h");
        pages.press("Pause");

        pages.seeText("The queue “orders” is paused (1 hr 5");
        pages.seeTexts("h1 .paused", "Paused");
        pages.picture("paused-queue");
        assertThat(pages.buttons()).doesNotContain("Pause");
        assertThat(client.receive(queue, 1)).isEmpty();

        pages.press("Resume");
        pages.seeTexts("h1 .paused");
        assertThat(client.receive(queue, 1)).hasSize(1);
    }

    @Test
    void aConsumerGroupAndItsQueueArePausedSeparately() {
        client.declare("""
                sqs: {queues: [{name: mails}]}
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing}]""");
        pages.open(client.pathOf("orders") + "?group=billing");
        pages.press("Pause");
        pages.seeText("Pause billing?");
        pages.seeText("There are none now.");
        pages.press("Pause");
        pages.seeText("The consumer group “billing” is paused until it is resumed.");

        pages.open("?account=" + client.account);
        pages.seeTexts("td .paused", "Partly paused");
        pages.picture("paused-list");

        pages.open(client.pathOf("orders") + "?view=groups");
        pages.seeTexts("td .paused", "Paused");
        pages.press("Pause");
        pages.seeText("This pauses all consumer groups.");
        pages.press("Pause");
        pages.seeTexts("td .paused", "Paused", "Paused");
        pages.seeTexts(".notice button", "Resume");
        pages.picture("paused-groups");

        pages.press("Resume");
        pages.seeTexts("h1 .paused", "Partly paused");
    }
}
