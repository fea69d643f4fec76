package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The console's requests for the topics of SNS, checked with the SDK. */
class SnsTopicsIT {

    private final Sns sns = Sns.newAccount();
    private final ConsoleClient client = new ConsoleClient(sns.server);
    private final String topic = sns.topic();

    @AutoClose
    private final Receiver receiver = new Receiver();

    @Test
    void aSubscriptionSaysWhyItDidNotGetAMessage() {
        String queue = sns.queue();
        String filtered = sns.subscribe(topic, "sqs", queue, Map.of("FilterPolicy", "{\"color\":[\"red\"]}"));
        String missing = sns.subscribe(topic, "sqs", queue + "-missing", Map.of());
        String pending = sns.subscribe(topic, "email", "someone@example.com", Map.of());

        String messageId = sns.publish(topic, "Hello");

        assertThat(latestEvent(filtered).at("/messageId").stringValue()).isEqualTo(messageId);
        assertThat(latestEvent(filtered).has("body"))
                .as("twenty large bodies could exhaust the heap")
                .isFalse();
        assertThat(latestEvent(filtered).at("/reason").stringValue()).contains("filter policy");
        assertThat(latestEvent(missing).at("/reason").stringValue()).contains("does not exist");
        assertThat(latestEvent(pending).at("/reason").stringValue()).contains("pending");
    }

    @Test
    void aFunctionSubscriptionHasANoteUntilTheFunctionHasAnEndpoint() {
        assertThat(send("POST", "/subscriptions", "{\"function\": \"bill\"}").statusCode())
                .isEqualTo(204);
        assertThat(json("").at("/subscriptions/0/note").stringValue()).contains("The function bill has no endpoint");

        sns.server
                .bean(FunctionService.class)
                .createFunction(
                        new FunctionKey(sns.account, Sns.REGION, "bill"),
                        new FunctionDefinition("http://localhost:1", null, null, false));

        assertThat(json("").at("/subscriptions/0").hasNonNull("note")).isFalse();
    }

    @Test
    void aSubscriptionIsAddedChangedAndRemoved() {
        String queue = sns.queue();
        String body = "{\"queue\": \"%s\", \"RawMessageDelivery\": true}".formatted(Sns.nameOf(queue));
        assertThat(send("POST", "/subscriptions", body).statusCode()).isEqualTo(204);
        assertThat(send("POST", "/subscriptions", body).body()).contains("has a subscription with this endpoint");
        sns.publish(topic, "Hello");
        assertThat(sns.bodies(queue)).containsExactly("Hello");

        String name = json("").at("/subscriptions/0/name").stringValue();
        String path = "/subscriptions/" + name;
        assertThat(send("PATCH", path, "{\"FilterPolicy\": {\"color\": \"red\"}}")
                        .body())
                .contains("must be an object or an array");
        assertThat(send("PATCH", path, "{\"Status\": \"PENDING\"}").statusCode())
                .isEqualTo(400);
        sns.sqs.createQueue(request -> request.queueName("dead"));
        send("PATCH", path, "{\"FilterPolicy\": {\"color\": [\"red\"]}, \"deadLetterQueue\": \"dead\"}");
        assertThat(sns.client
                        .getSubscriptionAttributes(get -> get.subscriptionArn(topic + ":" + name))
                        .attributes())
                .containsEntry("FilterPolicy", "{\"color\":[\"red\"]}")
                .hasEntrySatisfying(
                        "RedrivePolicy", policy -> assertThat(policy).contains(sns.account + ":dead"));

        send("DELETE", path, "");
        assertThat(sns.attributes(topic)).containsEntry("SubscriptionsConfirmed", "0");
    }

