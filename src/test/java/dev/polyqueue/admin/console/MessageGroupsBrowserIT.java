package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Finds and frees blocked message groups with the console in a browser. */
@Extended
@Tag("browser")
class MessageGroupsBrowserIT {

    private static final String GROUPS = ".message-groups a.row";

    private static ConsolePages pages;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private String queue;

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

    @BeforeEach
    void blockAGroup() {
        queue = client.createQueue(
                "payments.fifo",
                Map.of(
                        QueueAttributeName.FIFO_QUEUE, "true",
                        QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true"));
        send("Ada", "a1", "a2", "a3");
        assertThat(receive()).containsExactly("a1");
        send("Bob", "b1");
        pages.open("SQS/" + client.account + "/us-east-1/payments.fifo");
        pages.see(By.linkText("Message groups")).click();
        pages.seeTexts(GROUPS, "Ada", "Bob");
    }

    private void send(String group, String... bodies) {
        for (String body : bodies) {
            client.sqs.sendMessage(
                    message -> message.queueUrl(queue).messageBody(body).messageGroupId(group));
        }
    }

    private List<String> receive() {
        return client.sqs.receiveMessage(request -> request.queueUrl(queue).visibilityTimeout(600)).messages().stream()
                .map(Message::body)
                .toList();
    }

    @Test
    void aPhoneShowsTheHeadingsSideBySide() {
        pages.resize("light", 390);

        int left = pages.see(By.xpath("//th[.='Message group']")).getLocation().y;
        int right = pages.see(By.xpath("//th[.='Waiting']")).getLocation().y;
        pages.picture("message-groups"); // also restores the window's size

        assertThat(right).isEqualTo(left);
    }

    @Test
    void aBlockedGroupIsFoundAndReleased() {
        pages.seeText("1 of 2 message groups is blocked");
        pages.field("Blocked only").click();
        pages.seeTexts(GROUPS, "Ada");

        pages.press("Release");
        pages.seeText("Release message group Ada?");
        pages.press("Release");

        pages.seeText("Released 1 message.");
        pages.seeText("No matching message groups.");
        assertThat(List.of(receive(), receive())).containsExactlyInAnyOrder(List.of("a1"), List.of("b1"));
    }

    @Test
    void theMessageThatBlocksAGroupIsSkipped() {
        pages.search("ad");
        pages.seeTexts(GROUPS, "Ada");
        pages.press("Skip");
        pages.seeText("Skip the next message in Ada?");
        pages.press("Skip");

        pages.seeText("Deleted 1 message.");
        assertThat(List.of(receive(), receive())).containsExactlyInAnyOrder(List.of("a2"), List.of("b1"));
    }

    @Test
    void skippingAMessageThatHasLeftMeanwhileFails() {
        pages.press("Skip");
        pages.seeTexts("dialog li", "a1");
        String key =
                client.listed("key", "/payments.fifo/messages?state=inFlight").getFirst();
        client.change("POST", "/payments.fifo/actions", "{'action':'delete','messages':['" + key + "']}");

        pages.press("Skip");

        pages.seeText("Nothing was deleted. The message has already left the message group");
        pages.picture("skip-too-late");
        assertThat(client.bodies("payments.fifo")).containsExactlyInAnyOrder("a2", "a3", "b1");
    }

    @Test
    void theMessagesOfAGroupAreAClickAway() {
        pages.see(By.linkText("Ada")).click();

        pages.seeTexts(".messages a.row", "a1", "a2", "a3");
    }
}
