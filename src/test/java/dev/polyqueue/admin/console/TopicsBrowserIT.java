package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.provisioning.SdkClients;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Looks after topics and consumer groups in a browser. */
@Extended
@Tag("browser")
class TopicsBrowserIT {

    private static ConsolePages pages;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    /** Holds a port without listening on it. */
    @AutoClose
    private final Socket refusing = new Socket();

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
    void aTopicShowsWhyPushesToASubscriptionFail() throws IOException {
        refusing.bind(new InetSocketAddress("127.0.0.1", 0));
        String origin = "http://127.0.0.1:" + refusing.getLocalPort();
        String name = "news-" + client.account;
        client.sendJson("POST", "/_polyqueue/queues?api=MNS", "{\"name\": \"%s\"}".formatted(name));
        client.sendJson("POST", "/_polyqueue/topics?api=MNS", "{\"name\": \"other-%s\"}".formatted(client.account));
        pages.open("topics");
        pages.fill("Topic name", name);
        pages.field("Topic API").sendKeys("MNS");
        pages.press("Create");
        pages.seeText("published messages are discarded");
        pages.press("Publish message");
        pages.fill("Body", "Unheard");
        pages.press("Publish");
        pages.seeText("The topic had no subscriptions");
        pages.press("Close");

        subscribe("to-queue", "acs:mns:cn-local:1234567890123456:queues/" + name);
        pages.see(By.linkText(name));
        subscribe("to-web", "nowhere");
        pages.seeText("nowhere");
        pages.fill("Endpoint", origin + "/hook?token=1");
        pages.picture("subscription");
        pages.press("Create");
        pages.seeText(origin + "/****");
        pages.press("Publish message");
        pages.seeText("Recipients: every subscription whose filter matches (");
        pages.fill("Body", "Hello");
        pages.fill("Tag", "news");
        pages.press("Publish");
        await().untilAsserted(() -> assertThat(pages.texts(".publish .happening"))
                .satisfiesExactlyInAnyOrder(
                        outcome -> assertThat(outcome).isEqualTo("Delivered"),
                        outcome -> assertThat(outcome).matches("Attempt (\\d )?failed")));

        pages.seeText("connection refused");
        pages.picture("topic");
        pages.see(By.linkText(name)).click();
        pages.see(By.cssSelector(".list a.row")).click();
        pages.see(By.xpath("//dt[.='Topic']/following-sibling::dd[1]/a")).click();
        pages.seeTexts(".address code", "acs:mns:cn-local:1234567890123456:/topics/" + name);
        pages.open("topics?search=" + client.account);
        pages.seeText("Delivery to to-web last failed");
        pages.picture("topics");
        assertThat(json("GET", "/_polyqueue/queues/" + name, "").at("/visible").intValue())
                .isEqualTo(1);

        pages.see(By.linkText(name)).click();
        pages.press("Delete topic");
        pages.seeText("Queues keep the messages that they have received.");
        pages.see(By.cssSelector("dialog input")).sendKeys(name, Keys.ENTER);
        pages.seeNoText("This deletes the topic");
        assertThat(client.sendJson("GET", "/_polyqueue/topics/" + name + "?api=MNS", "")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void anSnsTopicShowsWhyASubscriptionDidNotGetAMessage() {
        Sns sns = Sns.newAccount();
        String topic = sns.topic("orders", Map.of());
        String queue = sns.queue();
        sns.subscribe(topic, "email", "sales@example.com", Map.of());
        sns.subscribe(topic, "sqs", queue + "-gone", Map.of());
        pages.open("topics?account=" + sns.account);
        pages.see(By.linkText("orders")).click();

        pages.press("New subscription");
        pages.fill("Endpoint", queue);
        pages.fill("Filter policy", "{\"color\": [\"red\"]}");
        pages.picture("sns-subscription");
        pages.press("Create");
        pages.see(By.linkText(Sns.nameOf(queue)));
        sns.publish(topic, "Hello");

        pages.press("Messages");
        pages.seeText("its filter policy does not match");
        pages.seeText("does not exist");
        pages.picture("sns-topic");
        pages.press("Confirm");
        pages.see(By.xpath("//dialog//button[.='Confirm']")).click();
        pages.seeNoText("Pending confirmation");
        pages.open("diagram?account=" + sns.account);
        pages.seeText("sales@example.com");
        pages.picture("sns-diagram");
    }

    @Test
    void theSubscriptionEditorShowsAWholeArnAndNamesItsSubscription() {
        String region = "eusc-de-east-1";
        String url = TestServer.shared().url();
        String queue = "arn:aws-eusc:sqs:" + region + ":" + client.account + ":billing-notifications";
        try (SnsClient sns = Sns.client(url, client.account, "secret", region);
                SqsClient sqs = SdkClients.sqs(url, client.account, region)) {
            sns.createTopic(request -> request.name("orders"));
            sqs.createQueue(request -> request.queueName("billing-notifications"));
        }
        pages.open("topics?account=" + client.account);
        pages.see(By.linkText("orders")).click();

        pages.press("New subscription");
        pages.fill("Endpoint", queue);
        WebElement endpoint = pages.field("Endpoint");
        assertThat(endpoint.getDomProperty("scrollWidth")).isEqualTo(endpoint.getDomProperty("clientWidth"));
        assertThat(pages.browser.driver().findElements(By.cssSelector("datalist [value='%s']".formatted(queue))))
                .hasSize(1);
        pages.press("Create");

        pages.press("Edit");
        pages.seeText("Edit subscription billing-notifications");
        pages.picture("subscription-edit");
    }

    @Test
    void aPublishedMessageShowsItsOutcomesIsCountedAndLinksToItsTopic() {
        Sns sns = Sns.newAccount();
        String topic = sns.topic("orders", Map.of());
        String raw = sns.queue();
        String red = sns.queue();
        sns.subscribe(topic, "sqs", raw, Map.of("RawMessageDelivery", "true"));
        sns.subscribe(topic, "sqs", red, Map.of("FilterPolicy", "{\"color\": [\"red\"]}"));
        sns.subscribe(topic, "sqs", raw + "-gone", Map.of());
        pages.open("topics?account=" + sns.account);
        pages.see(By.linkText("orders")).click();
        pages.seeTexts(".address code", topic);

        pages.press("Publish message");
        pages.press("Publish");
        pages.seeText("Empty message");
        pages.fill("Body", "Hello");
        pages.press("Publish");
        pages.seeText("its filter policy does not match");
        assertThat(pages.texts(".publish .happening")).containsExactlyInAnyOrder("Delivered", "Skipped", "Failed");
        pages.picture("publish");
        pages.press("+ Add an attribute");
        pages.fill("Attribute 1 name", "color");
        pages.fill("Attribute 1 value", "red");
        pages.press("Publish");
        await().untilAsserted(() -> assertThat(pages.texts(".subscriptions .narrow"))
                .containsExactlyInAnyOrder(
                        "2 delivered" + "0 skipped" + "0 failed",
                        "1 delivered" + "1 skipped" + "0 failed",
                        "0 delivered" + "0 skipped" + "2 failed"));

        for (String queue : new String[] {raw, red}) {
            pages.see(By.linkText(Sns.nameOf(queue))).click();
            pages.see(By.cssSelector(".list a.row")).click();
            pages.see(By.xpath("//dd/a[.='orders']"));
            pages.picture("message-of-topic");
            pages.see(By.xpath("//dd/a[.='orders']")).click();
        }
    }

    @Test
    void aMessageForAFifoTopicHasAGroupAndADuplicateIsNotShownAsDelivered() {
        Sns sns = Sns.newAccount();
        String topic = sns.topic("payments.fifo", Map.of("FifoTopic", "true"));
        String queue = sns.rawQueue(topic, Map.of("FifoQueue", "true"));
        pages.open("topics?account=" + sns.account);
        pages.see(By.linkText("payments.fifo")).click();

        pages.press("Publish message");
        pages.fill("Body", "First");
        pages.press("Publish");
        pages.seeText("“Message group” parameter is required");
        pages.fill("Message group", "customer-7");
        pages.fill("Deduplication ID", "payment-1");
        pages.press("Publish");
        pages.seeTexts(".publish .happening", "Delivered");
        pages.picture("fifo-publish");

        pages.fill("Body", "Second"); // the form has chosen a new deduplication ID
        pages.press("Publish");
        pages.seeTexts(".subscriptions .narrow", "2 delivered" + "0 skipped" + "0 failed");

        pages.fill("Body", "Duplicate");
        pages.fill("Deduplication ID", "payment-1");
        pages.press("Publish");
        pages.seeText("Deduplicated");
        pages.picture("fifo-duplicate");
        assertThat(pages.texts(".publish .happening")).isEmpty();

        List<Message> received = sns.receive(queue);
        assertThat(received).extracting(Message::body).containsExactly("First", "Second");
        assertThat(received.get(0).attributesAsStrings())
                .containsEntry("MessageGroupId", "customer-7")
                .containsEntry("MessageDeduplicationId", "payment-1");
    }

    private JsonNode json(String method, String path, String body) {
        return JsonMapper.shared().readTree(client.sendJson(method, path, body).body());
    }

    private static void subscribe(String name, String endpoint) {
        pages.press("New subscription");
        pages.fill("Name", name);
        pages.fill("Endpoint", endpoint);
        pages.press("Create");
    }

    @Test
    void aFilterIsTriedOnMessagesBeforeAConsumerGroupGetsIt() {
        String name = "billing-" + client.account;
        JsonNode queue = json(
                "POST",
                "/_polyqueue/queues?api=OCI",
                "{\"displayName\": \"%s\", \"compartmentId\": \"any\", \"capabilities\": [{\"type\": \"CONSUMER_GROUPS\"}]}"
                        .formatted(name));
        String ocid = json("GET", "/_polyqueue/queues/" + name, "")
                .at("/attributes/id")
                .stringValue();
        for (int amount : new int[] {50, 2500}) {
            client.sendJson(
                    "POST",
                    "/20210201/queues/" + ocid + "/messages",
                    "{\"messages\": [{\"content\": \"bill of %1$d\", \"metadata\": {\"customProperties\": {\"amount\": \"%1$d\"}}}]}"
                            .formatted(amount));
        }
        pages.open("OCI/%s/%s/%s?view=groups"
                .formatted(
                        queue.at("/account").stringValue(),
                        queue.at("/region").stringValue(),
                        queue.at("/key").stringValue()));

        pages.press("New consumer group");
        pages.fill("Name", "large <b>sums</b>");
        pages.fill("Filter", "amount >= 1000");
        pages.seeText("Invalid filter at column 1");
        pages.fill("Filter", ":amount >= 1000");
        pages.seeText("Matches 1 of the latest 2 messages");
        pages.fill("Attribute", "amount");
        pages.fill("Value", "999" + Keys.ENTER); // saves nothing
        pages.seeText("Does not match a message with");
        pages.picture("group");
        assertThat(json("GET", "/_polyqueue/queues/" + name, "")
                        .at("/consumerGroupCount")
                        .intValue())
                .isEqualTo(1);
        pages.press("Create");

        pages.see(By.linkText("large <b>sums</b>"));
        pages.seeText(":amount >= 1000");
        pages.picture("groups");
        pages.open("?search=" + name);
        pages.seeText("totals across 2 consumer groups");
        pages.see(By.cssSelector(".hour .curves"));
        pages.picture("queues-with-groups");
        pages.open("diagram?search=" + name);
        pages.seeText("in 2 groups");
        pages.picture("diagram-with-groups");
        pages.see(By.cssSelector("a.node.queue")).click();
        pages.see(By.linkText("Consumer groups")).click();
        pages.see(By.xpath("//td//button[.='Delete']")).click();
        pages.see(By.cssSelector("dialog input")).sendKeys("large <b>sums</b>", Keys.ENTER);
        pages.seeNoText(":amount >= 1000");
    }
}
