package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.CloudTopic;
import com.aliyun.mns.model.Base64TopicMessage;
import com.aliyun.mns.model.QueueMeta;
import com.aliyun.mns.model.TopicMessage;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestSize;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

class ResetIT {

    private static final int ACCOUNTS = TestSize.of(6, 200);

    private final TestAccount account = TestAccount.shared();

    @Test
    void aResetKeepsQueuesAndWaitingReceivesAndNothingElse() {
        String queue = account.createQueue("orders");
        String fifo = account.createQueue(
                "invoices.fifo",
                Map.of(QueueAttributeName.FIFO_QUEUE, "true", QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true"));
        Runnable sendInvoice = () -> account.sqs.sendMessage(
                message -> message.queueUrl(fifo).messageBody("a").messageGroupId("a"));
        account.post("clock/advance", "{\"by\":\"1d\"}");
        sendInvoice.run();
        CompletableFuture<List<Message>> poll = account.beginReceive(queue);
        account.awaitWaitingReceive(TestServer.shared());
        account.post("faults", "{\"action\":\"SendMessage\",\"error\":\"AccessDenied\"}");

        Reply reset = account.post("reset", "");

        assertThat(reset.at("/inFlight").intValue()).isZero();
        assertThat(account.get("events").at("/events")).isEmpty();
        assertThat(account.get("clock").at("/offset").stringValue()).isEqualTo("PT0S");
        assertThat(account.receive(fifo)).isEmpty();
        sendInvoice.run();
        assertThat(account.receive(fifo)).as("no duplicate").hasSize(1);
        account.send(queue, "next");
        assertThat(poll.join()).extracting(Message::body).containsExactly("next");
    }

    @Test
    void aResetWaitsForMessagesInFlightAndDeliversNoOthers() {
        String orders = account.createQueue("orders", Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "3600"));
        String invoices = account.createQueue("invoices");
        account.send(orders, "first");
        Message first = account.receive(orders).get(0);
        account.send(orders, "second");
        account.post("faults", "{\"action\":\"DeleteMessage\",\"error\":\"AccessDenied\"}");

        CompletableFuture<Reply> reset = account.begin("POST", "reset?wait=5m", "");
        await().until(() -> account.get("faults").at("/faults").isEmpty());

        assertThat(account.receive(orders)).isEmpty();
        account.send(invoices, "late");
        assertThat(reset).isNotDone();
        account.delete(orders, first);
        assertThat(reset.join().at("/inFlight").intValue()).isZero();
        assertThat(account.receive(orders)).isEmpty();
        assertThat(account.receive(invoices)).isEmpty();
    }

    @Test
    void aResetGivesUpOnMessagesThatStayInFlight() {
        String queue = account.createQueue("orders", Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "3600"));
        account.send(queue, "stuck");
        account.receive(queue);

        assertThat(account.post("reset?wait=100ms", "").at("/inFlight").intValue())
                .isOne();

        account.post("clock/advance", "{\"by\":\"2h\"}");
        assertThat(account.receive(queue)).isEmpty();
    }

    @Test
    void aResetDoesNotWaitForAMessageThatAFaultHoldsBack() {
        String queue = account.createQueue("orders");
        account.send(queue, "held back");
        account.inject("{'reorder':true,'delay':'1m'}");
        assertThat(account.receive(queue)).isEmpty();

        assertThat(account.post("reset", "").at("/inFlight").intValue()).isZero();
    }

    @Test
    void aResetEmptiesTheOtherApisAndRecreatesDeclaredQueues() {
        try (CreatedAccount created = CreatedAccount.with("""
                oci:
                  queues: [{displayName: jobs, compartmentId: shop}]
                mns:
                  queues: [{name: mails}, {name: changed, DelaySeconds: 0}]
                  topics:
                    - name: news
                      subscriptions:
                        - {name: mails, Endpoint: "acs:mns:cn-local:1:queues/mails", NotifyContentFormat: SIMPLIFIED}
                        - {name: nobody, Endpoint: "http://localhost:1/news"}
                """)) {
            CloudTopic news = created.mns.getTopicRef("news");
            TopicMessage message = new Base64TopicMessage();
            message.setMessageBody("news");
            news.publishMessage(message);
            created.put(created.ocid("jobs"), "job");
            created.mns.getQueueRef("mails").delete();
            QueueMeta delayed = new QueueMeta();
            delayed.setQueueName("changed");
            delayed.setDelaySeconds(9L);
            created.mns.getQueueRef("changed").setAttributes(delayed);
            assertThat(news.getAttribute().getMessageCount()).isOne();

            created.tools.post("reset", "");

            assertThat(news.getAttribute().getMessageCount()).isZero();
            assertThat(created.get(created.ocid("jobs"))).isEmpty();
            assertThat(created.mns.getQueueRef("changed").getAttributes().getDelaySeconds())
                    .isEqualTo(9);
            news.publishMessage(message);
            assertThat(created.receiveFromMns("mails")).contains("news");
        }
    }

