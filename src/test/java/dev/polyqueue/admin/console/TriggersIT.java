package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.TestServer;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Event source mappings and functions in the details of a queue, and in the diagram. */
class TriggersIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final FunctionEndpoint endpoint = new FunctionEndpoint();

    @AfterEach
    void close() {
        client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of());
        endpoint.close();
    }

    @Test
    void aQueueHasItsMappingsWithTheirLatestFailure() {
        client.declare("""
                sqs: {queues: [{name: orders}, {name: other}]}
                lambda:
                  functions:
                    - name: billing
                      endpoint: %s
                      triggers:
                        - {queue: orders, BatchSize: 5, FunctionResponseTypes: [ReportBatchItemFailures]}
                    - name: audit
                      endpoint: http://localhost:1
                      triggers:
                        - queue: orders
                          Enabled: false
                          MaximumBatchingWindowInSeconds: 30
                          ScalingConfig: {MaximumConcurrency: 3}
                          FilterCriteria: {Filters: [{Pattern: '{"body":["a"]}'}]}
                """.formatted(endpoint.url()));

        assertThat(client.get("/other").at("/mappings")).isEmpty();
        JsonNode audit = client.get("/orders").at("/mappings/0");
        assertThat(audit.at("/function").stringValue()).isEqualTo("audit");
        assertThat(audit.at("/enabled").booleanValue()).isFalse();
        assertThat(audit.at("/window").intValue()).isEqualTo(30);
        assertThat(audit.at("/maximumConcurrency").intValue()).isEqualTo(3);
        assertThat(audit.at("/filters/0").stringValue()).isEqualTo("{\"body\":[\"a\"]}");
        assertThat(billing().at("/endpoint").stringValue()).isEqualTo(endpoint.url());
        assertThat(billing().at("/batchSize").intValue()).isEqualTo(5);
        assertThat(billing().has("failure")).isFalse();

        endpoint.answering(Answer.error("TypeError", "no price"));
        client.send(client.urlOf("orders"), "bad");
        await().until(() -> billing().has("failure"));
        assertThat(billing().at("/failure/reason").stringValue()).isEqualTo("TypeError: no price");
        assertThat(billing().at("/failure/recovered").booleanValue()).isFalse();
        assertThat(client.read("/diagram").findValuesAsString("failure")).containsExactly("TypeError: no price");

        endpoint.answering(Answer.ok("null"));
        client.send(client.urlOf("orders"), "good");
        await().until(() -> billing().at("/failure/recovered").booleanValue());
        assertThat(billing().at("/failure/reason").stringValue()).isEqualTo("TypeError: no price");
        assertThat(client.read("/diagram").findValuesAsString("failure")).isEmpty();
    }

    private JsonNode billing() {
        return client.get("/orders").at("/mappings/1");
    }

    @Test
    void theSecretsOfAnEndpointAreNotShownEvenInItsFailures() {
        endpoint.answering(Answer.of(404, ""));
        client.declare("""
                sqs: {queues: [{name: orders}]}
                lambda: {functions: [{name: billing, endpoint: "%s", triggers: [{queue: orders}]}]}
                """.formatted(endpoint.baseUrl().replace("//", "//user:secret@") + "/secret/invocations"));
        client.send(client.urlOf("orders"), "Hello");

        await().until(() -> client.get("/orders").at("/mappings/0").has("failure"));

        String shown = endpoint.baseUrl().replace("//", "//****@") + "/****/invocations";
        assertThat(client.get("/orders").at("/mappings/0/failure/reason").stringValue())
                .contains(shown);
        assertThat(client.get("/orders").toString()).doesNotContain("secret");
        assertThat(client.read("/diagram").toString()).contains(shown).doesNotContain("secret");
    }

    @Test
    void theDiagramHasEachFunctionOnceWithItsQueuesAndTopics() {
        client.declare("""
                sqs: {queues: [{name: orders}, {name: refunds}]}
                lambda:
                  functions:
                    - {name: billing, endpoint: "%1$s", triggers: [{queue: orders}, {queue: refunds, Enabled: false}]}
                    - {name: mailer, endpoint: "%1$s"}
                sns: {topics: [{name: news, subscriptions: [{function: billing}, {function: mailer}]}]}
                """.formatted(endpoint.baseUrl()));

        JsonNode diagram = client.read("/diagram");

        assertThat(diagram.at("/nodes").valueStream())
                .filteredOn(node -> node.at("/kind").stringValue().equals("function"))
                .map(node -> node.at("/endpoint").stringValue())
                .containsExactly(endpoint.url("billing"), endpoint.url("mailer"));
        assertThat(diagram.at("/edges").valueStream())
                .map(edge -> String.join(
                        " ",
                        name(diagram, edge.at("/from")),
                        edge.at("/kind").stringValue(),
                        name(diagram, edge.at("/to")),
                        edge.at("/enabled").asString("-")))
                .containsExactlyInAnyOrder(
                        "orders mapping billing true",
                        "refunds mapping billing false",
                        "news subscription billing -",
                        "news subscription mailer -");
    }

    private static String name(JsonNode diagram, JsonNode id) {
        return diagram.at("/nodes")
                .valueStream()
                .filter(node -> node.at("/id").equals(id))
                .map(node -> node.at("/name").stringValue())
                .findFirst()
                .orElseThrow();
    }
}
