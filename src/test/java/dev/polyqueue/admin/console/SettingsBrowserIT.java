package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Creates queues and changes their settings in a browser. */
@Extended
@Tag("browser")
class SettingsBrowserIT {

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

    @Test
    void settingsAreChangedAfterTheMistakesAreCorrected() {
        client.createQueue("failed");
        String queue = client.createQueue(
                "orders",
                Map.of(
                        QueueAttributeName.VISIBILITY_TIMEOUT,
                        "300",
                        QueueAttributeName.KMS_MASTER_KEY_ID,
                        "<img src=x>"));
        client.sqs.tagQueue(request -> request.queueUrl(queue).tags(Map.of("team", "shop")));
        pages.open("SQS/" + client.account + "/us-east-1/orders?view=settings");
        pages.see(By.xpath("//dt[.='Visibility timeout']/following-sibling::dd[1][starts-with(., '5 min')]"));
        pages.see(By.xpath("//dt[.='URL']/following-sibling::dd[1][.='%s']".formatted(queue)));
        pages.picture("settings");

        pages.press("Edit");
        pages.fill("Visibility timeout", "1 minute");
        pages.press("Save");
        pages.seeText("“Visibility timeout” must be a whole number of seconds from 0 to 43200");
        pages.fill("Visibility timeout", "60");
        pages.fill("Dead-letter queue", "failed");
        pages.fill("Maximum receives", "7");
        pages.picture("settings-form");
        pages.press("Save");

        pages.seeText("1 min");
        pages.seeText("after 7 receives");
        assertThat(attributesOf(queue))
                .containsEntry("VisibilityTimeout", "60")
                .hasEntrySatisfying(
                        "RedrivePolicy", policy -> assertThat(policy).contains("failed"));
    }

    @Test
    void aRefusalScrollsIntoViewEachTime() {
        String queue = client.createQueue("orders");
        client.sqs.tagQueue(request -> request.queueUrl(queue).tags(Map.of("team", "shop"))); // opens "More"
        pages.open("SQS/" + client.account + "/us-east-1/orders?view=settings");
        pages.press("Edit");
        pages.resize("light", 1280);

        for (String missing : List.of("nowhere", "elsewhere")) {
            pages.fill("Dead-letter queue", missing);
            pages.fill("Maximum receives", "3");
            pages.browser.driver().executeScript("scrollTo(0, 0)");
            pages.field("Maximum receives").sendKeys(Keys.ENTER); // the driver would scroll to the button

            WebElement refusal = pages.see(By.xpath("//p[@role='alert'][contains(., '%s')]".formatted(missing)));
            assertThat(pages.browser.driver().executeScript("""
                    const { left, top, height } = arguments[0].getBoundingClientRect();
                    return document.elementFromPoint(left + 1, top + height / 2) === arguments[0];
                    """, refusal)).isEqualTo(true);
        }
        pages.picture("settings-refusal");
    }

    @Test
    void aClearedNumberWithoutADefaultIsLeftOut() {
        pages.open("new?account=" + client.account);
        pages.fill("Name", "made");
        pages.see(By.xpath("//summary[.='More']")).click();
        pages.fill("KMS data key reuse period", "600");
        pages.fill("KMS data key reuse period", "");
        pages.press("Create");

        pages.seeText("No messages");
    }

    @Test
    void anMnsFifoQueueIsCreatedWithADeadLetterQueueThatIsThenRemoved() {
        String failed = "failed-" + client.account;
        client.sendJson("POST", "/_polyqueue/queues?api=MNS", "{\"name\": \"%s\"}".formatted(failed));
        pages.open("new");
        pages.fill("API", "Alibaba MNS");
        pages.see(By.xpath("//span[@title='QueueType']"));
        pages.fill("Name", "ordered-" + client.account);
        pages.fill("Queue type", "fifo");
        pages.fill("Dead-letter queue", failed);
        pages.fill("Maximum receives", "7");
        pages.press("Create");

        pages.see(By.linkText("Message groups"));
        pages.see(By.linkText("Settings")).click();
        pages.seeText("after 7 receives");
        pages.press("Edit");
        pages.fill("Dead-letter queue", "");
        pages.press("Save");
        pages.see(By.xpath("//dl[dt='Queue type' and not(dt='Dead-letter queue')]"));
    }

