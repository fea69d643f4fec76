package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import software.amazon.awssdk.services.sqs.model.Message;

/** Returns dead letters by their cause with the console in a browser. */
@Extended
@Tag("browser")
class DeadLettersBrowserIT {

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

    private List<String> bodies(String queue) {
        return client.get("/" + queue + "/messages?order=oldest")
                .at("/messages")
                .valueStream()
                .map(message -> message.at("/body").stringValue())
                .toList();
    }

    @Test
    void deadLettersWithTheSameCauseAreReturned() {
        client.createQueue("failed");
        String queue = client.createQueueWithDeadLetters("shop", "failed");
        client.sendWithAttribute(queue, "order 1", "error", "Timeout");
        client.sendWithAttribute(queue, "order 2", "error", "Timeout");
        client.sendWithAttribute(queue, "order 3", "error", "Card declined");
        await().untilAsserted(() -> {
            client.sqs.receiveMessage(
                    request -> request.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(0));
            assertThat(bodies("failed")).hasSize(3);
        });
        pages.open("SQS/" + client.account + "/us-east-1/failed");
        pages.see(By.cssSelector(".list a.row")).click();
        pages.seeText("Receive 1 by");
        pages.picture("dead-letter");
        pages.see(By.linkText("Causes")).click();
        pages.press("error");
        pages.seeText("Card declined");
        pages.picture("causes");

        pages.see(By.xpath("//tr[td='Timeout']//button[.='Redrive']")).click();
        pages.seeText("Redrive 2 messages to shop?");
        pages.press("Redrive");

        pages.seeText("Returned 2 messages.");
        pages.seeNoText("Timeout");
        assertThat(bodies("shop")).containsExactlyInAnyOrder("order 1", "order 2");
        assertThat(bodies("failed")).containsExactly("order 3");
    }

    @Test
    void aStackTraceLeavesRoomForTheOtherColumnsAndTheDialogsButtons() {
        client.createQueue("failed");
        String queue = client.createQueueWithDeadLetters("shop-orders", "failed");
        String line = "\n\tat com.example.shop.billing.InvoiceService.createInvoice(InvoiceService.java:42)";
        client.sendWithAttribute(queue, "order 1", "error", "java.lang.IllegalStateException" + line.repeat(60));
        client.deadLetterAll(queue, "failed", 1);
        pages.open("SQS/" + client.account + "/us-east-1/failed?view=causes&name=error");
        pages.see(By.cssSelector("td.cause"));
        pages.picture("causes-trace");
        pages.resize("light", 1280);

        assertThat(pages.see(By.cssSelector("td.cause")).getRect().width).isGreaterThan(200);
        assertThat(pages.see(By.cssSelector("td.name")).getRect().width).isGreaterThan(100);
        pages.browser.driver().executeScript("document.querySelector('td.choices button').click()");
        pages.seeText("Redrive 1 message to shop-orders?");
        assertThat(pages.see(By.tagName("dialog")).getRect().height).isLessThan(500);
        pages.picture("causes-trace-dialog");
    }

    @Test
    void aShortenedTimeoutIsShownAsAChangeInTheCauseAndOnceInTheAttempts() {
        client.createQueue("failed");
        String queue = client.createQueueWithDeadLetters("shop", "failed");
        client.sendJson("POST", "/_polyqueue/clock/freeze?account=" + client.account, "");
        client.send(queue, "crash");
        String handle = client.sqs
                .receiveMessage(request -> request.queueUrl(queue).visibilityTimeout(300))
                .messages()
                .get(0)
                .receiptHandle();
        client.sqs.changeMessageVisibility(
                request -> request.queueUrl(queue).receiptHandle(handle).visibilityTimeout(60));
        client.sendJson("POST", "/_polyqueue/clock/advance?account=" + client.account, "{\"by\":\"61s\"}");
        client.sqs.receiveMessage(request -> request.queueUrl(queue));

        pages.open("SQS/" + client.account + "/us-east-1/failed");
        pages.see(By.cssSelector(".list a.row")).click();

        assertThat(pages.see(By.cssSelector(".attempts")).getText()).contains("Timeout changed to 1 min");
        assertThat(pages.texts(".history:not(.attempts) > li > div")).containsExactly("Sent to shop");
        assertThat(pages.see(By.cssSelector(".message .cause")).getText())
                .contains("The consumer changed the timeout", "to 60 s, and never deleted it");
    }

    @Test
    void aSlowConsumersDeadLetterIsToldFromAPoisonMessageAndItsRedriveWarns() {
        client.createQueue("failed");
        String queue = client.createQueueWithDeadLetters("shop", "failed");
        client.sendJson("POST", "/_polyqueue/clock/freeze?account=" + client.account, "");
        client.send(queue, "poison", "slow", "slow but first");
        Map<String, String> handles = client
                .sqs
                .receiveMessage(request ->
                        request.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(2))
                .messages()
                .stream()
                .collect(Collectors.toMap(Message::body, Message::receiptHandle));
        client.sendJson("POST", "/_polyqueue/clock/advance?account=" + client.account, "{\"by\":\"9s\"}");
        client.sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(handles.get("slow but first")));
        client.sqs.receiveMessage(request -> request.queueUrl(queue));
        client.sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(handles.get("slow")));
        String warning = "A consumer has already finished 1 message, but too late. It may be processed again.";

        pages.open("SQS/" + client.account + "/us-east-1/shop");
        pages.seeText("2 late deletes since this server started");
        pages.picture("late-deletes");
        pages.open("SQS/" + client.account + "/us-east-1/failed");
        pages.press("Redrive all");
        pages.seeText(warning);
        pages.picture("redrive-warning");
        pages.press("Cancel");
        pages.see(By.linkText("Causes")).click();
        pages.seeText("No consumer deleted it");
        pages.picture("late-causes");
        pages.see(By.xpath("//tr[contains(., 'No consumer deleted it')]//button[.='Redrive']"))
                .click();
        pages.seeText("that came from shop and were left to time out");
        pages.seeNoText("may be processed again");
        pages.press("Cancel");
        pages.see(By.xpath("//tr[contains(., 'too late')]//button[.='Redrive']"))
                .click();
        pages.seeText(warning);
        pages.press("Cancel");
        pages.see(By.xpath("//tr[contains(., 'too late')]//a")).click();
        pages.seeNoText("poison");
        pages.see(By.cssSelector(".list a.row")).click();
        assertThat(pages.see(By.cssSelector(".message .cause")).getText())
                .contains("The consumer finished too late", "after 9 s, but the visibility timeout is 2 s");
        assertThat(pages.see(By.cssSelector(".attempts")).getText())
                .containsSubsequence(
                        "Receive 1 by 127.0.0.1",
                        "Timed out after 2",
                        "Late delete after 9",
                        "Moved to the dead-letter queue");
        pages.picture("late-dead-letter");
        pages.see(By.xpath("//article//button[.='Redrive']")).click();
        pages.seeText(warning);
        pages.press("Cancel");
        pages.see(By.linkText("Edit and resend")).click();
        pages.seeText("A consumer has already finished this message");
    }
}
