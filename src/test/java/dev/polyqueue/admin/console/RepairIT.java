package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.support.ui.ExpectedConditions;
import tools.jackson.databind.JsonNode;

/** A repair reaches only the consumer that failed, whose dead-letter queue has one name. */
class RepairIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private JsonNode orders;

    /** Both groups get an order, and billing dead-letters it. */
    @BeforeEach
    void deadLetterAnOrder() {
        client.declare("""
                sqs:
                  queues:
                    - {name: audit}
                    - {name: dead}
                    - {name: shop, deadLetterQueue: {name: dead, maxReceiveCount: 1}, copyTo: audit}
                oci:
                  queues:
                    - displayName: orders
                      compartmentId: shop
                      capabilities: [{type: CONSUMER_GROUPS, primaryConsumerGroupDisplayName: review}]
                      consumerGroups: [{displayName: billing, filter: ':kind = "paid"', deadLetterQueueDeliveryCount: 1}]
                """);
        client.post("/orders/messages", "{\"body\":\"wrong\",\"attributes\":[{\"name\":\"kind\",\"value\":\"paid\"}]}");
        orders = client.get("/orders");
        await().untilAsserted(() -> {
            receiveAsBilling("");
            assertThat(bodies("orders", deadLetters())).containsExactly("wrong");
        });
    }

    private void receiveAsBilling(String suffix) {
        Http.send(Http.request(TestServer.shared().url()
                        + "/20210201/queues/%s%s/messages?timeoutInSeconds=0&visibilityInSeconds=0&consumerGroupId=%s"
                                .formatted(
                                        orders.at("/attributes/id").stringValue(),
                                        suffix,
                                        group("billing").at("/id").stringValue()))
                .header("Authorization", "Signature keyId=\"ocid1.tenancy.oc1.." + client.account + "/user/key\""));
    }

    private JsonNode group(String displayName) {
        return client.get("/orders")
                .at("/groups")
                .valueStream()
                .filter(group -> group.at("/displayName").asString("").equals(displayName))
                .findFirst()
                .orElseThrow();
    }

    private String billing() {
        return group("billing").at("/name").stringValue();
    }

    private String deadLetters() {
        return billing() + "-dlq";
    }

    private JsonNode messages(String queue, String group) {
        return client.get("/" + queue + "/messages?group=" + group).at("/messages");
    }

    private List<String> bodies(String queue, String group) {
        return values(messages(queue, group), "/body");
    }

    private static List<String> values(JsonNode array, String pointer) {
        return array.valueStream().map(each -> each.at(pointer).asString("")).toList();
    }

    private void replace(String queue, String group) {
        String key = messages(queue, group).at("/0/key").stringValue();
        client.post("/" + queue + "/messages/" + key + "/replace?toSource=true&group=" + group, "{\"body\":\"right\"}");
    }

    private void assertOnlyBillingGot(String body) {
        assertThat(bodies("orders", "primary")).containsExactly("wrong");
        assertThat(bodies("orders", billing())).containsExactly(body);
    }

    @Test
    void aReplacementReachesOnlyItsGroupWhateverTheFilter() {
        replace("orders", deadLetters());

        assertOnlyBillingGot("right");
        assertThat(bodies("orders", deadLetters())).isEmpty();
        assertThat(group("review").at("/skipped").asInt()).isZero();
    }

    @Test
    void aCopyReachesOnlyTheChosenGroup() {
        client.post("/orders/messages?group=" + billing(), "{\"body\":\"copy\"}");

        assertOnlyBillingGot("copy");
    }

    @Test
    void anImportReachesOnlyTheChosenGroup() {
        Http.send(Http.request(TestServer.shared().url()
                        + "/_polyqueue/queues/orders/import?account=%s&group=%s"
                                .formatted(client.account, deadLetters()))
                .header("Content-Type", "application/x-ndjson")
                .POST(BodyPublishers.ofString("{\"body\":\"imported\"}")));

        assertOnlyBillingGot("imported");
    }

    @Test
    void aReplacementIsNotCopiedToAnotherQueueAgain() {
        String shop = client.urlOf("shop");
        client.send(shop, "wrong");
        await().untilAsserted(() -> {
            client.sqs.receiveMessage(request -> request.queueUrl(shop).visibilityTimeout(0));
            assertThat(bodies("dead", "primary")).containsExactly("wrong");
        });

        replace("dead", "primary");

        assertThat(bodies("shop", "primary")).containsExactly("right");
        assertThat(bodies("audit", "primary")).containsExactly("wrong");
        assertThat(client.get("/shop").at("/copyTo").stringValue()).isEqualTo("audit");
    }

    @Test
    void aDeadLetterQueueHasOneName() {
        receiveAsBilling("-dlq");

        assertThat(values(client.get("/orders").at("/groups"), "/displayName")).contains("billing-dlq");
        assertThat(values(client.read("/diagram").at("/nodes"), "/name")).contains("billing-dlq");
        // A slow search stops early
        JsonNode search = await().until(() -> client.read("/search?search=wrong"), page -> !page.has("next"));
        assertThat(values(search.at("/results"), "/queue")).containsExactlyInAnyOrder("orders", "billing-dlq");
        await().untilAsserted(() -> {
            JsonNode tail = client.read("/tail").at("/entries");
            assertThat(values(tail, "/event/queue")).contains("billing-dlq");
            assertThat(values(tail, "/event/deadLetterQueue")).contains("billing-dlq");
            assertThat(values(tail, "/request/queue")).contains("billing-dlq");
            assertThat(tail.toString()).doesNotContain("orders-dlq");
        });
        for (String name : List.of("billing-dlq", "orders-dlq")) {
            assertThat(values(client.read("/requests?queue=" + name).at("/requests"), "/queue"))
                    .containsExactly("billing-dlq");
        }
    }

    @Slow
    @Test
    void eachFormNamesItsRecipients() {
        try (ConsolePages pages = new ConsolePages(TestServer.shared())) {
            pages.open("tail?account=" + client.account);
            pages.see(By.xpath("//tr[contains(., 'billing-dlq')]//a")).click();
            pages.picture("repair-tail");
            pages.see(By.xpath("//dd/a[.='billing-dlq']")).click();
            pages.seeText("billing-dlq (1)");
            pages.see(By.linkText("Causes")).click();
            pages.press("Redrive");
            pages.seeText("Redrive 1 message from billing-dlq to billing?");
            pages.picture("repair-causes");
            pages.press("Cancel");

            pages.see(By.linkText("Send message")).click();
            assertThat(pages.field("Every group whose filter matches (review, billing)")
                            .isSelected())
                    .isTrue();
            pages.see(By.linkText("Import a file instead")).click();
            pages.seeText("Import messages");
            assertThat(pages.field("Only billing").isSelected()).isTrue();
            pages.picture("repair-import");

            pages.see(By.cssSelector(".list a.row")).click();
            pages.see(By.linkText("Edit and resend")).click();
            pages.browser.await().until(ExpectedConditions.attributeContains(pages.field("Body"), "value", "wrong"));
            pages.fill("Body", "right");
            assertThat(pages.field("Only billing").isSelected()).isTrue();
            pages.picture("repair-edit");
            pages.field("Delete the original").click();
            pages.press("Send");

            pages.seeText("Sent to billing.");
            assertOnlyBillingGot("right");
            pages.see(By.linkText("View message")).click();
            pages.seeText("Details");
        }
    }
}
