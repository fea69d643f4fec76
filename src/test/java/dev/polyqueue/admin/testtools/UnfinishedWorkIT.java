package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.RawTopicMessage;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** All checks that count object to the same unfinished work, and {@code awaitIdle} warns when it proves little. */
class UnfinishedWorkIT {

    /** Each API has an input queue that dead-letters a message after one receive. */
    enum Input {
        SQS("orders", "orders-dead"),
        OCI("jobs", "primary-dlq"),
        MNS("mails", "mails-dead");

        final String queue;
        final String deadLetters;

        Input(String queue, String deadLetters) {
            this.queue = queue;
            this.deadLetters = deadLetters;
        }
    }

    private static final String ONE_INVOICE = "events?queue=invoices&type=sent&exactly=1";
    private static final String NO_INVOICE = "events?queue=invoices&type=sent&exactly=0";

    private final CreatedAccount account = CreatedAccount.with("""
            sqs:
              queues:
                - {name: orders, deadLetterQueue: {name: orders-dead, maxReceiveCount: 1}}
                - {name: orders-dead}
                - {name: invoices}
            oci:
              compartmentId: shop
              queues:
                - displayName: jobs
                  deadLetterQueueDeliveryCount: 1
                  capabilities: [{type: CONSUMER_GROUPS}]
                  consumerGroups: [{displayName: unread}]
            mns:
              queues:
                - {name: mails, DlqPolicy: {DeadLetterTargetQueue: mails-dead, MaxReceiveCount: 1}}
                - {name: mails-dead}
            """);
    private final TestAccount tools = account.tools;

    @AfterEach
    void deleteAccount() {
        tools.request("DELETE", "accounts/" + tools.number, "");
        account.close();
    }

