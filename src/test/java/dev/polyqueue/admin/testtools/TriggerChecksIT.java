package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events, checks and faults of a queue that triggers a function (Lambda contract section 7). */
@Slow
class TriggerChecksIT extends TriggerFixture {

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void aFailedCheckQuotesTheFailureOfEachMessage(String queue) {
        must("clock/freeze", "");
        endpoint.answering(FAILURE);
        List<String> ids = List.of(send(queue, "a"), send(queue, "b"));

        attach(queue);

        assertThat(awaitEvents("type=invokeFailed&atLeast=2", "messageId")).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(events("type=invokeFailed", "reason")).containsOnly(FAILURE_REASON);
        assertThat(events("type=received", "client")).allMatch(client -> client.startsWith("function "));
        for (String check : List.of("events?queue=dead&type=sent&atLeast=1", "queues/" + queue + "/idle")) {
            assertThat(failure(tools.get(check), 408, "Timeout"))
                    .contains(
                            "was received 1 time and never deleted; it is in flight",
                            "and 1 other like it",
                            FAILURE_REASON);
        }
        assertThat(failure(tools.get("events?queue=dead&exactly=0&settle=10ms"), 409, "UnfinishedWork"))
                .contains(FAILURE_REASON);
    }

    @Test
    void aFunctionsErrorIsTheCauseOfItsDeadLetter() {
        endpoint.answering(FAILURE);
        attach("orders");
        send("orders", "a");

        must("clock/advance-until-dead-lettered", "{'queue':'orders'}");

        assertThat(tools.get("queues/dead/dead-letters").at("/kinds/0/cause").toString())
                .contains("functionFailed")
                .containsIgnoringCase(FAILURE_REASON);
        assertThat(events("type=lateDelete,lateExtension", "type")).isEmpty();
        String key = tools.get("queues/dead/messages").at("/messages/0/key").stringValue();
        assertThat(tools.get("queues/dead/messages/" + key).at("/attempts"))
                .isNotEmpty()
                .allSatisfy(attempt -> {
                    assertThat(attempt.path("consumer").stringValue()).startsWith("function ");
                    assertThat(attempt.path("error").stringValue()).containsIgnoringCase(FAILURE_REASON);
                    assertThat(attempt.has("end"))
                            .as("a lease is no consumer's change")
                            .isFalse();
                });
    }

