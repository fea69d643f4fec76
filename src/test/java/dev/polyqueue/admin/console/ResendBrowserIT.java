package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeNameForSends;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeValue;

/** One press sends one message, and a copy is faithful or says what differs. */
@Extended
@Tag("browser")
class ResendBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private void openMessage(String queue) {
        pages.open(client.pathOf(queue));
        pages.see(By.cssSelector(".list a.row")).click();
        pages.see(By.linkText("Edit and resend"));
    }

    private void edit() {
        pages.see(By.linkText("Edit and resend")).click();
    }

    @Test
    void aMessageThatHasLeftTheQueueKeepsItsAttributesAndTheFormSaysWhereItIs() {
        client.createQueue("failed");
        String queue = client.createQueueWithDeadLetters("orders", "failed");
        client.sendWithAttribute(queue, "poison", "source", "shop");
        openMessage("orders");
        client.deadLetterAll(queue, "failed", 1);
        pages.seeText("No longer in this queue");

        edit();
        pages.seeText("The original is now a dead letter in failed.");
        pages.picture("resend-gone");
        pages.press("Send");

        pages.seeText("Sent.");
        assertThat(client.receive(queue, 1)
                        .get(0)
                        .messageAttributes()
                        .get("source")
                        .stringValue())
                .isEqualTo("shop");
    }

    @Test
    void anAbandonedEditIsNoPartOfTheNextMessage() {
        client.createDeadLetters("orders", "failed", "poison");
        openMessage("failed");

        for (String elsewhere : List.of(".list a.row", ".tabs a:nth-child(2)")) {
            edit();
            pages.seeText("Delete the original after sending");
            pages.see(By.cssSelector(elsewhere)).click();
            pages.seeNoText("Delete the original after sending");
            pages.see(By.linkText("Send message")).click();
            pages.seeTexts("article h2", "Send a message");
            pages.see(By.cssSelector(".list a.row")).click();
        }
        pages.see(By.linkText("Send message")).click();
        pages.fill("Body", "new");
        pages.press("Send");

        pages.seeText("Sent.");
        assertThat(client.bodies("failed")).containsExactlyInAnyOrder("poison", "new");
    }

    @Test
    void onlyTheEditDiffers() {
        String queue = client.createQueue("orders");
        String trace = "Root=1-5759e988-bd862e3fe1be46a994272793";
        client.sqs.sendMessage(request -> request.queueUrl(queue)
                .messageBody("one\r\ntwo\nthree\rfour")
                .messageAttributes(Map.of(
                        "stack",
                        MessageAttributeValue.builder()
                                .dataType("String")
                                .stringValue("at a\r\nat b")
                                .build()))
                .messageSystemAttributes(Map.of(
                        MessageSystemAttributeNameForSends.AWS_TRACE_HEADER,
                        MessageSystemAttributeValue.builder()
                                .dataType("String")
                                .stringValue(trace)
                                .build())));
        openMessage("orders");
        edit();
        String receipt = client.receive(queue, 1).getFirst().receiptHandle();
        client.sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(receipt));
        pages.seeText("The original was deleted.");

        pages.field("Body").sendKeys(Keys.chord(Keys.CONTROL, Keys.HOME), "zero\n", Keys.DOWN, "2 ");
        pages.field("Attribute 1 value").sendKeys("!");
        pages.press("Send");

        pages.seeText("Sent.");
        Message copy = client.receive(queue, 1).get(0);
        assertThat(copy.body()).isEqualTo("zero\r\none\r\n2 two\nthree\rfour");
        assertThat(copy.messageAttributes().get("stack").stringValue()).isEqualTo("at a\r\nat b!");
        assertThat(copy.attributesAsStrings()).containsEntry("AWSTraceHeader", trace);
    }

    @Test
    void anOriginalThatWasReceivedMeanwhileIsReplacedAfterAQuestion() {
        client.createDeadLetters("orders", "failed", "wrong");
        openMessage("failed");
        edit();
        pages.fill("Body", "right");
        client.sqs.receiveMessage(
                request -> request.queueUrl(client.urlOf("failed")).visibilityTimeout(0));

        pages.press("Send");
        pages.seeText("Replace the original anyway?");
        pages.picture("resend-received");
        pages.press("Cancel");
        pages.seeText("so nothing was sent");
        pages.press("Send");
        pages.seeText("Replace the original anyway?");
        pages.press("Replace");

        pages.seeText("The original was deleted.");
        assertThat(client.bodies("orders")).containsExactly("right");
        assertThat(client.bodies("failed")).isEmpty();
    }

    @Test
    void aDelayedMessageKeepsItsRemainingDelay() {
        String queue = client.createQueue("orders");
        client.sqs.sendMessage(
                request -> request.queueUrl(queue).messageBody("later").delaySeconds(900));
        openMessage("orders");

        edit();
        pages.press("Send");

        pages.seeText("Sent.");
        assertThat(client.listed("state", "/orders/messages")).containsExactly("delayed", "delayed");
    }

    @Test
    void aFifoMessageIsSaidToLoseItsPlace() {
        client.createFifoQueue("orders.fifo", "a1", "a2");
        openMessage("orders.fifo");

        edit();

        pages.seeText("The copy goes to the end of its message group");
    }

    @Test
    void theKeyboardResendsOnlyOnce() {
        client.send(client.createQueue("orders"), "original");
        openMessage("orders");
        edit();
        pages.seeText("Delete the original");
        PageRequests requests = new PageRequests(pages);

        pages.field("Body").sendKeys(Keys.chord(Keys.CONTROL, Keys.ENTER));
        pages.seeText("Sent.");
        pages.field("Body").sendKeys(Keys.chord(Keys.CONTROL, Keys.ENTER));

        assertThat(requests.writes()).hasSize(1);
    }

    @Test
    void aSecondMessageCanBeSentOnPurpose() {
        client.createQueue("orders");
        pages.open(client.pathOf("orders") + "/new");
        pages.fill("Body", "again");

        pages.press("Send");
        pages.seeText("Sent.");
        pages.press("Send");

        pages.seeTexts(".tabs a:first-child .count", "2");
    }

    @Test
    void anExportThatFailsSaysSoAndCanBeRepeated() {
        client.send(client.createQueue("orders"), "a", "b");
        pages.open(client.pathOf("orders"));
        pages.see(By.cssSelector("thead .choice input")).click();
        PageRequests requests = new PageRequests(pages);
        requests.fail("/export");
        pages.press("Export");
        pages.seeText("“Export” failed.");
        requests.recover();

        assertThat(pages.download("Export").lines()).hasSize(2);
        pages.seeNoText("failed");
    }

    @Test
    void anExportThatIsCutOffFails() {
        client.send(client.createQueue("orders"), "a", "b");
        pages.open(client.pathOf("orders"));
        pages.see(By.cssSelector("thead .choice input")).click();
        new PageRequests(pages).cutExportsAfter(1);

        pages.press("Export");

        pages.seeText("The export was cut off");
        pages.seeNoText("Exported");
    }

    @Test
    void anExportSaysHowManyOfTheTickedMessagesWereStillThere() {
        String queue = client.createQueue("orders");
        client.send(queue, "a", "b", "c", "d");
        pages.open(client.pathOf("orders"));
        pages.see(By.cssSelector("thead .choice input")).click();
        for (Message message : client.receive(queue, 3)) {
            client.sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(message.receiptHandle()));
        }

        String file = pages.download("Export");

        pages.seeText("Exported 1 of 4 messages. The others had been received, moved or deleted.");
        assertThat(file.lines()).hasSize(1);
    }
}
