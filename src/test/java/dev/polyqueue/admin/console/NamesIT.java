package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console's API takes the names that the screens show. */
class NamesIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @BeforeEach
    void declare() {
        client.declare("""
                oci:
                  queues:
                    - displayName: orders
                      compartmentId: shop
                      capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: false}]
                      consumerGroups: [{displayName: review, deadLetterQueueDeliveryCount: 3}]
                """);
        client.post("/orders/messages", "{\"body\":\"hello\"}");
    }

    private String answer(String path) {
        return client.change("GET", path, "").body();
    }

    @Test
    void aGroupIsFoundByItsDisplayNameAndItsOcid() {
        String ocid = client.get("/orders").at("/groups/2/id").stringValue();

        assertThat(client.listed("body", "/orders/messages?group=review")).containsExactly("hello");
        assertThat(client.listed("body", "/orders/messages?group=" + ocid)).containsExactly("hello");
        assertThat(client.listed("body", "/orders/messages?group=review-dlq")).isEmpty();
        assertThat(client.status("DELETE", "/orders/groups/review-dlq")).isEqualTo(400);
        assertThat(client.status("POST", "/orders/purge?group=review")).isEqualTo(204);
        assertThat(answer("/orders/export?group=review")).isEmpty();
        assertThat(answer("/orders/messages?group=reviw")).contains("primary, primary-dlq, review, review-dlq");
        assertThat(answer("/review-dlq/messages")).contains("use the queue orders with group=review-dlq");
    }

    @Test
    void noTwoGroupsAreShownUnderOneName() {
        client.change("POST", "/orders/groups", "{'displayName':'review-dlq'}");
        client.change("POST", "/orders/groups", "{'displayName':'primary'}");

        assertThat(client.get("/orders").at("/groups").findValuesAsString("displayName"))
                .doesNotHaveDuplicates()
                .contains("review-dlq", "review (dead letters)", "review-dlq-dlq");
        assertThat(client.listed("body", "/orders/messages?group=" + ConsoleClient.encode("review (dead letters)")))
                .isEmpty();
    }

    @Test
    void theTailKnowsAGroupByItsKey() {
        client.change("POST", "/orders/groups", "{'displayName':'large','filter':':amount >= 1000'}");
        client.post("/orders/messages", "{\"body\":\"small\"}");
        client.status("POST", "/orders/purge?group=review");
        client.change("PATCH", "/orders/groups/review", "{'displayName':'auditing'}");
        client.change("POST", "/orders/groups", "{'displayName':'review','filter':':amount >= 1000'}");

        assertThat(tail("type=purged&group=" + keyOf("auditing"), "type")).containsExactly("purged");
        assertThat(tail("group=" + keyOf("review"), "type")).isEmpty();
        assertThat(tail("skippedBy=" + keyOf("auditing"), "reason")).isEmpty();
        assertThat(tail("skippedBy=" + keyOf("review"), "reason")).isEmpty();
        assertThat(tail("skippedBy=" + keyOf("large"), "reason"))
                .singleElement()
                .asString()
                .contains(":amount >= 1000");
        assertThat(tail("skippedBy=primary", "reason")).containsExactly("it is disabled");
    }

    private List<String> tail(String query, String field) {
        return client.read("/tail?search=small&" + query).at("/entries").findValuesAsString(field);
    }

    private String keyOf(String displayName) {
        return client.get("/orders")
                .at("/groups")
                .valueStream()
                .filter(group -> group.at("/displayName").stringValue().equals(displayName))
                .findFirst()
                .orElseThrow()
                .at("/name")
                .stringValue();
    }

    @Test
    void anAmbiguousNameIsRefusedWithItsCandidates() {
        client.change("POST", "/orders/groups", "{'displayName':'review-dlq'}");
        assertThat(answer("/orders/messages?group=review-dlq"))
                .contains("(the dead letters of review)", "(the consumer group review-dlq)");

        String first = client.get("/orders").at("/key").stringValue();
        String second = client.post("?api=OCI", "{\"displayName\":\"orders\",\"compartmentId\":\"shop\"}")
                .at("/key")
                .stringValue();
        assertThat(answer("/orders")).contains(first + "?api=OCI", second + "?api=OCI");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/export", "/messages", "/dead-letters"})
    void aDisabledPrimaryGroupMustBeNamed(String route) {
        assertThat(answer("/orders" + route)).contains("is disabled", "review");
        assertThat(client.status("GET", "/orders" + route + "?group=primary")).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"SQS,SNS", "MNS,MNS"})
    void theDefaultAccountIsCalledDefaultOnEveryRoute(String queueApi, String topicApi) {
        String name = Mns.newName();
        String body = "{\"name\":\"" + name + "\"}";
        String topic = "/_polyqueue/topics%s?account=default&api=" + topicApi;

        assertThat(client.change("POST", "?account=default&api=" + queueApi, body)
                        .statusCode())
                .isEqualTo(201);
        String id = client.post("/" + name + "/messages?account=default", "{\"body\":\"hi\"}")
                .at("/id")
                .stringValue();
        assertThat(client.request("GET", "/_polyqueue/tail/message?account=default&id=" + id, Map.of())
                        .body())
                .contains("\"hi\"");
        assertThat(client.status("GET", "/orders?account=default&region=nowhere"))
                .isEqualTo(404);
        assertThat(client.status("DELETE", "/" + name + "?account=default")).isEqualTo(204);
        assertThat(client.sendJson("POST", topic.formatted(""), body).statusCode())
                .isEqualTo(201);
        assertThat(client.sendJson("DELETE", topic.formatted("/" + name), "").statusCode())
                .isEqualTo(204);
    }

    private String topics(String method, String path, String body) {
        String account = (path.contains("?") ? "&" : "?") + "account=" + client.account;
        return client.sendJson(method, "/_polyqueue/topics" + path + account, body)
                .body();
    }

    @Test
    void aTopicIsFoundByItsNameInAnyApiAndRegion() {
        topics("POST", "?api=MNS", "{\"name\":\"news\"}");
        assertThat(client.read("/topics/news").at("/api").asString()).isEqualTo("MNS");
        assertThat(topics("GET", "/news?api=SNS", "")).contains("There is no topic named news");
        assertThat(topics("GET", "/new", "")).contains("There is no topic named new");

        topics("POST", "?api=SNS&region=eu-west-1", "{\"name\":\"news\"}");
        assertThat(topics("DELETE", "/news", "")).contains("news?api=MNS", "news?api=SNS", "region=eu-west-1");
    }

    @Test
    void aSubscriptionIsFoundByTheNameOfItsQueue() {
        client.createQueue("web");
        topics("POST", "?api=SNS", "{\"name\":\"news\"}");
        topics("POST", "/news/subscriptions", "{\"queue\":\"web\"}");
        assertThat(topics("DELETE", "/news/subscriptions/shop", "")).contains("no subscription named shop");
        assertThat(client.read("/topics/news").at("/subscriptions")).hasSize(1);

        topics("DELETE", "/news/subscriptions/web", "");

        assertThat(client.read("/topics/news").at("/subscriptions")).isEmpty();
    }

    @Test
    void aFilterIsTriedOnTheMessagesOfEveryGroup() {
        assertThat(client.get("/orders/filter?filter=" + ConsoleClient.encode(":a = 1"))
                        .at("/tried")
                        .intValue())
                .isEqualTo(1);
    }

    @Test
    void aGroupsMaximumReceivesCanBeCleared() {
        assertThat(client.change("PATCH", "/orders/groups/review", "{'deadLetterQueueDeliveryCount':null}")
                        .statusCode())
                .isEqualTo(204);
        assertThat(client.get("/orders").at("/groups").findValues("maxReceiveCount"))
                .isEmpty();
    }
}