    @Test
    void aFailedCheckNamesTheBatchingWindowUnlessTheFunctionHasFailed() {
        String check = "events?queue=orders&type=deleted&atLeast=1";
        must("clock/freeze", "");
        endpoint.answering(FAILURE);
        attach("orders", "'MaximumBatchingWindowInSeconds':20");
        send("orders", "a");
        awaitEvents("type=received&atLeast=1", "type");

        assertThat(failure(tools.get(check), 408, "Timeout"))
                .contains("trigger holds messages for a batching window of 20 s; advance the clock to end it")
                .doesNotContain("never deleted");

        must("clock/advance", "{'by':'20s'}");
        awaitEvents("type=invokeFailed&atLeast=1", "type");
        assertThat(failure(tools.get(check), 408, "Timeout"))
                .contains("never deleted", FAILURE_REASON)
                .doesNotContain("batching window");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void aReceiveThatWasUndoneDoesNotCount(String queue) {
        endpoint.answering(Answer.of(429, ""));
        String trigger = attach(queue);
        send(queue, "a");
        endpoint.awaitInvocations(1);

        detach(trigger);
        assertThat(awaitEvents("type=released&atLeast=1", "reason"))
                .singleElement()
                .asString()
                .contains("does not count");
        endpoint.answering(SUCCESS);
        attach(queue);
        awaitEvents("type=deleted&atLeast=1", "type");

        assertThat(events("type=received&exactly=1", "type")).hasSize(1);
    }

    @Test
    void anUnexpectedDeadLetterIsExplainedByTheFailure() {
        endpoint.answering(FAILURE);
        attach("quick");
        send("quick", "a");
        must("clock/advance-until-dead-lettered", "{'queue':'quick','wait':'60s'}");

        assertThat(failure(tools.get("events?queue=dead&exactly=0"), 409, "UnexpectedEvent"))
                .contains("dead-lettered from quick. Its last failed invocation: " + FAILURE_REASON);
    }

    @Test
    void theWarningAboutUncheckedDeadLettersQuotesTheFailure() {
        endpoint.answering(FAILURE);
        attach("quick");
        send("quick", "a");

        await().until(() -> {
            must("clock/advance", "{'by':'5s'}");
            return tools.get("queues/quick/idle").status() == 200;
        });

        assertThat(tools.get("warnings").at("/warnings/0").stringValue())
                .contains("dead-lettered from quick", "Its last failed invocation: " + FAILURE_REASON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void aFilteredMessageIsDropped(String queue) {
        attach(queue, "'FilterCriteria':{'Filters':[{'Pattern':{'body':['a']}},{'Pattern':'{\\'body\\':[\\'b\\']}'}]}");

        Stream.of("a", "b", "other").forEach(body -> send(queue, body));

        awaitEvents("type=deleted,dropped&atLeast=3", "type");
        assertThat(events("type=deleted", "body")).containsExactlyInAnyOrder("a", "b");
        assertThat(endpoint.bodies()).containsExactlyInAnyOrder("a", "b");
        assertThat(events("type=dropped&body=other", "reason"))
                .singleElement()
                .asString()
                .startsWith("it matches none of the filters for the function")
                .endsWith("(`{\"body\":[\"a\"]}`, `{\"body\":[\"b\"]}`)");
        String dropped =
                "\"other\" was dropped from " + queue + " because it matches none of the filters for the function";
        assertThat(failure(tools.get("events?type=deleted&body=other&atLeast=1"), 408, "Timeout"))
                .containsOnlyOnce(dropped);
        assertThat(tools.get("warnings").at("/warnings/0").stringValue()).contains(dropped);

        awaitEvents("type=dropped&body=other", "type");
        assertThat(tools.get("warnings").at("/warnings")).isEmpty();
    }

    @Test
    void aCheckThatAFilteredMessageWasNotProcessedGetsNoWarning() {
        attach("orders", "'FilterCriteria':{'Filters':[{'Pattern':{'body':['a']}}]}");
        send("orders", "other");

        awaitEvents("type=deleted,dropped", "type");
        assertThat(events("queue=orders&type=sent&exactly=1", "body")).containsExactly("other");
        assertThat(events("queue=dead&type=deleted&exactly=0", "body")).isEmpty();
        assertThat(tools.get("warnings").at("/warnings")).hasSize(1);

        assertThat(events("queue=orders&type=deleted&exactly=0", "body")).isEmpty();
        assertThat(tools.get("warnings").at("/warnings")).isEmpty();
    }

    @Test
    void aFailedCheckNamesAFunctionThatIsNotReached() {
        send("declared", "a");

        await().untilAsserted(() -> assertThat(failure(tools.get("events?type=deleted&atLeast=1"), 408, "Timeout"))
                .contains("queue declared to function billing", "cannot reach " + declaredEndpoint.url()));

        declaredEndpoint.start();
        awaitEvents("type=deleted", "type");
        assertThat(failure(tools.get("events?type=expired&atLeast=1"), 408, "Timeout"))
                .doesNotContain("cannot reach");
    }

    @Test
    void aMappingCountsAsAConsumer() {
        assertThat(tools.get("queues/declared/idle").status())
                .as("without any request")
                .isEqualTo(200);

        send("orders", "nobody reads this");

        assertThat(tools.get("events?queue=dead&exactly=0").status()).isEqualTo(200);
    }

    @Test
    void aDelayedMessageIsUnfinishedInAQueueWithATrigger() {
        tools.sqs.sendMessage(
                send -> send.queueUrl(url("declared")).messageBody("a").delaySeconds(900));

        assertThat(failure(tools.get("events?queue=dead&exactly=0&settle=10ms"), 409, "UnfinishedWork"))
                .contains("is delayed in declared");
    }

    @Test
    void anEarlierTestsTriggerDoesNotMakeAMessageUnfinished() {
        attach("orders");
        send("orders", "a");
        awaitEvents("type=deleted", "type");
        must("reset", "");

        send("orders", "b");

        assertThat(awaitEvents("queue=orders&type=sent&exactly=1", "body")).containsExactly("b");
    }

    @Test
    void anAbsenceCheckWaitsForWhatARunningInvocationSends() {
        CompletableFuture<Answer> answer = hold(endpoint);
        attach("orders");
        send("orders", "a");
        endpoint.awaitInvocations(1);

        CompletableFuture<Reply> check = tools.begin("GET", "events?queue=dead&exactly=0&settle=60s", "");

        await().during(Duration.ofMillis(500)).until(() -> !check.isDone());
        send("dead", "from the handler");
        answer.complete(SUCCESS);
        assertThat(failure(check.join(), 409, "UnexpectedEvent")).contains("from the handler");
    }

    @Test
    void aDuplicateReachesTheFunction() {
        attach("orders");
        String fault = tools.inject("{'queue':'orders','duplicate':true}");

        String id = send("orders", "a");

        assertThat(tools.get("faults/" + fault + "?hits=1&wait=60s").status()).isEqualTo(200);
        assertThat(tools.get("queues/orders/idle?wait=60s").status()).isEqualTo(200);
        assertThat(endpoint.awaitInvocations(2))
                .flatExtracting(each -> each.messageIds())
                .containsExactly(id, id);
    }

    @Test
    void aReorderedMessageReachesTheFunctionAfterTheNext() {
        must("clock/freeze", "");
        send("orders", "first");
        must("clock/advance", "{'by':'1s'}");
        send("orders", "second");
        String fault = tools.inject("{'queue':'orders','reorder':true}");

        attach("orders", "'BatchSize':1", "'concurrency':1");

        assertThat(tools.get("faults/" + fault + "?hits=1&wait=60s").status()).isEqualTo(200);
        awaitEvents("type=deleted&atLeast=2", "type");
        assertThat(endpoint.bodies()).containsExactly("second", "first");
    }

    @Test
    void aRequestFaultExplainsThatTriggersMakeNoRequests() {
        attach("orders");
        String fault = tools.inject("{'queue':'orders','action':'DeleteMessage','error':true}");

        send("orders", "a");

        awaitEvents("type=deleted", "type");
        assertThat(failure(tools.get("faults/" + fault + "?hits=1"), 408, "Timeout"))
                .contains("A trigger makes no requests");
    }
}
