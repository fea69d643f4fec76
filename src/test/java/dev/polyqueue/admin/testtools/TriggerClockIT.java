package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.task.TaskRunner;
import dev.polyqueue.engine.testtools.AccountClockService;
import dev.polyqueue.engine.testtools.AccountService;
import dev.polyqueue.engine.testtools.AccountTime;
import dev.polyqueue.engine.testtools.ServerConsumers;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Dispatcher;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock of an account whose queues trigger functions (Lambda contract section 7). */
class TriggerClockIT extends TriggerFixture {

    private static final Duration A_MOMENT = Duration.ofMillis(300);

    @Test
    void anAdvanceWaitsForTheRunningInvocationAndForTheOneThatItCauses() {
        must("clock/freeze", "");
        Instant start = now();
        CompletableFuture<Answer> first = hold(endpoint);
        attach("orders");
        send("orders", "a");
        endpoint.awaitInvocations(1);

        CompletableFuture<Reply> advance = begin("clock/advance", "{'by':'1h'}");

        await().during(A_MOMENT).until(() -> now().equals(start));
        CompletableFuture<Answer> second = hold(endpoint);
        first.complete(FAILURE);
        endpoint.awaitInvocations(2);
        await().during(A_MOMENT).until(() -> !advance.isDone());
        second.complete(SUCCESS);
        assertThat(advance.join().at("/visible").asInt(0)).isOne();
        assertThat(events("queue=orders", "type"))
                .containsExactly("sent", "received", "invokeFailed", "received", "deleted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    @Slow
    void anInvocationThatOutlastsTheWaitIsNotRepeated(String queue) {
        CompletableFuture<Answer> answer = hold(endpoint);
        attach(queue);
        send(queue, "a");
        endpoint.awaitInvocations(1);

        impatientClock().advance(tools.number, Duration.ofDays(2));

        assertThat(tools.receive(url(queue))).isEmpty();
        answer.complete(SUCCESS);
        awaitEvents("type=deleted", "type");
        assertThat(events("queue=" + queue, "type")).containsExactly("sent", "received", "extended", "deleted");
    }

    private static AccountTime impatientClock() {
        TestServer server = TestServer.shared();
        return new AccountTime(
                server.bean(ClockRegistry.class),
                server.bean(AccountService.class),
                server.bean(AccountClockService.class),
                server.bean(QueueService.class),
                server.bean(MessageService.class),
                server.bean(Dispatcher.class),
                server.bean(ReceiverRegistry.class),
                server.bean(ServerConsumers.class),
                server.bean(TaskRunner.class),
                Duration.ofMillis(500),
                ForkJoinPool.commonPool());
    }

    @Test
    void anAdvanceEndsAWindowWithoutASecondReceive() {
        must("clock/freeze", "");
        attach("quick", "'MaximumBatchingWindowInSeconds':60");
        Stream.of("a", "b", "c").forEach(body -> send("quick", body));

        must("clock/advance", "{'by':'59s'}");
        assertThat(endpoint.invocations()).isEmpty();
        must("clock/advance", "{'by':'1s'}");

        assertThat(endpoint.invocations()).hasSize(1);
        assertThat(events("type=deleted", "receiveCount")).containsExactly("1", "1", "1");
    }

    @Test
    void anAdvanceCausesNoDeadLettersWhileTheFunctionIsUnreachable() {
        send("declared", "a");

        for (int i = 0; i < 4; i++) {
            must("clock/advance", "{'by':'2h'}");
        }
        declaredEndpoint.start();

        assertThat(awaitEvents("type=deleted", "receiveCount")).containsExactly("1");
    }

    @Test
    void aWindowStartsAgainWhenTheClockReturnsToRealTime() {
        must("clock/advance", "{'by':'1d'}");
        attach("orders", "'MaximumBatchingWindowInSeconds':300");
        send("orders", "a");
        awaitEvents("type=received", "type");

        assertThat(tools.request("DELETE", "clock", "").status()).isEqualTo(200);
        must("clock/advance", "{'by':'300s'}");

        assertThat(endpoint.bodies()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "quick"})
    void ofFiveMessagesOnlyTheReportedOneReturnsAndIsDeadLettered(String queue) {
        must("clock/freeze", "");
        Instant start = now();
        List<String> ids = Stream.of("a", "b", "bad", "c", "d")
                .map(body -> send(queue, body))
                .toList();
        endpoint.answering(Answer.batchItemFailures(List.of(ids.get(2))));
        attach(queue, "'FunctionResponseTypes':['ReportBatchItemFailures']");

        Reply dead = untilDeadLettered(queue, "'wait':'60s','processingTime':'10m'");

        assertThat(dead.at("/deliveries").asInt(0)).as("%s", dead).isEqualTo(3);
        assertThat(endpoint.invocations())
                .extracting(each -> each.bodies().size())
                .containsExactly(5, 1, 1);
        assertThat(endpoint.invocations()
                        .get(1)
                        .records()
                        .get(0)
                        .at("/attributes/ApproximateReceiveCount")
                        .stringValue())
                .isEqualTo("2");
        assertThat(events("queue=dead", "body")).containsExactly("bad");
        assertThat(events("type=deleted", "body")).containsExactlyInAnyOrder("a", "b", "c", "d");
        assertThat(Duration.between(start, now())).hasSeconds(3 * (queue.equals("quick") ? 5 : 3600));
    }

    @ParameterizedTest
    @CsvSource({"orders.fifo,0,2", "quick,300,3"})
    @Slow
    void fifoQueuesAndWindowsLeadToADeadLetterToo(String queue, int window, int deliveries) {
        endpoint.answering(FAILURE);
        attach(queue, "'MaximumBatchingWindowInSeconds':" + window);
        send(queue, "bad");

        Reply dead = untilDeadLettered(queue, "'wait':'60s'");

        assertThat(dead.at("/deliveries").asInt(0)).as("%s", dead).isEqualTo(deliveries);
        assertThat(events("type=invokeFailed", "body")).hasSize(deliveries).containsOnly("bad");
    }

    @Test
    void aSlowHandlerIsNotMistakenForOneThatHasFailed() {
        CompletableFuture<Answer> answer = hold(endpoint);
        attach("orders");
        send("orders", "a");

        CompletableFuture<Reply> advance =
                begin("clock/advance-until-dead-lettered", "{'queue':'orders','wait':'60s','processingTime':'1ms'}");
        endpoint.awaitInvocations(1);
        await().during(A_MOMENT).until(() -> !advance.isDone());
        answer.complete(SUCCESS);

        assertThat(failure(advance.join(), 409, "MessageGone")).contains("deleted it");
        assertThat(tools.get("clock").at("/offset").stringValue()).isEqualTo("PT0S");
    }

    @Test
    void aFunctionWithoutAnOutcomeFailsTheCallAndTheClockDoesNotMove() {
        String quickly = "'wait':'200ms','processingTime':'1ms'";
        send("declared", "a");
        awaitEvents("type=received", "type");
        must("clock/advance", "{'by':'0s'}"); // awaits the first attempt
        assertThat(failure(untilDeadLettered("declared", quickly), 408, "Timeout"))
                .contains("a function did not respond within 200 ms", "cannot reach " + declaredEndpoint.url());

        endpoint.answering(Answer.silent());
        attach("orders");
        send("orders", "b");
        endpoint.awaitInvocations(1);
        assertThat(failure(untilDeadLettered("orders", quickly), 408, "Timeout"))
                .contains("a function did not respond");
        assertThat(tools.get("clock").at("/offset").stringValue()).isEqualTo("PT0S");
    }

    @Test
    @Slow
    void advancingUntilADeadLetterDoesNotWaitForABackoff() {
        must("clock/freeze", "");
        IntStream.range(0, 20).forEach(i -> send("quick", "m" + i));
        endpoint.answering(Answer.of(502, ""));
        attach("quick");
        endpoint.awaitInvocations(1);
        IntStream.range(0, 6).forEach(i -> must("clock/advance", "{'by':'5s'}")); // until the pause is 30 s
        tools.sqs.purgeQueue(purge -> purge.queueUrl(url("quick")));
        send("quick", "sent during the pause");

        Reply dead = untilDeadLettered("quick", "'wait':'20s'");

        assertThat(dead.at("/deliveries").asInt(0)).as("%s", dead).isEqualTo(3);
    }

    private Reply untilDeadLettered(String queue, String members) {
        return post("clock/advance-until-dead-lettered", "{'queue':'" + queue + "'," + members + "}");
    }

    private Instant now() {
        return Instant.parse(tools.get("clock").at("/now").stringValue());
    }
}
