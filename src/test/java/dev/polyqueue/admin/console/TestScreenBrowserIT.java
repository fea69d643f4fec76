package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Uses the test tools in a browser. */
@Extended
@Tag("browser")
class TestScreenBrowserIT {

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
    void openTheAccount() {
        queue = client.createQueue("orders");
        pages.open("test?account=" + client.account);
        pages.seeText("No faults are active");
    }

    @Test
    void advancingTheClockAsksBeforeExpiringMessagesAndShowsOnOtherScreens() {
        client.send(queue, "expires");
        client.sqs.sendMessage(
                message -> message.queueUrl(queue).messageBody("delayed").delaySeconds(900));
        pages.seeText("Real time");

        pages.press("+15 min");
        pages.seeText("1 message became visible.");
        pages.press("Freeze");
        pages.seeText("Frozen");
        pages.fill("Advance by", "5 days");
        pages.press("Advance");
        pages.seeText("“Advance by” must be a duration such as 5s");
        pages.fill("Advance by", "5d");
        pages.press("Advance");
        pages.seeText("Expire 2 messages?");
        pages.press("Cancel");
        assertThat(client.get("/orders").at("/visible").intValue()).isEqualTo(2);
        pages.fill("Advance by", "5d");
        pages.press("Advance");
        pages.seeText("Expire 2 messages?");
        pages.browser.assertAccessible();
        pages.press("Advance and delete");
        pages.seeText("2 messages expired");

        pages.see(By.linkText("Queues")).click();
        pages.seeText("The clock for account " + client.account + " is frozen and 5 days");
        pages.see(By.linkText("orders")).click();
        pages.seeText("2 messages have left the queue");
        pages.see(By.cssSelector(".clocks a")).click();
        pages.seeText("Frozen");
        pages.press("Resume");
        pages.seeNoText("Frozen");
        pages.press("Back to real time");
        pages.seeText("Real time");
    }

    @Test
    void aFaultAddedWithTheFormHitsRequestsUntilItIsRemoved() {
        pages.fill("Action", "SendMessage");
        pages.fill("Queue", "orders");
        pages.fill("Error", "AccessDenid");
        pages.fill("Times", "9");
        pages.press("Add");
        pages.seeText("Did you mean AccessDenied?");

        pages.fill("Error", "AccessDenied");
        pages.press("Add");
        pages.seeText("Fails with AccessDenied");
        assertThatThrownBy(() -> client.send(queue, "refused")).hasMessageContaining("requested by a test");
        pages.see(By.xpath("//td[.='1']/following-sibling::td[.='8']"));
        pages.picture("test");

        pages.press("Remove");
        pages.seeText("No faults are active");
        client.send(queue, "accepted");

        pages.fill("Error", "");
        pages.fill("Entries", "2");
        pages.press("Add");
        pages.seeText("The first 2 entries fail with a non-retryable error");
        assertThatThrownBy(() -> client.send(queue, "refused")).hasMessageContaining("requested by a test");
    }

    @Test
    void aResetKeepsTheQueuesAndADeletionDoesNot() {
        client.send(client.createQueue("kept"), "Hello");
        pages.press("Reset");
        pages.see(By.cssSelector("dialog input")).sendKeys(client.account, Keys.ENTER);
        pages.seeNoText("This deletes all messages");

        assertThat(client.get("/kept").at("/visible").intValue()).isZero();

        pages.seeText("ocid1.tenancy.oc1.." + client.account);
        pages.press("Delete everything");
        pages.see(By.cssSelector("dialog input")).sendKeys(client.account, Keys.ENTER);
        pages.seeNoText("This deletes all queues");
        assertThat(client.sqs.listQueues().queueUrls()).isEmpty();
    }
}
