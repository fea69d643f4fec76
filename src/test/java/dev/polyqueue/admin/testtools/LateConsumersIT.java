package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.RawTopicMessage;
import com.oracle.bmc.queue.model.UpdateMessageDetails;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.UpdateMessageRequest;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Consumers that outlast their visibility timeout, and the causes and histories of dead letters. */
class LateConsumersIT {

    private static final String QUEUES = """
            sqs:
              queues:
                - {name: sqs, VisibilityTimeout: 2, deadLetterQueue: {name: sqs-dead, maxReceiveCount: 2}}
                - {name: sqs-dead}
                - name: sqs.fifo
                  FifoQueue: true
                  ContentBasedDeduplication: true
                  VisibilityTimeout: 2
                  deadLetterQueue: {name: sqs-dead.fifo, maxReceiveCount: 2}
                - {name: sqs-dead.fifo, FifoQueue: true}
            oci:
              compartmentId: shop
              queues: [{displayName: oci, visibilityInSeconds: 2, deadLetterQueueDeliveryCount: 2}]
            mns:
              queues:
                - {name: mns, VisibilityTimeout: 2, DlqPolicy: {DeadLetterTargetQueue: mns-dead, MaxReceiveCount: 2}}
                - {name: mns-dead}
            """;
    private static final String NINE_SECONDS =
            "the consumer tried to delete it after 9 s, but the visibility timeout is 2 s";
    private static final String CLOCK = ", and the test had moved the clock";

    enum Service {
        SQS("sqs", "sqs-dead"),
        FIFO("sqs.fifo", "sqs-dead.fifo"),
        OCI("oci", "oci"),
        MNS("mns", "mns-dead");

        final String queue;
        final String deadLetterQueue;

        Service(String queue, String deadLetterQueue) {
            this.queue = queue;
            this.deadLetterQueue = deadLetterQueue;
        }
    }

    private final CreatedAccount test = CreatedAccount.with(QUEUES);
    private final TestAccount tools = test.tools;

    @AfterEach
    void closeClients() {
        tools.request("DELETE", "accounts/" + tools.number, "");
        test.close();
    }

