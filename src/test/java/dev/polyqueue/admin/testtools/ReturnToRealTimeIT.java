package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.CloudTopic;
import com.aliyun.mns.model.Base64TopicMessage;
import com.aliyun.mns.model.TopicMessage;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.model.UpdateMessageDetails;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.UpdateMessageRequest;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.testtools.AccountClockService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.resilience.Breakpoint;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import dev.polyqueue.testing.UsesServerPair;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** What happened while the clock of an account was ahead is not hidden when it goes back. */
class ReturnToRealTimeIT {

    private static final String TOMORROW = "{\"by\":\"1d\"}";

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void visibleMessagesStayVisibleAndThoseInFlightKeepTheirRemainingTime(String name) {
        boolean fifo = name.endsWith(".fifo");
        TestAccount account = TestAccount.shared();
        String queue = account.createQueue(
                name,
                fifo
                        ? Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "3600", QueueAttributeName.FIFO_QUEUE, "true")
                        : Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "3600"));
        Consumer<String> send = body -> account.sqs.sendMessage(message -> message.queueUrl(queue)
                .messageBody(body)
                .messageGroupId(fifo ? body : null)
                .messageDeduplicationId(fifo ? body : null));
        account.post("clock/advance", TOMORROW);
        send.accept("deleted");
        Message deleted = account.receive(queue).get(0);
        send.accept("failed");
        assertThat(account.receive(queue)).hasSize(1);
        send.accept("visible");

        assertThat(account.request("DELETE", "clock", "").at("/offset").stringValue())
                .isEqualTo("PT0S");

        assertThat(account.receive(queue)).extracting(Message::body).containsExactly("visible");
        account.delete(queue, deleted);
        account.post("clock/advance", "{\"by\":\"61m\"}");
        send.accept("deleted"); // its deduplication interval is over
        assertThat(account.receive(queue))
                .extracting(Message::body)
                .containsExactlyInAnyOrder("failed", "visible", "deleted");
    }

    @Test
    void ociReceiptsStayValidAndAReleasedMessageIsVisibleAtOnce() {
        try (CreatedAccount account = CreatedAccount.with(
                "oci: {queues: [{displayName: jobs, compartmentId: shop, visibilityInSeconds: 3600}]}")) {
            String jobs = account.ocid("jobs");
            account.tools.post("clock/advance", TOMORROW);
            account.put(jobs, "deleted");
            account.put(jobs, "released");
            List<GetMessage> received = account.receive(jobs);

            account.tools.request("DELETE", "clock", "");
            account.oci.deleteMessage(DeleteMessageRequest.builder()
                    .queueId(jobs)
                    .messageReceipt(received.get(0).getReceipt())
                    .build());
            account.oci.updateMessage(UpdateMessageRequest.builder()
                    .queueId(jobs)
                    .messageReceipt(received.get(1).getReceipt())
                    .updateMessageDetails(UpdateMessageDetails.builder()
                            .visibilityInSeconds(0)
                            .build())
                    .build());

            assertThat(account.get(jobs)).containsExactly("released");
            account.tools.post("clock/advance", "{\"by\":\"61m\"}");
            assertThat(account.get(jobs)).containsExactly("released");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPacedRedriveMovesAllMessages(boolean fromConsole) {
        try (CreatedAccount created = CreatedAccount.with("""
                sqs:
                  queues:
                    - name: dead
                    - name: orders
                      deadLetterQueue: {name: dead, maxReceiveCount: 1}
                """)) {
            TestAccount account = created.tools;
            String orders =
                    account.sqs.getQueueUrl(get -> get.queueName("orders")).queueUrl();
            account.post("clock/freeze", "");
            account.post("clock/advance", TOMORROW);
            List.of("a", "b", "c").forEach(body -> account.send(orders, body));
            assertThat(account.receive(orders)).hasSize(3);
            account.post("clock/advance", "{\"by\":\"1m\"}");
            assertThat(account.receive(orders)).isEmpty();
            if (fromConsole) {
                account.post("queues/dead/tasks", "{\"action\":\"redrive\",\"perSecond\":10,\"start\":true}");
            } else {
                account.sqs.startMessageMoveTask(start -> start.maxNumberOfMessagesPerSecond(10)
                        .sourceArn("arn:aws:sqs:us-east-1:" + account.number + ":dead"));
            }
            List<String> redriven = new ArrayList<>();
            Runnable consume = () -> account.receive(orders).forEach(message -> {
                redriven.add(message.body());
                account.delete(orders, message);
            });
            await().untilAsserted(() -> {
                consume.run();
                assertThat(redriven).hasSize(1); // the frozen clock allows no more
            });

            account.request("DELETE", "clock", "");

            await().untilAsserted(() -> {
                consume.run();
                assertThat(redriven).containsExactlyInAnyOrder("a", "b", "c");
            });
        }
    }

    /** The second server has read the saved clock, as it does when it starts. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Slow
    @UsesServerPair
    void noServerExpiresMessagesByAClockThatAnotherHasReset(boolean resetOnSecond) {
        TestAccount first = TestAccount.on(ServerPair.first());
        TestAccount second = TestAccount.on(ServerPair.second(), first.number);
        TestServer stale = resetOnSecond ? ServerPair.first() : ServerPair.second();
        TestAccount resetting = resetOnSecond ? second : first;
        String queue = first.createQueue("orders");
        stale.withoutJobs(() -> {
            for (boolean inBackground : List.of(true, false)) {
                first.post("clock/advance", "{\"by\":\"5d\"}");
                ServerPair.second().bean(AccountClockService.class).restoreAll();
                stale.bean(MessageMaintenanceService.class).removeExpired();
                assertThat(stale.bean(ClockRegistry.class).times().own()).containsKey(first.number);

                resetting.request("DELETE", "clock", "");
                resetting.send(queue, "new");
                if (inBackground) {
                    stale.bean(MessageMaintenanceService.class).removeExpired();
                }

                List<Message> received = (resetOnSecond ? first : second).receive(queue);
                assertThat(received).extracting(Message::body).containsExactly("new");
                resetting.delete(queue, received.get(0));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Slow
    @UsesServerPair
    void noServerHidesMessagesByAClockThatAnotherHasReset(boolean reset) {
        TestAccount stale = TestAccount.on(ServerPair.first());
        String queue = stale.createQueue("orders", Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "3600"));
        Runnable meanwhile = () -> {
            if (reset) {
                TestAccount.on(ServerPair.second(), stale.number).request("DELETE", "clock", "");
            }
        };
        ServerPair.first().withoutJobs(() -> {
            stale.post("clock/advance", TOMORROW);
            meanwhile.run();
            stale.send(queue, "sent");
            List<Message> received = stale.receive(queue);
            assertThat(received).extracting(Message::body).containsExactly("sent");

            stale.post("clock/advance", "{\"by\":\"10m\"}");
            meanwhile.run();
            stale.sqs.changeMessageVisibility(change -> change.queueUrl(queue)
                    .receiptHandle(received.getFirst().receiptHandle())
                    .visibilityTimeout(0));
            assertThat(stale.receive(queue)).extracting(Message::body).containsExactly("sent");
        });
        assertThat(stale.get("clock").at("/offset").stringValue()).startsWith(reset ? "PT0S" : "PT24H");
        stale.request("DELETE", "clock", "");
    }

    /** Needs a whole server, because it halts all writes. */
    @Test
    @Slow
    @UsesExclusiveServer
    void neitherAFailureNorASendAtTheSameMomentHidesAMessage() throws SQLException {
        TestServer server = SharedServer.EXCLUSIVE.get();
        TestAccount account = TestAccount.on(server);
        String queue = account.createQueue("orders");
        account.post("clock/advance", TOMORROW);
        account.send(queue, "before the failure");

        server.database().jdbc().execute("ALTER TABLE account_clock RENAME TO broken");
        try {
            assertThat(account.request("DELETE", "clock", "").status()).isGreaterThanOrEqualTo(500);
        } finally {
            server.database().jdbc().execute("ALTER TABLE broken RENAME TO account_clock");
        }
        assertThat(account.receive(queue)).hasSize(1).allSatisfy(message -> account.delete(queue, message));

        CompletableFuture<Reply> returned;
        try (Breakpoint sending = new Breakpoint(server.database(), "INSERT ON delivery")) {
            Background.run(() -> account.send(queue, "at the same moment"));
            sending.awaitHit();
            returned = account.begin("DELETE", "clock", "");
            await().until(() -> account.get("clock").at("/offset").stringValue(), "PT0S"::equals);
            await().during(Duration.ofMillis(300)).until(() -> !returned.isDone());
        }
        assertThat(returned.join().status()).isEqualTo(200);
        assertThat(account.receive(queue)).extracting(Message::body).containsExactly("at the same moment");
    }

    @Test
    void aPushIsRetriedAfterItsRemainingDelay() {
        try (CreatedAccount account = CreatedAccount.with("""
                mns:
                  topics: [{name: news, subscriptions: [{name: nobody, Endpoint: "http://localhost:1/news"}]}]
                """)) {
            CloudTopic news = account.mns.getTopicRef("news");
            TopicMessage message = new Base64TopicMessage();
            message.setMessageBody("news");
            account.tools.post("clock/advance", TOMORROW);
            account.tools.post("clock/freeze", "");
            news.publishMessage(message);
            account.tools.post("clock/advance", "{\"by\":0}"); // returns after the first attempt

            account.tools.request("DELETE", "clock", "");

            assertThat(news.getAttribute().getMessageCount()).isOne();
            account.tools.post("clock/advance", "{\"by\":\"10m\"}");
            assertThat(news.getAttribute().getMessageCount())
                    .as("after the last of three retries")
                    .isZero();
        }
    }

    @Test
    void anOciQueueThatWasCreatedInTheFutureIsUsable() {
        try (CreatedAccount account = CreatedAccount.with("")) {
            TestAccount tools = account.tools;
            tools.post("clock/advance", TOMORROW);
            String queues = "oci: {queues: [{displayName: jobs, compartmentId: shop}]}";
            try (CreatedAccount declared = CreatedAccount.put(TestServer.shared(), tools.number, queues)) {
                String jobs = declared.ocid("jobs");
                account.put(jobs, "job");

                tools.request("DELETE", "clock", "");
                assertThat(account.get(jobs)).containsExactly("job");
            }
        }
    }
}
