package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;

/** The route that attaches a handler to a queue, and when such a trigger ends. */
class TriggersIT extends TriggerFixture {

    private static final String WINDOW = "'MaximumBatchingWindowInSeconds':300";

    @Test
    void aTriggerInvokesItsHandlerWithTheGivenMembers() {
        Stream.of("a", "b", "c").forEach(body -> send("orders", body));

        Reply attached = post(
                "queues/orders/triggers",
                request("'BatchSize':2", "'concurrency':1", "'ScalingConfig':{'MaximumConcurrency':2}"));

        assertThat(attached.status()).isEqualTo(201);
        assertThat(attached.at("/functionArn").stringValue())
                .isEqualTo(
                        "arn:aws:lambda:us-east-1:%s:function:%s",
                        tools.number, attached.at("/functionName").stringValue());
        awaitEvents("type=deleted&atLeast=3", "type");
        assertThat(endpoint.invocations())
                .extracting(each -> each.bodies().size())
                .containsExactly(2, 1);
    }

    @Test
    void theRegionSelectsTheQueue() {
        tools.createQueueIn("eu-west-1", "orders");

        assertThat(failure(post("queues/orders/triggers", request()), 400, "InvalidRequest"))
                .contains("Choose one");
        assertThat(must("queues/orders/triggers?region=eu-west-1", request())
                        .at("/functionArn")
                        .stringValue())
                .contains(":eu-west-1:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            orders      | 'BatchSize':11                                  | Maximum batch window in seconds must be greater than 0
            orders.fifo | 'MaximumBatchingWindowInSeconds':1              | Batching window is not supported for FIFO queues
            orders      | 'concurrency':0                                 | concurrency
            orders      | 'batchSize':1                                   | Unknown field batchSize
            orders      | 'FunctionResponseTypes':[null]                  | must not be null
            orders      | 'FilterCriteria':{'Filters':[{'Pattern':5}]}    | attern
            orders      | 'FilterCriteria':{'Filters':[{'Pattern':null}]} | attern
            mails       | 'BatchSize':1                                   | mails is not an SQS queue
            """)
    void aMistakeAttachesNothing(String queue, String member, String text) {
        assertThat(failure(post("queues/" + queue + "/triggers", request(member)), 400, "InvalidRequest"))
                .contains(text);

        assertThat(countAttached()).isZero();
    }

    @Test
    void aTopicIsRefusedWithAHint() {
        String file = CreatedAccount.body("sns: {topics: [{name: news}]}");
        assertThat(tools.request("PUT", "accounts/" + tools.number, file).status())
                .isEqualTo(200);

        assertThat(failure(post("queues/news/triggers", request()), 409, "UnknownQueue"))
                .contains("A topic has that name, but this call is for a queue.");
        assertThat(failure(post("queues/new/triggers", request()), 409, "UnknownQueue"))
                .doesNotContain("A topic");
    }

    @Test
    void anUnknownQueueOrAnUnreachableHandlerFailsAtOnce() {
        assertThat(failure(post("queues/order/triggers", request()), 409, "UnknownQueue"))
                .contains("Did you mean orders?");
        for (String url : List.of("file:///invocations", endpoint.baseUrl(), endpoint.url() + "?a=/invocations")) {
            assertThat(failure(post("queues/orders/triggers", "{'endpoint':'" + url + "'}"), 400, "InvalidRequest"))
                    .contains("endpoint must be");
        }
        assertThat(failure(
                        post("queues/orders/triggers", "{'endpoint':'" + declaredEndpoint.url() + "'}"),
                        409,
                        "HandlerNotReached"))
                .contains("in a container or on another machine", declaredEndpoint.url());
        assertThat(countAttached()).isZero();
    }

    @Test
    void aHandlerMustBeOnAHostThatPushesMayReach() {
        Reply refused = post(
                "queues/orders/triggers",
                "{'endpoint':'http://0.0.0.0:%d/invocations'}"
                        .formatted(URI.create(endpoint.url()).getPort()));

        assertThat(failure(refused, 409, "HandlerNotReached")).contains("POLYQUEUE_PUSH_HOSTS");
        assertThat(countAttached()).isZero();
    }

    @Test
    void aRemovedTriggerHasReleasedItsWaitingBatchAndReceivesNoMore() {
        String id = attach("orders", WINDOW);
        send("orders", "waiting");
        awaitEvents("type=received", "type");

        detach(id);

        send("orders", "later");
        assertThat(bodies("orders")).containsExactlyInAnyOrder("waiting", "later");
        assertThat(endpoint.invocations()).isEmpty();
        detach(id);
        detach("nonsense");
    }

    @Test
    void removingATriggerDoesNotWaitForItsInvocationButTheOutcomeStillCounts() {
        CompletableFuture<Answer> answer = hold(endpoint);
        String id = attach("orders");
        send("orders", "a");
        endpoint.awaitInvocations(1);

        detach(id);
        answer.complete(SUCCESS);

        assertThat(awaitEvents("type=deleted", "body")).containsExactly("a");
        assertThat(tools.get("events?queue=dead&exactly=0").status()).isEqualTo(200);
    }

    @Test
    void aDeclaredMappingCannotBeRemovedAsATrigger() {
        FunctionService functions = TestServer.shared().bean(FunctionService.class);

        detach(functions.listMappings(tools.number, "us-east-1").get(0).id().toString());

        assertThat(functions.listMappings(tools.number, "us-east-1")).hasSize(1);
    }

    @Test
    @Slow
    void aTriggerWhoseListenerIsGoneIsRemovedButADeclaredOneIsNot() {
        attach("orders");
        endpoint.close();
        send("declared", "kept");
        awaitEvents("queue=declared&type=received", "type");

        send("orders", "a");

        awaitEvents("queue=orders&type=released", "type");
        assertThat(bodies("orders")).containsExactly("a");
        assertThat(countAttached()).isZero();
        await().until(() -> tools.get("warnings").body().toString().contains("its handler is gone"));
        declaredEndpoint.start();
        awaitEvents("queue=declared&type=deleted", "type");
    }

    @Test
    @Slow
    void aTriggerThatIsOnlyThrottledStays() {
        endpoint.answering(Answer.of(429, ""));
        attach("orders");

        send("orders", "a");

        await().until(() -> endpoint.connections() > endpoint.invocations().size() + 1
                && endpoint.invocations().size() > 4);
        endpoint.answering(SUCCESS);
        awaitEvents("type=deleted", "type");
    }

    @Test
    void aResetRemovesAttachedTriggersAndKeepsDeclaredOnes() {
        declaredEndpoint.start();
        attach("orders", WINDOW);
        send("orders", "waiting");
        awaitEvents("type=received", "type");

        assertThat(must("reset?wait=60s", "").at("/inFlight").asInt(-1)).isZero();

        send("orders", "a");
        send("declared", "b");
        assertThat(awaitEvents("type=deleted", "body")).containsExactly("b");
        assertThat(bodies("orders")).containsExactly("a");
        assertThat(endpoint.invocations()).isEmpty();
    }

    @Test
    void aResetLetsARunningInvocationFinish() {
        CompletableFuture<Answer> answer = hold(endpoint);
        attach("orders");
        send("orders", "a");
        endpoint.awaitInvocations(1);

        CompletableFuture<Reply> reset = begin("reset?wait=60s", "");

        await().during(Duration.ofMillis(300)).until(() -> !reset.isDone());
        answer.complete(SUCCESS);
        assertThat(reset.join().at("/inFlight").asInt(-1)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Slow
    void aLateOutcomeIsDiscarded(boolean succeeds) {
        declaredEndpoint.start();
        must("clock/advance", "{'by':'1h'}");
        CompletableFuture<Answer> late = hold(declaredEndpoint);
        send("declared", "before");
        declaredEndpoint.awaitInvocations(1);

        must("reset?wait=0s", "");

        declaredEndpoint.answering(SUCCESS);
        late.complete(succeeds ? SUCCESS : FAILURE);
        await().until(() -> declaredEndpoint.openConnections() == 0);
        send("declared", "after");
        assertThat(awaitEvents("type=deleted&exactly=1", "body")).containsExactly("after");
        assertThat(events("queue=declared", "type")).containsExactly("sent", "received", "deleted");
    }

    private long countAttached() {
        return TestServer.shared().bean(FunctionService.class).listMappings(tools.number, "us-east-1").stream()
                .filter(mapping -> mapping.attached())
                .count();
    }

    private List<String> bodies(String queue) {
        return tools.receive(url(queue)).stream().map(Message::body).toList();
    }
}