    @Test
    void aPendingSubscriptionShowsNoSecretAndCanBeConfirmed() {
        String endpoint = receiver.url().replace("//", "//user:hunter2@") + "/hunter2?token=hunter2";
        String subscription = sns.subscribe(topic, "http", endpoint, Map.of());

        assertThat(send("GET", "", "").body())
                .contains(receiver.url() + "/****")
                .doesNotContain("hunter2", "Token");
        assertThat(client.sendJson("GET", "/_polyqueue/diagram?account=" + sns.account, "")
                        .body())
                .contains(receiver.url() + "/****")
                .doesNotContain("hunter2");

        send("POST", "/subscriptions/" + Sns.nameOf(subscription) + "/confirmation", "");
        assertThat(sns.attributes(topic)).containsEntry("SubscriptionsConfirmed", "1");

        // every viewer has seen its ID
        assertThat(client.sendJson("GET", "/?Action=Unsubscribe&SubscriptionArn=" + subscription, "")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void onlyTheConsoleHidesAnEndpointWhereNobodyLogsIn() {
        String first = receiver.url() + "/first?token=1";
        String second = receiver.url() + "/second";
        String subscription = sns.subscribe(topic, "http", first, Map.of());
        sns.subscribe(topic, "http", second, Map.of());
        sns.subscribe(topic, "email", "someone@example.com", Map.of());
        sns.publish(topic, "Hello");

        assertThat(json("").at("/subscriptions").findValuesAsString("endpoint"))
                .containsExactly(receiver.url() + "/****", receiver.url() + "/****", "someone@example.com");
        assertThat(send("GET", "/subscriptions/" + Sns.nameOf(subscription) + "/events", "")
                        .body())
                .contains(first)
                .doesNotContain(second);
    }

    @Test
    void theDeadLetterQueueIsInTheAccountThatOwnsTheSubscription() {
        Sns other = Sns.newAccount();
        String subscription = other.subscribe(topic, "sqs", other.queue(), Map.of());
        other.sqs.createQueue(request -> request.queueName("dead"));

        send("PATCH", "/subscriptions/" + Sns.nameOf(subscription), "{\"deadLetterQueue\": \"dead\"}");

        assertThat(other.client
                        .getSubscriptionAttributes(get -> get.subscriptionArn(subscription))
                        .attributes()
                        .get("RedrivePolicy"))
                .contains(other.account + ":dead");
    }

    @Test
    void aDeadLetterQueueMustExistAndIsReportedOnceItIsGone() {
        String dead = sns.queue();
        String body = "{\"queue\": \"" + Sns.nameOf(sns.queue()) + "\", \"deadLetterQueue\": \"%s\"}";

        assertThat(send("POST", "/subscriptions", body.formatted("typo")).body())
                .contains("typo does not exist");
        assertThat(json("").at("/subscriptions")).isEmpty();

        send("POST", "/subscriptions", body.formatted(Sns.nameOf(dead)));
        String path = "/subscriptions/" + json("").at("/subscriptions/0/name").stringValue();
        assertThat(send("PATCH", path, "{\"deadLetterQueue\": \"typo\"}").body())
                .contains("typo does not exist");
        assertThat(json("").at("/subscriptions/0/deadLetterQueue/exists").booleanValue())
                .isTrue();

        sns.deleteQueue(dead);
        assertThat(json("").at("/subscriptions/0/deadLetterQueue/exists").booleanValue())
                .isFalse();
        assertThat(send("PATCH", path, "{\"deadLetterQueue\": null}").statusCode())
                .isEqualTo(204);
    }

    @Test
    void aRedrivePolicyWithAnUnknownMemberIsRefused() {
        String queue = sns.queue();
        String policy = Sns.queueRedrivePolicy(queue + "-dead");
        String subscription = sns.subscribe(topic, "sqs", queue, Sns.redrivingTo(queue + "-dead", false));
        String path = "/subscriptions/" + Sns.nameOf(subscription);

        for (HttpResponse<String> refused : List.of(
                send("POST", "/subscriptions", "{\"queue\": \"other\", \"RedrivePolicy\": " + policy + "}"),
                send("PATCH", path, "{\"RedrivePolicy\": " + policy + "}"))) {
            assertThat(refused.statusCode()).isEqualTo(400);
            assertThat(refused.body()).contains("Attribute maxReceiveCount is unknown");
        }
    }

    @Test
    void aDeletionsPreviewCountsWhatIsNotDeliveredYet() {
        receiver.answering(post -> post.header("x-amz-sns-message-type").equals("Notification") ? 500 : 204);
        String served = Sns.nameOf(sns.subscribe(topic, "sqs", sns.queue(), Map.of()));
        String failing = Sns.nameOf(sns.subscribe(topic, "http", receiver.url(), Map.of()));
        client.sendJson("POST", "/_polyqueue/clock/freeze?account=" + sns.account, "{}");
        send("POST", "/subscriptions/" + failing + "/confirmation", "");
        sns.publish(topic, "first");
        sns.publish(topic, "second");

        await().untilAsserted(() -> {
            assertThat(warningsBeforeDeleting("&subscription=" + served)).isEmpty();
            assertThat(warningsBeforeDeleting("&subscription=" + failing))
                    .containsExactly("This also deletes 2 messages that it has not received yet.");
            assertThat(warningsBeforeDeleting(""))
                    .containsExactly("It also deletes 2 messages that have not been delivered yet.");
        });
        assertThat(json("").get("subscriptions")).hasSize(2);
    }

    private List<String> warningsBeforeDeleting(String parameters) {
        String path = "/_polyqueue/topics/%s/previews/deletion?account=%s%s"
                .formatted(Sns.nameOf(topic), sns.account, parameters);
        return JsonMapper.shared()
                .readTree(client.sendJson("POST", path, "").body())
                .required("warnings")
                .findValuesAsString("text");
    }

    private JsonNode latestEvent(String subscription) {
        JsonNode events =
                json("/subscriptions/" + Sns.nameOf(subscription) + "/events").get("events");
        return events.path(events.size() - 1);
    }

    private JsonNode json(String path) {
        return JsonMapper.shared().readTree(send("GET", path, "").body());
    }

    private HttpResponse<String> send(String method, String path, String body) {
        return client.sendJson(
                method,
                "/_polyqueue/topics/%s%s?account=%s&region=%s"
                        .formatted(Sns.nameOf(topic), path, sns.account, Sns.REGION),
                body);
    }
}
