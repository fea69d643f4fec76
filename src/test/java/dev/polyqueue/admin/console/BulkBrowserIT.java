package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.ExpectedConditions;

/** Changes messages with the console in a browser. */
@Extended
@Tag("browser")
class BulkBrowserIT {

    private static final By ROW = By.cssSelector("a.row");
    private static final By CHOICE = By.cssSelector("tbody .choice input");

    private static ConsolePages pages;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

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

    private void open(String queue) {
        pages.open("SQS/" + client.account + "/us-east-1/" + queue);
        pages.see(ROW);
    }

    private void deadLetter(String queue, String body) {
        client.createQueue(queue + "-dead");
        String url = client.createQueueWithDeadLetters(queue, queue + "-dead");
        client.sendWithAttribute(url, body, "error", "Timeout");
        await().untilAsserted(() -> {
            client.sqs.receiveMessage(request -> request.queueUrl(url).visibilityTimeout(0));
            assertThat(client.bodies(queue + "-dead")).containsExactly(body);
        });
    }

    @Test
    void selectedMessagesAreDeletedAfterAConfirmationThatShowsTheCount() {
        client.send(client.createQueue("chosen"), "{\"n\":1}", "{\"n\":2}", "{\"n\":3}");
        open("chosen");
        List<WebElement> choices = pages.browser.driver().findElements(CHOICE);
        choices.get(0).click();
        choices.get(2).click();
        pages.seeText("2 selected");
        pages.picture("selected");

        pages.see(By.cssSelector(".selection .danger")).click();
        pages.seeText("Delete 2 messages?");
        pages.press("Delete");

        pages.seeText("Deleted 2 messages.");
        assertThat(client.bodies("chosen")).containsExactly("{\"n\":2}");
    }

    @Test
    void aMessageThatAConsumerHasReceivedSinceItWasSelectedIsLeftAlone() {
        String queue = client.createQueue("contested");
        client.send(queue, "a");
        open("contested");
        pages.see(CHOICE).click();
        client.sqs.receiveMessage(request -> request.queueUrl(queue));
        pages.see(By.cssSelector("tr.inFlight"));

        pages.see(By.cssSelector(".selection .danger")).click();

        pages.seeText("1 message will be skipped, because it has been received, moved or deleted since you chose it.");
        assertThat(pages.see(By.cssSelector("dialog .main")).isEnabled()).isFalse();
        assertThat(client.bodies("contested")).containsExactly("a");
    }

    @Test
    void theDialogsSayWhatBecomesOfATickedMessageInFlight() {
        deadLetter("held", "a");
        client.sqs.receiveMessage(
                request -> request.queueUrl(client.urlOf("held-dead")).visibilityTimeout(600));
        open("held-dead");
        pages.see(CHOICE).click();

        pages.press("Redrive");
        pages.seeText("1 message will be skipped, because it is in flight.");
        pages.press("Cancel");
        pages.see(By.cssSelector(".selection .danger")).click();
        pages.seeText("A consumer may be working on it.");
        pages.press("Cancel");
    }

    @Test
    void allMatchingMessagesAreCountedAndDeletedInTheBackground() {
        String queue = client.createQueue("many");
        for (int i = 0; i < 60; i++) {
            client.send(queue, "old order " + i);
        }
        client.send(queue, "new order");
        open("many");
        pages.search("OLD");
        pages.seeNoText("new order");
        pages.browser.await().until(ExpectedConditions.numberOfElementsToBe(ROW, 50));
        pages.see(By.cssSelector("thead .choice input")).click();
        pages.press("Select all matches");

        pages.see(By.cssSelector(".selection .danger")).click();
        pages.seeText("Delete 60 messages?");
        pages.picture("delete-all");
        pages.press("Delete");

        pages.seeText("Deleted 60 messages.");
        assertThat(client.bodies("many")).containsExactly("new order");
    }

    @Test
    void aDeadLetterIsCorrectedAndReturned() {
        deadLetter("shop", "{\"count\":\"two\"}");
        open("shop-dead");
        pages.see(ROW).click();
        pages.see(By.linkText("Edit and resend")).click();
        WebElement body = pages.field("Body");
        pages.browser.await().until(ExpectedConditions.attributeContains(body, "value", "two"));
        pages.fill("Body", "{\"count\":2}");
        pages.picture("edit");

        pages.press("Send");

        pages.seeText("Sent to shop. The original was deleted.");
        assertThat(client.bodies("shop")).containsExactly("{\"count\":2}");
        assertThat(client.bodies("shop-dead")).isEmpty();
        assertThat(client.get("/shop/messages/"
                                + client.get("/shop/messages")
                                        .at("/messages/0/key")
                                        .stringValue())
                        .at("/attributes/0/value")
                        .stringValue())
                .isEqualTo("Timeout");
    }

    @Test
    void messagesAreSelectedWithTheKeyboard() {
        client.send(client.createQueue("keys"), "a", "b");
        open("keys");
        pages.browser.driver().findElement(By.tagName("body")).sendKeys(Keys.ARROW_DOWN);
        pages.browser.driver().switchTo().activeElement().sendKeys("x");
        pages.browser.driver().switchTo().activeElement().sendKeys(Keys.ARROW_DOWN);
        pages.browser.driver().switchTo().activeElement().sendKeys("x");

        pages.seeText("2 selected");
    }
}
