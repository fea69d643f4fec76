package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.By;
import tools.jackson.databind.JsonNode;

/** What the console says is true, and leaves out nothing that matters. */
@Extended
@Tag("browser")
class TrueStatementsBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @Test
    void aFaultOnATopicFiresAndTheListShowsAllOfAFault() {
        Sns sns = Sns.on(TestServer.shared(), client.account);
        String topic = sns.topic("news", Map.of());
        client.sendJson("POST", "/_polyqueue/faults?account=" + client.account, """
                {"queue": "orders", "consumerGroup": "billing", "error": true, "probability": 0.07, "seed": 1}""");
        pages.open("test?account=" + client.account);

        pages.fill("Action", "Publish");
        pages.fill("Topic", "news");
        pages.press("Add");

        pages.seeText("Publish on topic news");
        pages.seeText("Any on orders for consumer group billing");
        pages.see(By.xpath("//td[.='7%']"));
        pages.picture("faults");
        assertThatThrownBy(() -> sns.publish(topic, "refused")).hasMessageContaining("requested by a test");
    }

    @Test
    void theDialogsMentionADisabledGroupAndItsDeadLetters() {
        client.declare("""
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing, deadLetterQueueDeliveryCount: 1}]""");
        JsonNode queue = client.get("/orders");
        JsonNode billing = queue.get("groups")
                .valueStream()
                .filter(group -> group.get("displayName").asString().equals("billing"))
                .findFirst()
                .orElseThrow();
        client.post("/orders/messages", "{\"body\": \"poison\"}");
        RawOci oci = FifoQueue.http(TestServer.shared(), client.account);
        await().until(() -> {
            oci.get("/queues/%s/messages?visibilityInSeconds=1&timeoutInSeconds=0&consumerGroupId=%s"
                            .formatted(
                                    queue.at("/attributes/id").asString(),
                                    billing.get("id").asString()))
                    .ok();
            client.sendJson("POST", "/_polyqueue/clock/advance?account=" + client.account, "{\"by\":\"2s\"}");
            return client.get("/orders").path("deadLetters").asInt() == 1;
        });
        String path = "/_polyqueue/queues/orders/groups/%s?account=%s"
                .formatted(billing.get("name").asString(), client.account);
        client.sendJson("PATCH", path, "{\"isEnabled\": false}");
        pages.open(client.pathOf("orders") + "?view=groups");

        pages.press("Delete");
        pages.seeText("It also deletes the group’s dead letters: 1 message in billing-dlq.");
        pages.press("Cancel");
        pages.see(By.cssSelector(".groups a.alarm")).click();
        pages.see(By.linkText("poison")).click();
        pages.press("Redrive");
        pages.seeText("billing is disabled");
        pages.press("Cancel");
        pages.see(By.linkText("Edit and resend")).click();
        pages.seeText("Only billing (disabled)");
    }

    @Test
    void deletingADeadLetterQueueNamesItsSources() {
        client.createDeadLetters("orders", "failed");
        pages.open(client.pathOf("failed"));

        pages.press("Delete queue");

        pages.seeText("It is the dead-letter queue of orders.");

        pages.see(By.cssSelector("dialog input")).sendKeys("failed");
        pages.press("Delete");
        pages.see(By.linkText("orders"));
        pages.open("diagram?account=" + client.account);
        pages.seeText("The queue does not exist");
        pages.picture("diagram-missing-queue");
    }

    @Test
    void aTopicThatDeduplicatesByContentGetsNoRandomId() {
        Sns sns = Sns.on(TestServer.shared(), client.account);
        String topic = sns.topic("news.fifo", Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true"));
        String queue = sns.rawQueue(topic, Map.of("FifoQueue", "true"));
        pages.open("topics/SNS/%s/%s/news.fifo".formatted(client.account, Sns.REGION));
        pages.press("Publish message");
        pages.fill("Body", "same");
        pages.fill("Message group", "Ada");
        assertThat(pages.field("Deduplication ID").getDomProperty("value")).isEmpty();

        pages.press("Publish");
        pages.seeTexts(".publish .happening", "Delivered");
        sns.client.publish(request -> request.topicArn(topic).message("same").messageGroupId("Ada"));
        pages.browser.driver().executeScript("performance.clearResourceTimings()");
        String wasPolledTwice =
                "return performance.getEntries().filter(({ name }) => /tail.message/.test(name)).length > 1";
        pages.browser.await().until(_ -> pages.browser.driver().executeScript(wasPolledTwice));
        assertThat(pages.texts(".publish .happening"))
                .as("after another's duplicate")
                .containsExactly("Delivered");
        pages.press("Publish");

        pages.seeText("Deduplicated");
        assertThat(sns.bodies(queue)).containsExactly("same");

        pages.fill("Body", "draft");
        pages.press("Close");
        pages.press("Discard");
        pages.seeNoText("Publish a message");
    }

    @Test
    void aCopiedCommandQuotesEveryValue() {
        pages.open("new");

        Object command = pages.browser.driver().executeScript("""
                return import('/console/command.js').then(({ sendCommand }) =>
                  sendCommand({ api: 'SQS', account: '1', key: 'q', region: "$(echo RAN)'s" }, { body: 'a' }));
                """);

        assertThat(command).asString().contains("--region '$(echo RAN)'\\''s' --endpoint-url");
    }

    @Test
    void aPublishShowsEachEndpointsAttemptsAndTheDiagramBlamesNoHealthyQueue() {
        CompletableFuture<Integer> firstStatus = new CompletableFuture<>();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        try (Receiver web = new Receiver().answering(_ -> isFirst.getAndSet(false) ? firstStatus.join() : 204)) {
            client.declare("""
                    sqs: {queues: [{name: small, MaximumMessageSize: 1024}]}
                    sns: {topics: [{name: reports, subscriptions: [{queue: small}]}]}
                    mns:
                      topics:
                        - name: news
                          subscriptions:
                            - {name: web, Endpoint: '%s', NotifyStrategy: EXPONENTIAL_DECAY_RETRY}
                    """.formatted(web.url()));
            pages.open("topics?account=" + client.account);
            pages.see(By.linkText("news")).click();
            pages.press("Publish message");
            pages.fill("Body", "Hello");
            pages.press("Publish");

            pages.see(By.xpath("//li[span[.='No answer yet'] and div[.='web']]"));
            firstStatus.complete(500);
            pages.seeText("on attempt 2");
            assertThat(pages.texts(".publish .happening"))
                    .contains("Delivered on attempt 2")
                    .doesNotContain("No answer yet");
            pages.picture("publish-retried");

            pages.open("tail?value=status+500&account=" + client.account);
            pages.seeTexts(".reasons mark", "status 500");
            pages.open("tail?show=events&account=" + client.account);
            pages.seeText("on attempt 2");
            pages.picture("tail-retried");

            String large = "{\"body\":\"%s\"}".formatted("x".repeat(2_000));
            client.sendJson("POST", "/_polyqueue/topics/reports/messages?account=" + client.account, large);
            pages.open("diagram?account=" + client.account);
            pages.seeText("From reports to small, ");
            assertThat(pages.texts(".node.alarming")).isEmpty();
            pages.picture("diagram-refusal");
        } finally {
            firstStatus.complete(500);
            client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of());
        }
    }

    @Test
    void theAttemptOfAMessageThatWasDeletedAtOnceDoesNotLookFailed() {
        client.declare("sqs: {queues: [{name: orders, archive: 1d}]}");
        client.passThrough(client.urlOf("orders"), "quick");

        pages.open(client.pathOf("orders") + "?state=archived");
        pages.see(By.linkText("quick")).click();

        pages.seeTexts(".attempts li > div", "Receive 1 by 127.0.0.1", "Deleted");
        pages.picture("attempt-deleted");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO", "MNS_FIFO"})
    void skippingABlockerThatHasJustBecomeADeadLetterFailsAndKeepsIt(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("poison");
            Held held = queue.receive().getFirst();
            pages.open(queue.client.pathOf(queue.path("").substring(1)) + "?view=message-groups");
            pages.press("Skip");
            pages.seeTexts("dialog li", "poison");
            held.hide().accept(0);
            assertThat(queue.receive()).isEmpty();

            pages.press("Skip");

            pages.seeText("Nothing was deleted. The message has already left");
            assertThat(queue.client.listed("body", queue.deadLetters("/messages")))
                    .containsExactly("poison");
        }
    }
}