    @ParameterizedTest
    @CsvSource({"Amazon SQS, VisibilityTimeout", "OCI Queue, visibilityInSeconds", "Alibaba MNS, VisibilityTimeout"})
    void aQueueIsCreatedInEachApiAndAClearedNumberReturnsToItsDefault(String api, String attribute) {
        pages.open("new");
        pages.fill("API", api);
        pages.see(By.xpath("//span[@title='%s']".formatted(attribute)));
        pages.fill("Name", "made-" + client.account);
        pages.fill("Visibility timeout", "77");
        pages.press("Create");
        pages.seeText("No messages");

        pages.see(By.linkText("Settings")).click();
        pages.seeText("1 min 17 sec");

        pages.press("Edit");
        pages.fill("Visibility timeout", "");
        pages.press("Save");
        pages.see(By.xpath("//dt[.='Visibility timeout']/following-sibling::dd[1][.='30 sec']"));
    }

    @ParameterizedTest
    @CsvSource({"OCI Queue, visibilityInSeconds, false", "Alibaba MNS, QueueType, true"})
    void aChangeOfApiClearsOnlyTheFieldsThatItHides(String api, String attribute, boolean showsAccount) {
        String name = "switched-" + client.account;
        pages.open(showsAccount ? "new" : "new?account=" + client.account);
        pages.fill("Name", name);
        toggleFifo();
        pages.seeText(".fifo");
        pages.fill("Account", showsAccount ? client.account : "another");
        pages.fill("Region", "eu-west-1");
        pages.fill("API", api);
        pages.see(By.xpath("//span[@title='%s']".formatted(attribute)));
        pages.press("Create");
        pages.seeText("No messages");

        assertThat(pages.browser.driver().getTitle()).isEqualTo(name + " · Polyqueue");
        String address = pages.browser.driver().getCurrentUrl();
        assertThat(address).contains("/" + client.account + "/");
        assertThat(address.contains("eu-west-1")).as(address).isEqualTo(showsAccount);
    }

    @Test
    void aFifoQueueGetsItsNameSuffix() {
        pages.open("new");
        pages.fill("Name", "made");
        toggleFifo();
        pages.fill("Account", client.account);
        pages.picture("new");
        pages.press("Create");
        pages.seeText("No messages");

        assertThat(client.sqs.listQueues().queueUrls())
                .singleElement()
                .asString()
                .endsWith("/made.fifo");
    }

    @Test
    void valuesStayWhenFifoIsTickedAndUnticked() {
        pages.open("new?account=" + client.account);
        pages.fill("Name", "made");
        pages.fill("Visibility timeout", "77");
        pages.see(By.xpath("//summary[.='More']")).click();
        pages.fill("Tag", "team");
        toggleFifo();
        assertThat(pages.field("Visibility timeout").getDomProperty("value")).isEqualTo("77");
        pages.fill("Content-based deduplication", "true");
        toggleFifo();
        pages.seeNoText("Content-based deduplication");
        toggleFifo();
        assertThat(pages.field("Content-based deduplication").getDomProperty("value"))
                .isEqualTo("true");
        pages.picture("new-fifo");
        pages.press("Create");
        pages.seeText("No messages");

        String queue = client.sqs
                .getQueueUrl(request -> request.queueName("made.fifo"))
                .queueUrl();
        assertThat(attributesOf(queue))
                .containsEntry("VisibilityTimeout", "77")
                .containsEntry("ContentBasedDeduplication", "true");
        assertThat(client.sqs.listQueueTags(request -> request.queueUrl(queue)).tags())
                .containsOnlyKeys("team");
    }

    @Test
    void aValueWhoseFieldIsHiddenIsNotSent() {
        pages.open("new?account=" + client.account);
        pages.fill("Name", "made");
        toggleFifo();
        pages.fill("Visibility timeout", "77");
        pages.see(By.xpath("//summary[.='More']")).click();
        pages.fill("FIFO throughput limit", "perMessageGroupId"); // invalid with the default deduplication scope
        pages.press("Create");
        pages.see(By.cssSelector(".refusal"));
        toggleFifo();
        pages.seeNoText("FIFO throughput limit");
        pages.press("Create");
        pages.seeText("No messages");

        String queue =
                client.sqs.getQueueUrl(request -> request.queueName("made")).queueUrl();
        assertThat(attributesOf(queue)).containsEntry("VisibilityTimeout", "77");
    }

    @Test
    void deadLetterQueuesAreSuggestedFromTheAccountThatWasTyped() {
        client.createQueue("failed.fifo", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
        pages.open("new");
        pages.fill("Account", client.account);
        toggleFifo();
        pages.field("Dead-letter queue").click();

        pages.browser.await().until(driver -> driver.findElement(By.cssSelector("#queues [value='failed.fifo']")));
    }

    private static void toggleFifo() {
        pages.see(By.cssSelector("input[type=checkbox]")).click();
    }

    private Map<String, String> attributesOf(String queue) {
        return client.sqs
                .getQueueAttributes(request -> request.queueUrl(queue).attributeNames(QueueAttributeName.ALL))
                .attributesAsStrings();
    }
}
