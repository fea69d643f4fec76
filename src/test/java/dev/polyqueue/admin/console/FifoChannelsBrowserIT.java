package dev.polyqueue.admin.console;

import static dev.polyqueue.api.oci.conformance.FifoQueue.contents;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.FifoQueue.Received;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** Uses OCI FIFO queues with the console in a browser. */
@Extended
@Tag("browser")
class FifoChannelsBrowserIT {

    private static final String CHANNELS = ".message-groups a.row";

    private static ConsolePages pages;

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

    private static void open(FifoQueue queue) {
        pages.open("?account=" + queue.account());
        pages.see(By.linkText("orders")).click();
    }

    private static void seeSetting(String name, String value) {
        pages.see(By.xpath("//dt[.='%s']/following-sibling::dd[1][starts-with(., '%s')]".formatted(name, value)));
    }

    @Test
    void oneIsCreatedWithoutConsumerGroupsAndThenEdited() {
        pages.open("new?api=OCI");
        pages.fill("Name", "fifo-" + FifoQueue.newAccount());
        pages.field("CONSUMER_GROUPS").click();
        pages.seeNoText("Deduplication window");
        pages.field("FIFO").click();
        pages.seeNoText("CONSUMER_GROUPS");
        pages.fill("Content-based deduplication", "TRUE");
        pages.fill("Deduplication window", "600");
        pages.picture("oci-fifo-new");
        pages.press("Create");
        pages.seeText("No messages");
        pages.seeNoText("Consumer groups");

        Matcher command = Pattern.compile("curl \\S+/20210201(\\S+) .* -d '(.*)'")
                .matcher(pages.see(By.cssSelector("main .empty")).getText());
        assertThat(command.find()).isTrue();
        new RawOci(TestServer.shared().url())
                .post(command.group(1), command.group(2))
                .ok();
        pages.seeTexts(".messages a.row", "Hello");
        pages.see(By.linkText("Send message")).click();
        assertThat(pages.field("Deduplication ID").getDomProperty("value")).isEmpty();

        pages.see(By.linkText("Settings")).click();
        pages.press("Edit");
        pages.fill("Visibility timeout", "77");
        assertThat(pages.texts("form").toString()).doesNotContain("CONSUMER_GROUPS", "Queue type", "eduplication");
        pages.press("Save");
        seeSetting("Visibility timeout", "1 min 17 sec");
        seeSetting("Queue type", "FIFO");
        seeSetting("Content-based deduplication", "TRUE");
        seeSetting("Deduplication window", "10 min");
        pages.picture("oci-fifo-settings");
    }

    @Test
    void theSendFormSuggestsIdsAndExplainsADuplicate() {
        FifoQueue queue = FifoQueue.create();
        queue.put("Ada", "first");
        open(queue);
        pages.see(By.linkText("Send message")).click();
        pages.fill("Body", "second");
        pages.fill("Channel", "Ada");
        pages.press("Send");
        pages.seeText("Sent.");

        pages.fill("Deduplication ID", "first");
        pages.press("Send");

        pages.seeText("was sent to this channel less than 5 minutes ago");
        pages.picture("oci-fifo-duplicate");
        assertThat(contents(queue.get())).containsExactly("first", "second");
    }

    @Test
    void aBusyChannelIsFoundAndReleasedEvenIfItsNextMessageIsVisible() {
        FifoQueue queue = FifoQueue.create("'visibilityInSeconds':600");
        queue.put("Ada", "a1", "a2", "a3");
        queue.put("Bob", "b1");
        queue.put("Zoë", "z1");
        List<Received> batch = queue.get(2);
        queue.hide(batch.get(0), 0).ok();
        queue.get("Zoë");
        pages.open("?account=" + queue.account());
        pages.see(By.linkText("2 busy channels")).click();
        pages.seeTexts(CHANNELS, "Ada", "Zoë");
        pages.field("Busy only").click();
        pages.seeTexts(CHANNELS, "Ada", "Bob", "Zoë");
        pages.seeText("2 of 3 channels are busy");
        pages.seeTexts(".message-groups td.body", "a2", "b1", "z1");
        pages.picture("oci-fifo-channels");

        pages.press("Release");
        pages.seeText("Release channel Ada?");
        pages.press("Release");

        pages.seeText("1 of 3 channels is busy");
        assertThat(contents(queue.get("Ada"))).containsExactly("a1", "a2", "a3");
        pages.see(By.linkText("Ada")).click();
        pages.seeTexts(".messages a.row", "a1", "a2", "a3");
        pages.seeTexts(".restriction", "ChannelAda×");
    }

    @Test
    void deadLettersAreFoundByChannelResentAndRedriven() {
        FifoQueue queue = FifoQueue.create("'deadLetterQueueDeliveryCount':1");
        queue.put("Ada", "a1", "a2");
        queue.get();
        queue.pass(31);
        queue.put("Bob", "b1");
        assertThat(queue.counts("")).containsExactly(1, 0, 2, 0);
        open(queue);
        pages.see(By.partialLinkText("2 dead letters")).click();
        pages.seeTexts(".messages a.row", "a1", "a2");
        pages.see(By.linkText("Channels")).click();
        pages.seeTexts(CHANNELS, "Ada");
        pages.see(By.linkText("Ada")).click();
        pages.see(By.linkText("a1")).click();
        pages.see(By.linkText("Edit and resend"));
        assertThat(pages.texts("main").toString()).doesNotContainIgnoringCase("consumer group");
        pages.picture("oci-fifo-dead-letter");

        pages.see(By.linkText("Edit and resend")).click();
        pages.seeText("Delete the original after sending");
        pages.fill("Body", "fixed");
        pages.press("Send");
        pages.seeText("The original was deleted.");
        pages.see(By.linkText("a2")).click();
        pages.press("Redrive");
        pages.seeText("Redrive 1 message from orders-dlq to orders?");
        pages.press("Redrive");

        pages.seeText("Returned 1 message.");
        assertThat(contents(queue.get("Ada"))).containsExactly("fixed", "a2");
    }
}