    @Test
    void queuesCanBeRecreatedImmediatelyEvenOnAStrictServer() {
        TestServer server = SharedServer.STRICT.get();
        TestAccount strict = TestAccount.on(server);
        String queue = strict.createQueue("orders");
        strict.sqs.deleteQueue(delete -> delete.queueUrl(queue));

        strict.post("reset", "");

        assertThat(strict.createQueue("orders")).isEqualTo(queue);
    }

    @Test
    void aResetIsRetriedIfItConflictsWithAnotherTransaction() throws Exception {
        String queue = account.createQueue("orders");
        account.send(queue, "a");
        String queues = "FROM queue WHERE account = '" + account.number + "'";
        try (Connection other = TestServer.shared().database().connect();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT 1 FROM consumer_group WHERE queue_id IN (SELECT id " + queues + ") FOR UPDATE");
            CompletableFuture<Reply> reset = account.begin("POST", "reset", "");
            await().until(() -> isBlocking(statement));
            try {
                statement.execute("SELECT 1 " + queues + " FOR UPDATE"); // now each waits for the other
            } catch (SQLException deadlock) {
                // PostgreSQL ends one of the two, which is this one if the machine is slow
            }
            other.rollback();

            assertThat(reset.join().status()).isEqualTo(200);
        }
        assertThat(account.receive(queue)).isEmpty();
    }

    /** Within a transaction, {@code pg_stat_activity} would miss a connection that the server has just opened. */
    private static boolean isBlocking(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(
                "SELECT EXISTS (SELECT FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid)))")) {
            return row.next() && row.getBoolean(1);
        }
    }

    @Test
    @Slow
    void manyAccountsMoveTheirClocksAndAreDeletedWithoutSeeingEachOther() throws Exception {
        ExecutorService clients = Executors.newFixedThreadPool(16);
        try {
            List<CompletableFuture<?>> tests = new ArrayList<>();
            for (int i = 0; i < ACCOUNTS; i++) {
                int hours = i + 1;
                tests.add(CompletableFuture.runAsync(() -> liveAlone(hours), clients));
            }
            CompletableFuture.allOf(tests.toArray(CompletableFuture[]::new)).join();
        } finally {
            clients.shutdownNow();
        }
    }

    /** Uses a new account as if there were no others. */
    private static void liveAlone(int hours) {
        TestAccount alone = TestAccount.shared();
        try (alone.sqs) {
            String queue = alone.createQueue(
                    "orders",
                    Map.of(
                            QueueAttributeName.DELAY_SECONDS,
                            "900",
                            QueueAttributeName.MESSAGE_RETENTION_PERIOD,
                            String.valueOf(hours * 3_600)));
            alone.post("clock/freeze", "");
            alone.send(queue, "delayed " + hours);
            assertThat(alone.receive(queue)).isEmpty();

            Reply visible = alone.post("clock/advance", "{\"by\":\"15m\"}");
            assertThat(visible.at("/visible").intValue()).isEqualTo(1);
            assertThat(alone.receive(queue)).extracting(Message::body).containsExactly("delayed " + hours);
            Reply early = alone.post("clock/advance", "{\"by\":" + (hours * 3_600 - 901) + "}");
            assertThat(early.at("/expired").intValue()).isZero();
            Reply expired = alone.post("clock/advance", "{\"by\":1}");
            assertThat(expired.at("/expired").intValue()).isEqualTo(1);
            assertThat(Duration.parse(alone.get("clock").at("/offset").stringValue()))
                    .isCloseTo(Duration.ofHours(hours), Duration.ofMinutes(10));

            alone.request("DELETE", "accounts/" + alone.number, "");
            assertThat(alone.sqs.listQueues().queueUrls()).isEmpty();
        }
    }
}
