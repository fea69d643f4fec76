package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The metrics of invocations and of event source mappings. The exclusive server has a series for every function. */
@UsesExclusiveServer
class FunctionMetricsIT {

    private static final String ACCOUNT = "500000000050";
    private static final String INVOCATIONS = "polyqueue_function_invocations_seconds_count";
    private static final String MESSAGES = "polyqueue_mapping_messages_total";

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final Requests requests = new Requests(server.url());
    private final Sns aws = Sns.on(server, ACCOUNT);

    @Test
    void invocationsFromQueuesAndTopicsAreCountedByOutcomeAndMessagesByEvent() {
        try (FunctionEndpoint endpoint = FunctionEndpoint.notStarted()) {
            endpoint.handling(invocation -> switch (invocation.bodies().get(0)) {
                case "error" -> Answer.error("Error", "failed");
                case "partial" -> Answer.batchItemFailures(invocation.messageIds());
                case "unknown" -> Answer.of(404, "");
                default -> Answer.ok("null");
            });
            requests.declare(ACCOUNT, """
                    sqs: {queues: [{name: orders, region: %2$s, VisibilityTimeout: 3600}]}
                    lambda:
                      functions:
                        - name: measured
                          region: %2$s
                          endpoint: %1$s
                          triggers:
                            - queue: orders
                              BatchSize: 1
                              FunctionResponseTypes: [ReportBatchItemFailures]
                              FilterCriteria: {Filters: [{Pattern: {body: [fine, error, partial]}}]}
                    sns: {topics: [{name: news, region: %2$s, subscriptions: [{function: measured}]}]}
                    """.formatted(endpoint.url(), Sns.REGION));
            for (String body : List.of("fine", "error", "partial", "spam")) {
                aws.sqs.sendMessage(
                        request -> request.queueUrl(aws.url("orders")).messageBody(body));
            }
            await().until(() -> sum(Scrape.of(server.url()), INVOCATIONS, "outcome=\"not_reached\"") > 0);
            endpoint.start();
            aws.publish("arn:aws:sns:%s:%s:news".formatted(Sns.REGION, ACCOUNT), "unknown");

            await().untilAsserted(() -> {
                Scrape scrape = Scrape.of(server.url());
                assertThat(sum(scrape, INVOCATIONS, "outcome=\"success\"")).isEqualTo(2);
                assertThat(sum(scrape, INVOCATIONS, "outcome=\"function_error\""))
                        .isEqualTo(1);
                assertThat(sum(scrape, INVOCATIONS, "outcome=\"unknown_function\""))
                        .isPositive();
                assertThat(sum(scrape, MESSAGES, "event=\"invoked\"")).isEqualTo(3);
                assertThat(sum(scrape, MESSAGES, "event=\"failed\"")).isEqualTo(2);
                assertThat(sum(scrape, MESSAGES, "event=\"filtered\"")).isEqualTo(1);
                assertThat(sum(scrape, MESSAGES, "queue=\"orders\"")).isEqualTo(6);
            });
        } finally {
            requests.deleteAccount(ACCOUNT);
        }
    }

    private static double sum(Scrape scrape, String name, String label) {
        return scrape.sum(name, "account=\"" + ACCOUNT + "\"", "function=\"measured\"", label);
    }
}