    @ParameterizedTest
    @EnumSource
    void aLateDeleteIsRecordedOnceWhateverTheServiceAnswers(Service service) {
        String handle = freezeSendAndReceive(service);
        advance("9s");

        delete(service, handle);
        assertThat(lateDeletes(service)).isOne();
        delete(service, handle);

        assertThat(late(service)).containsExactly(NINE_SECONDS + CLOCK);
        assertThat(tools.get("tail?type=lateDelete")
                        .at("/entries/0/event/reason")
                        .asString())
                .isEqualTo(NINE_SECONDS + CLOCK);
        assertThat(failure(tools.get("events?type=expired&atLeast=1&queue=" + service.queue), 408, "Timeout"))
                .contains(NINE_SECONDS)
                .doesNotContain("never deleted");
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDeleteIsLateWhileAnotherConsumerHoldsTheMessage(Service service) {
        String first = freezeSendAndReceive(service);
        advance("9s");
        String second = receive(service).orElseThrow();

        delete(service, first);
        delete(service, second);

        assertThat(late(service)).containsExactly(NINE_SECONDS + CLOCK);
        assertThat(lateDeletes(service)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void heartbeatsInTimeAndRepeatedDeletesAreNotLate(Service service) {
        String first = freezeSendAndReceive(service);
        advance("1s");
        String renewed = change(service, first, 10);
        advance("9s");
        renewed = change(service, renewed, 10);
        advance("9s");

        delete(service, first); // MNS refuses this handle
        delete(service, renewed);
        advance("1m");
        delete(service, renewed);

        assertThat(values(tools.get("events?type=deleted&queue=" + service.queue), "type"))
                .hasSize(1);
        assertThat(late(service)).isEmpty();
        assertThat(lateDeletes(service)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void lateMeansAfterTheLastChangeOfTheTimeout(Service service) {
        String longer = change(service, freezeSendAndReceive(service), 5);
        advance("9s");
        delete(service, longer);
        assertThat(lateDeletes(service)).isOne();
        receive(service).ifPresent(handle -> delete(service, handle));

        send(service, "second");
        String shorter = change(service, receive(service).orElseThrow(), 1);
        advance("1500ms");
        delete(service, shorter);

        assertThat(late(service))
                .containsExactly(
                        "the consumer tried to delete it after 9 s, but the changed visibility timeout ended after 5 s"
                                + CLOCK,
                        "the consumer tried to delete it after 1.5 s, but the changed visibility timeout ended after 1 s"
                                + CLOCK);
    }

    @Test
    void aRefusedHandleDoesNotHideALateDeleteWithTheNewOne() {
        String first = freezeSendAndReceive(Service.MNS);
        String renewed = change(Service.MNS, first, 5);
        delete(Service.MNS, first);
        advance("9s");

        delete(Service.MNS, renewed);

        assertThat(late(Service.MNS)).hasSize(1);
    }

    @Test
    void anMnsDuplicatesHandleExpiresToo() {
        tools.inject("{'queue':'mns','duplicate':true}");
        freezeSendAndReceive(Service.MNS);
        String duplicate = receive(Service.MNS).orElseThrow();
        advance("9s");

        assertThat(catchThrowable(() -> change(Service.MNS, duplicate, 10))).isNotNull();
        delete(Service.MNS, duplicate);

        assertThat(receive(Service.MNS)).isPresent();
    }

    @ParameterizedTest
    @EnumSource
    void aLateHeartbeatIsRecorded(Service service) {
        String handle = freezeSendAndReceive(service);
        advance("2020ms");

        ignoringRefusal(() -> change(service, handle, 10));
        ignoringRefusal(() -> change(service, handle, 10));

        assertThat(late(service))
                .containsExactly("the consumer tried to keep it hidden after 2020 ms, but the visibility timeout is"
                        + " 2000 ms" + CLOCK);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "FIFO", "OCI"})
    void releasesAndATimeoutOfZeroAreNotLate(Service service) {
        String released = freezeSendAndReceive(service);
        change(service, released, 0);
        advance("9s");
        delete(service, released);
        receive(service).ifPresent(handle -> delete(service, handle));

        send(service, "second");
        String unhidden = receive(service, 0).orElseThrow();
        advance("9s");
        delete(service, unhidden);

        assertThat(late(service)).isEmpty();
        assertThat(lateDeletes(service)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aDeleteAfterAPurgeIsNotLate(Service service) {
        String handle = freezeSendAndReceive(service);
        assertThat(tools.post(console(service, false, "/purge"), "").status()).isLessThan(300);
        advance("9s");

        delete(service, handle);

        assertThat(late(service)).isEmpty();
        assertThat(lateDeletes(service)).isZero();
    }

    @Test
    void aTestGetsOneWarningForEachQueueWhoseConsumerIsReallySlow() {
        List<Service> services = List.of(Service.values());
        services.forEach(service -> send(service, "slow"));
        List<String> first =
                services.stream().map(service -> receive(service).orElseThrow()).toList();
        List<String> second = services.stream().map(this::awaitMessage).toList();

        for (int i = 0; i < services.size(); i++) {
            delete(services.get(i), first.get(i));
            delete(services.get(i), second.get(i));
        }

        assertThat(warnings())
                .zipSatisfy(
                        services,
                        (warning, service) -> assertThat(warning)
                                .startsWith("A consumer of " + service.queue
                                        + " outlasted the visibility timeout, so 1 message could")
                                .contains("slow", "but the visibility timeout is 2"));
    }

    @Test
    void aDeleteThatAFaultHasDelayedCausesNoWarning() {
        send(Service.SQS, "quick");
        tools.inject("{'action':'DeleteMessage','delay':'1100ms'}");

        delete(Service.SQS, receive(Service.SQS, 1).orElseThrow());

        assertThat(late(Service.SQS)).singleElement().asString().endsWith("and the test had injected a fault");
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aTestFailsIfTheConsumerAcceptsItsDeadLetterUnlessItExpectsThat(Service service) {
        tools.post("clock/freeze", "");
        String handle = deadLetter(service, "slow");
        advanceUntilDeadLettered(service);
        assertThat(tools.post("faults/verify", "").status()).isEqualTo(204);

        delete(service, handle);
        tools.get("events"); // a list of everything expects nothing

        assertThat(failure(tools.post("faults/verify", ""), 409, "LateDelete"))
                .contains("slow", "too late", "after 9 s", "processingTime", "expect a lateDelete event");
        assertThat(tools.get("events?type=lateDelete&atLeast=1&queue=" + service.queue)
                        .status())
                .isEqualTo(200);
        assertThat(tools.post("faults/verify", "").status()).isEqualTo(204);
    }

    @Test
    void aLateDeleteOfAnotherMessageOrBeforeAResetFailsNoTest() {
        tools.post("clock/freeze", "");
        delete(Service.SQS, deadLetter(Service.SQS, "earlier test"));
        advanceUntilDeadLettered(Service.SQS);
        tools.post("reset?wait=0s", "");

        tools.post("clock/freeze", "");
        deadLetter(Service.SQS, "poison");
        advanceUntilDeadLettered(Service.SQS);
        delete(Service.SQS, deadLetter(Service.SQS, "slow"));

        assertThat(late(Service.SQS)).hasSize(1);
        assertThat(tools.post("faults/verify", "").status()).isEqualTo(204);
    }

    private void advanceUntilDeadLettered(Service service) {
        assertThat(tools.post("clock/advance-until-dead-lettered", "{\"queue\":\"" + service.queue + "\"}")
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void theConsoleTellsASlowConsumersDeadLetterFromAPoisonMessage(Service service) {
        tools.post("clock/freeze", "");
        deadLetter(service, "poison");
        delete(service, deadLetter(service, "slow"));

        JsonNode poison = deadLetter(service, "noResponse", "poison");
        JsonNode slow = deadLetter(service, "lateDelete", "slow");

        assertThat(poison.at("/cause/explanation").asString())
                .isEqualTo("It was received 2 times, and no consumer deleted it. Check the handler's log.");
        assertThat(types(poison)).containsExactly("sent", "received", "received", "deadLettered");
        assertThat(slow.at("/cause/explanation").asString()).startsWith("The consumer tried to delete it after 9 s");
        assertThat(texts(slow.path("attempts"), "/consumer")).containsExactly("127.0.0.1", "127.0.0.1");
        assertThat(lateDeletes(service)).isOne();
        assertThat(types(slow)).containsExactly("sent", "received", "received", "deadLettered", "lateDelete");
        assertThat(texts(tools.get(console(service, true, "/dead-letters")).at("/kinds"), "/cause/kind"))
                .containsExactlyInAnyOrder("noResponse", "lateDelete");
        assertThat(failure(tools.get("events?type=deleted&atLeast=1&queue=" + service.queue), 408, "Timeout")
                        .lines())
                .anyMatch(line -> line.matches(".*poison.*never deleted, and dead-lettered from \\S+"))
                .anyMatch(line -> line.matches(".*slow.*not deleted in time.*tried to delete it after 9 s.*"));
    }

    @ParameterizedTest
    @EnumSource
    void aHistoryFollowsTheMessageThroughARedriveAndTheCauseIsThatOfTheLatestTry(Service service) {
        tools.post("clock/freeze", "");
        delete(service, deadLetter(service, "again"));
        String key = deadLetter(service, "lateDelete", "again").path("key").asString();

        tools.post(console(service, true, "/actions"), "{\"action\":\"redrive\",\"messages\":[\"" + key + "\"]}");
        exhaust(service);

        assertThat(String.join(" ", types(deadLetter(service, "noResponse", "again"))))
                .isEqualTo(
                        "sent received received deadLettered lateDelete redriven sent received received deadLettered");
    }

    @ParameterizedTest
    @EnumSource
    void aLongerTimeoutIsReportedWithItsLastValue(Service service) {
        change(service, freezeSendAndReceive(service), 100);
        advance("100s");
        change(service, receive(service).orElseThrow(), 150);
        advance("150s");

        assertThat(explanation(service, "timeoutChanged"))
                .isEqualTo("It was received 2 times. A consumer changed the timeout to 150 s, and never deleted it.");
    }

    @ParameterizedTest
    @EnumSource
    void aShorterTimeoutIsNoRelease(Service service) {
        change(service, freezeSendAndReceive(service), 1);
        advance("1s");
        assertThat(receive(service)).isPresent();
        advance("9s");

        assertThat(explanation(service, "timeoutChanged")).contains("changed the timeout to 1 s");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "FIFO", "OCI"}) // MNS has no timeout of 0
    void aReleaseAfterAHeartbeatIsTheCause(Service service) {
        change(service, freezeSendAndReceive(service), 0);
        change(service, change(service, receive(service).orElseThrow(), 1), 0);

        assertThat(explanation(service, "released")).contains("changed the timeout to 0 s");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "FIFO", "OCI"})
    void aChangeAfterAReleaseIsTheCause(Service service) {
        change(service, freezeSendAndReceive(service), 0);
        change(service, receive(service).orElseThrow(), 1);
        advance("1s");

        assertThat(explanation(service, "timeoutChanged")).contains("changed the timeout to 1 s");
    }

    private String explanation(Service service, String cause) {
        assertThat(receive(service)).isEmpty();
        return deadLetter(service, cause, "first").at("/cause/explanation").asString();
    }

    @Test
    void anOciHistoryHasOnlyTheSelectedGroupsCopy() {
        try (CreatedAccount shop = CreatedAccount.with("""
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing}]
                """)) {
            String id = shop.ocid("orders");
            shop.put(id, "order");
            shop.oci.deleteMessage(DeleteMessageRequest.builder()
                    .queueId(id)
                    .messageReceipt(shop.receive(id).get(0).getReceipt())
                    .build());
            String queue = "queues/" + id.substring(id.lastIndexOf('.') + 1);
            String billing = texts(shop.tools.get(queue + "?api=OCI").at("/groups"), "/name").stream()
                    .filter(name -> !name.startsWith("primary") && !name.endsWith("-dlq"))
                    .findFirst()
                    .orElseThrow();
            String query = "?api=OCI&group=" + billing;
            String key = shop.tools
                    .get(queue + "/messages" + query)
                    .at("/messages/0/key")
                    .asString();

            assertThat(types(shop.tools.get(queue + "/messages/" + key + query).body()))
                    .containsExactly("sent");
            assertThat(types(shop.tools
                            .get(queue + "/messages/" + key + "?api=OCI")
                            .body()))
                    .containsExactly("sent", "received", "deleted");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SIMPLIFIED", "JSON"})
    void aFailedPushIsTheCauseOfASubscriptionsDeadLetter(String format) {
        try (CreatedAccount news = CreatedAccount.with("""
                mns:
                  queues: [{name: dead}]
                  topics:
                    - name: news
                      subscriptions:
                        - name: s
                          Endpoint: 'acs:mns:cn-local:1:queues/missing'
                          NotifyContentFormat: %s
                          DlqPolicy: {DeadLetterTargetQueue: dead}
                """.formatted(format))) {
            RawTopicMessage message = new RawTopicMessage();
            message.setMessageBody("storm");
            news.mns.getTopicRef("news").publishMessage(message);
            news.sendToMns("dead", "sent directly");
            news.tools.post("clock/advance", "{\"by\":\"10m\"}");

            JsonNode found = news.tools
                    .get("queues/dead/messages?api=MNS&cause=pushFailed")
                    .at("/messages");
            assertThat(found).singleElement().asString().contains("storm");
            JsonNode shown = news.tools
                    .get("queues/dead/messages/" + found.at("/0/key").asString() + "?api=MNS")
                    .body();

            assertThat(shown.at("/cause/explanation").asString())
                    .contains("Topic news (subscription s) gave up", "missing does not exist");
            assertThat(types(shown)).startsWith("published", "pushFailed").endsWith("pushAbandoned", "sent");
            assertThat(news.tools
                            .get("queues/dead?api=MNS")
                            .at("/subscriptionDeadLetters")
                            .asBoolean())
                    .isTrue();
            assertThat(news.tools.get("queues/dead/messages?api=MNS&cause=none").at("/messages"))
                    .hasSize(1);
        }
    }

    @Test
    void aFailedHttpPushsDeadLetterHasItsLastError() {
        AtomicInteger status = new AtomicInteger(500);
        try (FunctionEndpoint endpoint =
                        new FunctionEndpoint().handling(request -> Answer.of(status.getAndIncrement(), ""));
                CreatedAccount news = CreatedAccount.with("""
                mns:
                  queues: [{name: dead}]
                  topics:
                    - name: news
                      subscriptions: [{name: s, Endpoint: '%s', DlqPolicy: {DeadLetterTargetQueue: dead}}]
                """.formatted(endpoint.url()))) {
            RawTopicMessage message = new RawTopicMessage();
            message.setMessageBody("storm");
            news.mns.getTopicRef("news").publishMessage(message);
            news.tools.post("clock/advance", "{\"by\":\"10m\"}");

            String key = news.tools
                    .get("queues/dead/messages?api=MNS")
                    .at("/messages/0/key")
                    .stringValue();
            JsonNode attempt =
                    news.tools.get("queues/dead/messages/" + key + "?api=MNS").at("/attempts/0");

            assertThat(attempt.path("end").stringValue()).isEqualTo("pushFailed");
            assertThat(attempt.path("number").intValue()).isEqualTo(4);
            assertThat(attempt.path("error").stringValue()).contains("503");
        }
    }

    /** Returns the handle of its last receive. */
    private String deadLetter(Service service, String body) {
        send(service, body);
        return exhaust(service);
    }

    private String exhaust(Service service) {
        assertThat(receive(service)).isPresent();
        advance("9s");
        String last = receive(service).orElseThrow();
        advance("9s");
        assertThat(receive(service)).isEmpty();
        return last;
    }

    /** The console's view of the only dead letter with a cause, which must have this body. */
    private JsonNode deadLetter(Service service, String cause, String body) {
        JsonNode found = tools.get(console(service, true, "/messages") + "&cause=" + cause)
                .at("/messages");
        assertThat(found).singleElement().asString().contains('"' + body + '"');
        JsonNode shown = tools.get(
                        console(service, true, "/messages/" + found.at("/0/key").asString()))
                .body();
        assertThat(shown.at("/cause/kind").asString()).isEqualTo(cause);
        return shown;
    }

    private String console(Service service, boolean deadLetters, String path) {
        if (service == Service.OCI) {
            String id = test.ocid("oci");
            return "queues/" + id.substring(id.lastIndexOf('.') + 1) + path + "?api=OCI"
                    + (deadLetters ? "&group=primary-dlq" : "");
        }
        return "queues/" + (deadLetters ? service.deadLetterQueue : service.queue) + path + "?api="
                + (service == Service.MNS ? "MNS" : "SQS");
    }

    /** The count that needs no history. */
    private long lateDeletes(Service service) {
        return tools.get(console(service, false, "")).at("/deletedLate").longValue();
    }

    private List<String> late(Service service) {
        return values(tools.get("events?type=lateDelete,lateExtension&queue=" + service.queue), "reason");
    }

    private List<String> warnings() {
        return texts(tools.get("warnings").at("/warnings"), "");
    }

    private static List<String> types(JsonNode message) {
        return texts(message.path("history"), "/type");
    }

    private static List<String> texts(JsonNode array, String pointer) {
        return array.valueStream().map(each -> each.at(pointer).asString("")).toList();
    }

    private void advance(String by) {
        assertThat(tools.post("clock/advance", "{\"by\":\"" + by + "\"}").status())
                .isEqualTo(200);
    }

    private String freezeSendAndReceive(Service service) {
        assertThat(tools.post("clock/freeze", "").status()).isEqualTo(200);
        send(service, "first");
        return receive(service).orElseThrow();
    }

    private void send(Service service, String body) {
        switch (service) {
            case SQS -> tools.send(test.url(service.queue), body);
            case FIFO ->
                tools.sqs.sendMessage(request -> request.queueUrl(test.url(service.queue))
                        .messageBody(body)
                        .messageGroupId("g"));
            case OCI -> test.put(test.ocid(service.queue), body);
            case MNS -> {
                Message message = new Message();
                message.setMessageBodyAsRawString(body);
                test.mns.getQueueRef(service.queue).putMessage(message);
            }
        }
    }

    /** Receives for long enough that the test cannot be late with this handle. */
    private String awaitMessage(Service service) {
        return await().until(() -> receive(service, 60), Optional::isPresent).orElseThrow();
    }

    private Optional<String> receive(Service service) {
        return receive(service, 2);
    }

    /** @param seconds the visibility timeout, except in MNS */
    private Optional<String> receive(Service service, int seconds) {
        return switch (service) {
            case SQS, FIFO ->
                tools
                        .sqs
                        .receiveMessage(request ->
                                request.queueUrl(test.url(service.queue)).visibilityTimeout(seconds))
                        .messages()
                        .stream()
                        .map(message -> message.receiptHandle())
                        .findFirst();
            case OCI ->
                test
                        .oci
                        .getMessages(GetMessagesRequest.builder()
                                .queueId(test.ocid(service.queue))
                                .timeoutInSeconds(0)
                                .visibilityInSeconds(seconds)
                                .build())
                        .getGetMessages()
                        .getMessages()
                        .stream()
                        .map(message -> message.getReceipt())
                        .findFirst();
            case MNS ->
                Optional.ofNullable(
                                mns(() -> test.mns.getQueueRef(service.queue).popMessage()))
                        .map(Message::getReceiptHandle);
        };
    }

    private static <T> T mns(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception refused) {
            throw new IllegalStateException(refused);
        }
    }

    /** Returns the handle to use from now on. */
    private String change(Service service, String handle, int seconds) {
        switch (service) {
            case SQS, FIFO ->
                tools.sqs.changeMessageVisibility(request -> request.queueUrl(test.url(service.queue))
                        .receiptHandle(handle)
                        .visibilityTimeout(seconds));
            case OCI ->
                test.oci.updateMessage(UpdateMessageRequest.builder()
                        .queueId(test.ocid(service.queue))
                        .messageReceipt(handle)
                        .updateMessageDetails(UpdateMessageDetails.builder()
                                .visibilityInSeconds(seconds)
                                .build())
                        .build());
            case MNS -> {
                return mns(() -> test.mns.getQueueRef(service.queue).changeMessageVisibilityTimeout(handle, seconds));
            }
        }
        return handle;
    }

    /** As many consumers do. The conformance tests check the answers. */
    private static void ignoringRefusal(ThrowingCallable request) {
        var unused = catchThrowable(request);
    }

    private void delete(Service service, String handle) {
        ignoringRefusal(() -> {
            switch (service) {
                case SQS, FIFO ->
                    tools.sqs.deleteMessage(
                            request -> request.queueUrl(test.url(service.queue)).receiptHandle(handle));
                case OCI ->
                    test.oci.deleteMessage(DeleteMessageRequest.builder()
                            .queueId(test.ocid(service.queue))
                            .messageReceipt(handle)
                            .build());
                case MNS -> test.mns.getQueueRef(service.queue).deleteMessage(handle);
            }
        });
    }
}
