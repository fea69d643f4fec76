package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestTopic;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

class ResetIT {

    private static final int ACCOUNTS = 200;

    private final TestAccount account = TestAccount.shared();

    @Test
    void anAccountHasNothingAfterAReset() {
        String queue = account.createQueue("orders");
        account.createQueue("invoices");
        account.send(queue, "a");
        account.post("snapshots/base", "");
        account.post("clock/advance", "{\"by\":\"1d\"}");
        account.post("faults", "{\"action\":\"CreateQueue\",\"error\":\"RequestThrottled\"}");

        Reply reset = account.post("reset", "");

        assertThat(reset.status()).isEqualTo(200);
        assertThat(reset.at("/queues").intValue()).isEqualTo(2);
        assertThat(account.sqs.listQueues().queueUrls()).isEmpty();
        assertThat(account.get("snapshots").at("/snapshots")).isEmpty();
        assertThat(account.get("events").at("/events")).isEmpty();
        assertThat(account.get("clock").at("/offset").stringValue()).isEqualTo("PT0S");
        assertThat(account.receive(account.createQueue("orders"))).isEmpty();
    }

    @Test
    void queuesCanBeCreatedAgainAtOnceAlthoughTheServerIsStrict() {
        try (TestServer server = TestServer.on(TestPostgres.newDatabase(), "polyqueue.sqs.strict=true")) {
            TestAccount strict = TestAccount.on(server);
            String queue = strict.createQueue("orders");
            strict.sqs.deleteQueue(delete -> delete.queueUrl(queue));
            strict.createQueue("invoices");

            strict.post("reset", "");

            assertThat(strict.createQueue("orders")).isEqualTo(queue);
            strict.createQueue("invoices");
        }
    }

    @Test
    @ResourceLock(SoleAccounts.LOCK)
    void waitingReceivesFailBecauseTheirQueueIsGone() {
        TestAccount alone = TestAccount.on(SoleAccounts.SERVER);
        CompletableFuture<List<Message>> poll = alone.beginReceive(alone.createQueue("orders"));
        await().until(() -> SoleAccounts.SERVER.bean(Receivers.class).waiting() == 1);

        alone.post("reset", "");

        assertThatThrownBy(poll::join)
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(QueueDoesNotExistException.class);
    }

    @Test
    @ResourceLock(SoleAccounts.LOCK)
    void queuesAndTopicsOfTheOtherApisAreDeletedToo() {
        Mns mns = SoleAccounts.MNS;
        Oci oci = SoleAccounts.OCI;
        var queue = mns.queue();
        TestTopic topic = TestTopic.create(mns).subscribe(queue);
        var ociQueue = oci.queue();

        SoleAccounts.OF_MNS.post("reset", "");

        mns.http().get(queue.path()).refused(404, "QueueNotExist");
        mns.http().get(topic.path()).refused(404, "TopicNotExist");
        assertThat(oci.describe(ociQueue).getId()).isEqualTo(ociQueue.id());
        assertThat(oci.http()
                        .get("/workRequests?compartmentId=" + Oci.COMPARTMENT)
                        .items())
                .isNotEmpty();

        SoleAccounts.OF_OCI.post("reset", "");

        oci.http().get("/queues/" + ociQueue.id()).refused(404, "NotAuthorizedOrNotFound");
        assertThat(oci.http()
                        .get("/workRequests?compartmentId=" + Oci.COMPARTMENT)
                        .items())
                .isEmpty();
    }

    @Test
    void aResetIsRepeatedIfItConflictsWithAnotherTransaction() throws Exception {
        account.createQueue("orders");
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
        assertThat(account.sqs.listQueues().queueUrls()).isEmpty();
    }

    private static boolean isBlocking(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(
                "SELECT EXISTS (SELECT FROM pg_stat_activity WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid)))")) {
            return row.next() && row.getBoolean(1);
        }
    }

    @Test
    void manyAccountsMoveTheirClocksAndAreResetWithoutSeeingEachOther() throws Exception {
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

            assertThat(alone.post("reset", "").at("/queues").intValue()).isEqualTo(1);
            assertThat(alone.sqs.listQueues().queueUrls()).isEmpty();
        }
    }
}