    @ParameterizedTest
    @EnumSource
    void anExactCheckFailsWhileAMessageIsNotDeleted(Input input) {
        send(input);
        receive(input);
        tools.send(account.url("invoices"), "invoice");

        assertThat(unfinished(ONE_INVOICE))
                .startsWith("Cannot confirm that there is exactly 1 sent event in invoices, because 1 message is")
                .contains("was received 1 time and never deleted; it is in flight in " + input.queue);
        assertThat(unfinished("requests?action=SendMessage&queue=invoices&exactly=1"))
                .contains("never deleted");

        tools.post("clock/advance", "{\"by\":\"1h\"}");
        receive(input); // SQS moves a dead letter only then
        assertThat(values(tools.get(ONE_INVOICE), "body"))
                .as("nobody reads the invoices, the dead letters or the other consumer group")
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aVisibleMessageIsUnfinishedOnceItsQueueHasBeenPolled(Input input) {
        receive(input);
        send(input);

        assertThat(unfinished(NO_INVOICE)).contains("is waiting in " + input.queue, "has been polled");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "MNS"})
    void aDelayedMessageIsUnfinishedInAPolledQueue(Input input) {
        receive(input);
        if (input == Input.SQS) {
            tools.sqs.sendMessage(send ->
                    send.queueUrl(account.url("orders")).messageBody("order").delaySeconds(900));
        } else {
            Message delayed = new Message("order");
            delayed.setDelaySeconds(900);
            account.mns.getQueueRef("mails").putMessage(delayed);
        }

        assertThat(unfinished(NO_INVOICE)).contains("is delayed in " + input.queue, "advance the clock");
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void aResetForgetsAnEarlierTestsPolls(Input input) {
        receive(input);
        tools.post("reset", "");
        send(input);
        tools.send(account.url("invoices"), "invoice");

        assertThat(values(tools.get(ONE_INVOICE), "body")).hasSize(1);
    }

    @Test
    void awaitIdleStillKnowsWhichConsumerGroupWasPolledBeforeAReset() {
        receive(Input.OCI);
        tools.post("reset", "");
        send(Input.OCI);

        assertThat(failure(tools.get("queues/jobs/idle"), 408, "Timeout")).contains("found 1 visible");
    }

    @Test
    @Slow
    void aLongPollThatOutlivesAResetStillCounts() {
        String orders = account.url("orders");
        var poll = tools.beginReceive(orders);
        tools.awaitWaitingReceive(TestServer.shared());
        tools.post("reset", "");
        send(Input.SQS);
        tools.delete(orders, poll.join().get(0));
        send(Input.SQS);

        assertThat(unfinished(NO_INVOICE)).contains("is waiting in orders");
    }

    @Test
    @Slow
    void anOrderThatGetsStuckAfterSeveralStepsIsUnfinished() {
        String orders = account.url("orders");
        send(Input.SQS);
        var held = tools.receive(orders).get(0);

        var none = tools.begin("GET", NO_INVOICE + "&settle=1s", "");
        for (int step = 0; step < 2; step++) {
            tools.get("events?queue=invoices&wait=700ms"); // the handler's time
            send(Input.SQS);
            var next = tools.receive(orders).get(0);
            tools.delete(orders, held);
            held = next;
        }

        assertThat(failure(none.join(), 409, "UnfinishedWork")).contains("never deleted");
    }

    @Test
    @Slow
    void aDuplicateThatIsStillToComeIsUnfinished() {
        String orders = account.url("orders");
        receive(Input.SQS);
        tools.inject("{'queue':'orders','duplicate':true,'delay':'5m'}");
        send(Input.SQS);

        var none = tools.begin("GET", NO_INVOICE + "&settle=1s", "");
        tools.get("events?queue=invoices&wait=300ms"); // so that the receive comes while the check settles
        tools.delete(orders, tools.receive(orders).get(0));

        failure(none.join(), 409, "UnfinishedWork");
        assertThat(unfinished(NO_INVOICE))
                .contains("fault is waiting in orders", "settle must be longer")
                .doesNotContain("advance the clock");
    }

    @Test
    void aFailureSaysHowFarBackThereHaveBeenNoRequests() {
        send(Input.SQS);
        tools.post("reset", "");

        assertThat(failure(tools.get(ONE_INVOICE), 408, "Timeout"))
                .contains("no requests since the account was created or last reset");
    }

    @Test
    void anExactCheckFailsWhileAPushAwaitsItsRetry() {
        Sns sns = Sns.newAccount();
        TestAccount own = TestAccount.on(sns.server, sns.account);
        try (Receiver receiver = new Receiver().answering(204)) {
            String topic = sns.topic("news", Map.of());
            sns.subscribe(topic, "http", receiver.url(), Map.of());
            Awaitility.await().until(() -> !receiver.bodies().isEmpty());
            String token = JsonMapper.shared()
                    .readTree(receiver.bodies().get(0))
                    .path("Token")
                    .stringValue();
            sns.client.confirmSubscription(request -> request.topicArn(topic).token(token));
            receiver.answering(500);
            own.post("clock/freeze", "");
            sns.publish(topic, "order");
            values(own.get("events?type=pushFailed&wait=60s"), "body");

            assertThat(failure(own.get("events?type=published&exactly=1&settle=50ms"), 409, "UnfinishedWork"))
                    .contains("could not be pushed by topic news");
            sns.client.deleteTopic(request -> request.topicArn(topic));
        }
    }

    @Test
    void anMnsPushThatAwaitsItsRetryIsUnfinished() {
        try (Receiver receiver = new Receiver().answering(500);
                CreatedAccount own = CreatedAccount.with(
                        "mns: {topics: [{name: news, subscriptions: [{name: hook, Endpoint: '%s'}]}]}"
                                .formatted(receiver.url()))) {
            own.tools.post("clock/freeze", "");
            var message = new RawTopicMessage();
            message.setMessageBody("order");
            own.mns.getTopicRef("news").publishMessage(message);
            values(own.tools.get("events?type=pushFailed&wait=60s"), "body");

            assertThat(failure(own.tools.get("events?type=published&exactly=1&settle=50ms"), 409, "UnfinishedWork"))
                    .contains("could not be pushed by topic news");
            own.tools.request("DELETE", "accounts/" + own.tools.number, "");
        }
    }

    @ParameterizedTest
    @EnumSource
    void awaitIdleWarnsOfDeadLettersUntilTheTestChecksThem(Input input) {
        deadLetter(input);
        assertThat(warnings()).isEmpty();

        awaitIdle(input.queue);
        tools.get("events");
        tools.get("events?queue=" + input.queue + "&type=received&exactly=1");
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("1 message was dead-lettered from " + input.queue, "sent event in " + input.deadLetters);

        values(tools.get("events?type=sent&atLeast=1&queue=" + input.deadLetters), "body");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aListenerOnTheDeadLetterQueueDoesNotCountAsACheck() {
        deadLetter(Input.SQS);
        assertThat(tools.receive(account.url("orders-dead"))).hasSize(1);

        awaitIdle("orders");

        assertThat(warnings()).singleElement().asString().contains("1 message was dead-lettered from orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"event", "clock", "reset"})
    void deadLettersCanBeCheckedInOtherWays(String way) {
        deadLetter(Input.SQS);
        awaitIdle("orders");
        assertThat(warnings()).hasSize(1);

        switch (way) {
            case "event" -> tools.get("events?queue=orders&type=deadLettered&atLeast=1");
            case "clock" -> tools.post("clock/advance-until-dead-lettered", "{\"queue\":\"orders\"}");
            default -> tools.post("reset", "");
        }

        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void awaitIdleWarnsIfNoMessageEverReachesTheQueue(Input input) {
        receive(input);
        tools.send(account.url("invoices"), "astray");

        awaitIdle(input.queue);

        assertThat(warnings()).singleElement().asString().contains("no message reached " + input.queue);
        send(input);
        assertThat(warnings()).isEmpty();
    }

    @Test
    @Slow
    void aProducerMaySendNothingUnlessItUsesTheDefaultAccount() {
        String name = "refunds-" + UUID.randomUUID();
        TestAccount application = TestAccount.on(TestServer.shared(), "credentials-of-its-own");
        String elsewhere = application.createQueue(name); // an earlier test's request is no evidence
        try (CreatedAccount fresh = CreatedAccount.with("sqs: {queues: [{name: %s}]}".formatted(name))) {
            List<String> checks = List.of("events?exactly=0&queue=" + name, "requests?exactly=0");
            for (String none : checks) {
                assertThat(fresh.tools.get(none + "&allowPending=true").status())
                        .isEqualTo(200);
                assertThat(failure(fresh.tools.get(none + "&settle=50ms"), 409, "NotPolled"))
                        .contains("allowPending", "No client has ever used account");
            }

            application.send(elsewhere, "refund");

            for (String none : checks) {
                assertThat(failure(fresh.tools.get(none + "&allowPending=true"), 409, "WrongAccount"))
                        .contains("seems to be using the default account");
            }
        } finally {
            application.sqs.deleteQueue(delete -> delete.queueUrl(elsewhere));
        }
    }

    /** The failure text of a check that passes only with {@code allowPending}. */
    private String unfinished(String check) {
        String text = failure(tools.get(check + "&settle=50ms"), 409, "UnfinishedWork");
        assertThat(text).contains("allowPending");
        Reply allowed = tools.get(check + "&settle=50ms&allowPending=true");
        assertThat(allowed.status()).as("%s", allowed).isEqualTo(200);
        return text;
    }

    private void deadLetter(Input input) {
        send(input);
        receive(input);
        tools.post("clock/advance", "{\"by\":\"1h\"}");
        receive(input);
    }

    private void awaitIdle(String queue) {
        Reply idle = tools.get("queues/" + queue + "/idle?wait=60s");
        assertThat(idle.status()).as("%s", idle).isEqualTo(200);
    }

    /** Leaves out the warning about the consumer group that nobody reads. */
    private List<String> warnings() {
        return tools.get("warnings")
                .at("/warnings")
                .valueStream()
                .map(JsonNode::stringValue)
                .filter(text -> !text.startsWith("The idle check ignored"))
                .toList();
    }

    private void send(Input input) {
        switch (input) {
            case SQS -> tools.send(account.url(input.queue), "order");
            case OCI -> account.put(account.ocid(input.queue), "order");
            case MNS -> account.sendToMns(input.queue, "order");
        }
    }

    private void receive(Input input) {
        switch (input) {
            case SQS -> tools.receive(account.url(input.queue));
            case OCI -> account.get(account.ocid(input.queue));
            case MNS -> account.receiveFromMns(input.queue);
        }
    }
}
