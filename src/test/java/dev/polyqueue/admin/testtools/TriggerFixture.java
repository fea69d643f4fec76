package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.values;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;

/** An account whose queues can trigger an endpoint. JSON is written with single quotes. */
abstract class TriggerFixture {

    static final Answer SUCCESS = Answer.ok("null");
    static final Answer FAILURE = Answer.error("TypeError", "amount is undefined");
    static final String FAILURE_REASON = "TypeError: amount is undefined";

    final FunctionEndpoint endpoint = new FunctionEndpoint();
    final FunctionEndpoint declaredEndpoint = FunctionEndpoint.notStarted();

    private final CreatedAccount account = CreatedAccount.with("""
            sqs:
              queues:
                - {name: orders, VisibilityTimeout: 3600, deadLetterQueue: {name: dead, maxReceiveCount: 3}}
                - {name: quick, VisibilityTimeout: 5, deadLetterQueue: {name: dead, maxReceiveCount: 3}}
                - {name: declared, VisibilityTimeout: 3600, deadLetterQueue: {name: dead, maxReceiveCount: 3}}
                - {name: dead}
                - name: orders.fifo
                  FifoQueue: true
                  ContentBasedDeduplication: true
                  deadLetterQueue: {name: dead.fifo, maxReceiveCount: 2}
                - {name: dead.fifo, FifoQueue: true}
            mns: {queues: [{name: mails}]}
            lambda: {functions: [{name: billing, endpoint: '%s', triggers: [{queue: declared}]}]}
            """.formatted(declaredEndpoint.url()));

    final TestAccount tools = account.tools;

    @AfterEach
    void deleteAccount() {
        Reply deleted = tools.request("DELETE", "accounts/" + tools.number, "");
        endpoint.close();
        declaredEndpoint.close();
        account.close();
        assertThat(deleted.status()).as("%s", deleted).isEqualTo(204);
    }

    String url(String queue) {
        return account.url(queue);
    }

    String send(String queue, String body) {
        return tools.sqs
                .sendMessage(send -> send.queueUrl(url(queue))
                        .messageBody(body)
                        .messageGroupId(queue.endsWith(".fifo") ? "group" : null))
                .messageId();
    }

    Reply post(String path, String json) {
        return begin(path, json).join();
    }

    CompletableFuture<Reply> begin(String path, String json) {
        return tools.begin("POST", path, json.replace('\'', '"'));
    }

    /** Posts a request that must succeed. */
    Reply must(String path, String json) {
        Reply reply = post(path, json);
        assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
        return reply;
    }

    /** Attaches {@link #endpoint}, and returns the trigger's ID. */
    String attach(String queue, String... members) {
        return must("queues/" + queue + "/triggers", request(members)).at("/id").stringValue();
    }

    String request(String... members) {
        return "{'endpoint':'" + endpoint.url() + "'" + (members.length == 0 ? "" : ",") + String.join(",", members)
                + "}";
    }

    void detach(String id) {
        assertThat(tools.request("DELETE", "triggers/" + id, "").status()).isEqualTo(204);
    }

    /** Waits for the events of a query, and returns a field of each. */
    List<String> awaitEvents(String query, String field) {
        return values(tools.get("events?wait=60s&" + query), field);
    }

    /** A field of each event that a query selects now. */
    List<String> events(String query, String field) {
        return values(tools.get("events?" + query), field);
    }

    /** Makes the invocations of an endpoint wait for the answer that the test gives. */
    static CompletableFuture<Answer> hold(FunctionEndpoint held) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        held.handling(invocation -> answer.get());
        return answer;
    }
}
