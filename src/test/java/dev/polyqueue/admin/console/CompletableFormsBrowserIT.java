package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Forms accept what people enter, and keep it. */
@Extended
@Tag("browser")
class CompletableFormsBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @Test
    void aClearedNumberIsUnset() {
        String queue = client.createQueue(
                "orders",
                Map.of(
                        QueueAttributeName.KMS_MASTER_KEY_ID,
                        "key",
                        QueueAttributeName.KMS_DATA_KEY_REUSE_PERIOD_SECONDS,
                        "600"));
        pages.open(client.pathOf("orders") + "?view=settings");
        pages.press("Edit");

        pages.fill("KMS data key reuse period", "");
        pages.press("Save");

        pages.seeText("Last modified");
        assertThat(client.sqs
                        .getQueueAttributes(request -> request.queueUrl(queue).attributeNames(QueueAttributeName.ALL))
                        .attributesAsStrings())
                .doesNotContainEntry("KmsDataKeyReusePeriodSeconds", "600");
    }

    @Test
    void aSubscriptionTakesAQueuesUrlAndExplainsAWrongEndpoint() {
        Sns sns = Sns.on(TestServer.shared(), client.account);
        String topic = sns.topic("news", Map.of());
        String queue = sns.queue();
        pages.open("topics/SNS/%s/%s/news".formatted(client.account, Sns.REGION));
        pages.press("New subscription");

        pages.fill("Endpoint", "orders");
        pages.press("Create");
        pages.seeText("“Endpoint” must be a queue’s URL or ARN");
        pages.fill("Endpoint", sns.url(queue));
        pages.press("Create");

        pages.see(By.linkText(Sns.nameOf(queue)));
        sns.publish(topic, "Hello");
        assertThat(sns.receive(queue)).hasSize(1);
    }

    @Test
    void aQueuesUrlKeepsItsRegion() {
        Sns.on(TestServer.shared(), client.account).topic("news", Map.of());
        String url = client.createQueue("orders"); // in us-east-1, unlike the topic
        pages.open("topics/SNS/%s/%s/news".formatted(client.account, Sns.REGION));
        pages.press("New subscription");

        pages.fill("Endpoint", "https://sqs.eu-west-1.amazonaws.com/%s/orders".formatted(client.account));
        pages.press("Create");
        pages.seeText("There is no queue named orders in account %s and region eu-west-1".formatted(client.account));

        pages.fill("Endpoint", url);
        pages.press("Create");
        pages.see(By.linkText("orders"));
        assertThat(client.read("/topics/news").at("/subscriptions/0/endpoint").asString())
                .isEqualTo("arn:aws:sqs:us-east-1:%s:orders".formatted(client.account));
    }

    @Test
    void anMnsUrlThatAlsoFitsAnotherAccountsQueueIsRefused() {
        String name = "mails-" + client.account;
        client.declare("mns: {queues: [{name: %s}], topics: [{name: news}]}".formatted(name));
        ConsoleClient other = new ConsoleClient(TestServer.shared());
        other.declare("mns: {queues: [{name: %s}]}".formatted(name));
        pages.open("topics/MNS/%s/cn-local/news".formatted(client.account));
        pages.press("New subscription");
        pages.fill("Name", "mails");
        pages.fill("Endpoint", TestServer.shared().url() + "/queues/" + name);

        pages.press("Create");
        pages.seeText("fits more than one queue. Enter acs:mns:cn-local:%s:queues/%s".formatted(client.account, name));
        other.status("DELETE", "/" + name);
        pages.press("Create");

        pages.see(By.linkText(name));
    }

    @Test
    void spacesAroundPastedTextAreIgnoredAndANameCanMakeAQueueFifo() {
        pages.open("new?account=" + client.account);
        pages.fill("Name", "orders.fifo ");
        pages.fill("Visibility timeout", "45 ");
        pages.fill("API", "OCI Queue"); // keeps the draft
        pages.field("Compartment");
        pages.fill("API", "Amazon SQS");
        pages.field("Account");
        pages.press("Create");
        pages.seeText("No messages");
        assertThat(client.get("/orders.fifo")
                        .at("/attributes/VisibilityTimeout")
                        .asString())
                .isEqualTo("45");

        client.send(client.createQueue("mails"), "{\"id\":7}", "{\"id\":8}");
        pages.open("?account=" + client.account);
        pages.fill("Search queues by name", "mails ");
        pages.seeTexts("a.row", "mails");
        pages.open(client.pathOf("mails") + "?by=body&name=id");
        pages.fill("Search text", "7 ");
        pages.seeTexts("td.body", "{\"id\":7}");
    }

    @Test
    void theFormsCreateThingsInTheSelectedAccount() {
        String account = client.account + "0000"; // only MNS has such accounts
        pages.open("topics?account=" + account);
        pages.seeText("No topics yet");
        pages.fill("Topic name", "news");
        pages.press("Create");
        pages.seeTexts(".address code", "acs:mns:cn-local:%s:/topics/news".formatted(account));

        pages.open("new?account=" + account);
        pages.fill("Name", "work");
        pages.press("Create");
        pages.seeText(account + " · cn-local");
        pages.seeTexts("h1 .tag", "MNS");
    }

    @Test
    void aRemovedTagIsADraft() {
        client.declare("sqs: {queues: [{name: orders, tags: {team: shop}}]}");
        pages.open(client.pathOf("orders") + "?view=settings");
        pages.press("Edit");
        pages.see(By.cssSelector("[aria-label='Remove tag team']")).click();

        pages.see(By.linkText("Activity")).click();

        pages.seeText("Discard your draft?");
        pages.press("Discard");
    }

    @Test
    void errorsUseTheFormsLabels() {
        client.declare("""
                sqs: {queues: [{name: orders}]}
                oci:
                  compartmentId: shop
                  queues: [{displayName: billing, capabilities: [{type: CONSUMER_GROUPS}]}]""");
        pages.open(client.pathOf("orders") + "/new");
        pages.press("Send");
        assertThat(refusal()).contains("“Body”").doesNotContain("MessageBody", "parameter");

        pages.open(client.pathOf("billing") + "?view=groups");
        pages.press("New consumer group");
        pages.press("Create");
        assertThat(refusal()).contains("“Name”").doesNotContain("displayName");

        pages.open("?account=" + FifoQueue.create().account());
        pages.see(By.linkText("orders")).click();
        pages.see(By.linkText("Send message")).click();
        pages.fill("Body", "without a channel");
        pages.press("Send");
        assertThat(refusal()).contains("“Channel”").doesNotContain("channelId");
        pages.picture("send-refusal");
    }

    private String refusal() {
        return pages.see(By.cssSelector("form [role=alert]")).getText();
    }

    @Test
    void aJsonSearchTakesPathsAsTheColumnChooserDoes() {
        client.send(client.createQueue("orders"), "{\"items\":[{\"id\":7}]}", "{\"items\":[{\"id\":8}]}");

        for (String screen : List.of(client.pathOf("orders"), "search")) {
            pages.open(screen + "?by=body&value=7&name=%24.items[0].id+&account=" + client.account);
            pages.seeTexts("td.body", "{\"items\":[{\"id\":7}]}");
        }
    }

    @Test
    void aRefreshKeepsAHalfTypedFieldName() {
        String queue = client.createQueue("orders");
        client.send(queue, "first");
        pages.open(client.pathOf("orders") + "?by=body");
        pages.field("Name").sendKeys("customer.");

        client.send(queue, "second");
        pages.seeTexts(".tabs a:first-child .count", "2");

        assertThat(pages.field("Name").getDomProperty("value")).isEqualTo("customer.");
    }

    @Test
    void aDraftIsDiscardedOnlyAfterAQuestion() {
        client.createQueue("orders");
        pages.open(client.pathOf("orders") + "/new");
        pages.field("Body").sendKeys("draft");

        pressEscapeTwice();
        pages.seeText("Discard your draft?");
        pages.press("Cancel");
        assertThat(pages.field("Body").getDomProperty("value")).isEqualTo("draft");
        pages.see(By.linkText("Topics")).click();
        pages.seeText("Discard your draft?");
        pages.press("Discard");
        pages.seeTexts("nav [aria-current]", "Topics");

        pages.open(client.pathOf("orders") + "/new");
        pages.field("Body").sendKeys("sent", Keys.chord(Keys.CONTROL, Keys.ENTER));
        pages.seeText("Sent.");
        pressEscapeTwice();
        pages.seeTexts("article, dialog");
    }

    @Test
    void aDraftOutlastsItsQueue() {
        String queue = client.createQueue("orders");
        pages.open(client.pathOf("orders") + "/new");
        pages.field("Body").sendKeys("draft");

        client.sqs.deleteQueue(request -> request.queueUrl(queue));
        pages.seeText("There is no queue named orders. For now, this page may be out of date.");
        client.createQueue("orders");
        pages.press("Send");

        pages.seeText("Sent.");
        assertThat(client.bodies("orders")).containsExactly("draft");
        pressEscapeTwice();
        client.sqs.deleteQueue(request -> request.queueUrl(queue));
        pages.seeTexts("h1", "Queue not found");
    }

    @Test
    void aDraftOutlastsItsConsumerGroupAndItsTopic() {
        client.declare("""
                sns: {topics: [{name: news}]}
                oci:
                  compartmentId: shop
                  queues:
                    - {displayName: orders, capabilities: [{type: CONSUMER_GROUPS}], consumerGroups: [{displayName: audit}]}
                """);
        pages.open(client.pathOf("orders") + "/new?group=audit&account=" + client.account);
        pages.field("Body").sendKeys("draft");
        client.status("DELETE", "/orders/groups/audit");
        pages.seeText("The consumer group audit no longer exists.");
        assertThat(pages.field("Body").getDomProperty("value")).isEqualTo("draft");
        pages.see(By.linkText("Topics")).click();
        pages.press("Discard");

        pages.see(By.linkText("news")).click();
        pages.press("Publish message");
        pages.field("Body").sendKeys("draft");
        client.sendJson("DELETE", "/_polyqueue/topics/news?account=" + client.account, "");
        pages.seeText("this page may be out of date");
        assertThat(pages.field("Body").getDomProperty("value")).isEqualTo("draft");
    }

    private void pressEscapeTwice() {
        new Actions(pages.browser.driver()).sendKeys(Keys.ESCAPE, Keys.ESCAPE).perform();
    }

    @Test
    void deadLettersHaveCausesAndARedriveAfterThePolicyIsRemoved() {
        String queue = client.createDeadLetters("orders", "failed", "poison");
        client.sqs.setQueueAttributes(
                request -> request.queueUrl(queue).attributes(Map.of(QueueAttributeName.REDRIVE_POLICY, "")));
        pages.open(client.pathOf("failed"));
        pages.see(By.linkText("poison")).click();
        pages.see(By.xpath("//article//button[.='Redrive']"));

        pages.see(By.linkText("Causes")).click();
        pages.see(By.xpath("//tr//button[.='Redrive']")).click();
        pages.press("Redrive");

        pages.seeText("Returned 1 message.");
        assertThat(client.bodies("orders")).containsExactly("poison");
    }

    @Test
    void aLinkOpensAnOlderEntryOfTheTail() {
        client.send(client.createQueue("orders"), "the oldest");
        String number = client.read("/tail?show=events").at("/entries/0/number").asString();
        client.sendMany("orders", 300);

        pages.open("tail?account=%s&event=%s".formatted(client.account, number));

        pages.see(By.xpath("//article//pre[.='the oldest']"));
    }
}
