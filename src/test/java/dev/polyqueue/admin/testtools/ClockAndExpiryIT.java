package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.Message;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.engine.concurrent.Locks;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.resilience.Breakpoint;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the background expiry is doing, changing an account's clock loses neither a message nor an event. */
@UsesExclusiveServer
class ClockAndExpiryIT {

    private static final String FIFO = """
            sqs: {queues: [{name: orders.fifo, FifoQueue: true, ContentBasedDeduplication: true}]}
            """;

    /** In each API, a message becomes a dead letter after one receive. */
    private static final String DEAD_LETTERS = """
            sqs:
              queues:
                - {name: orders, deadLetterQueue: {name: orders-dead, maxReceiveCount: 1}}
                - {name: orders-dead}
            oci:
              compartmentId: shop
              queues:
                - {displayName: first, deadLetterQueueDeliveryCount: 1}
                - {displayName: second, deadLetterQueueDeliveryCount: 1}
            """;

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final TestDatabase database = server.database();
    private final List<CreatedAccount> accounts = new ArrayList<>();

    @AfterEach
    void deleteAccounts() {
        for (CreatedAccount account : accounts) {
            succeeded(account.tools.request("DELETE", "accounts/" + account.tools.number, ""));
            account.close();
        }
    }

    @Test
    void aMessageThatIsSentAfterAResetDoesNotExpireByTheOldClock() {
        CreatedAccount account = account(FIFO);
        advance(account, "5d");

        duringTheExpiry(() -> {
            succeeded(account.tools.post("reset", ""));
            sendToFifo(account);
        });

        assertThat(account.tools.receive(account.url("orders.fifo"))).hasSize(1);
    }

    @Test
    void aVisibleMessageSurvivesTheReturnToRealTime() {
        CreatedAccount account = account(FIFO);
        advance(account, "5d");
        sendToFifo(account);

        duringTheExpiry(() -> succeeded(account.tools.request("DELETE", "clock", "")));

        assertThat(account.tools.receive(account.url("orders.fifo"))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "fifo, fifo_message_group, source",
        "fifo, active_consumer_group, dead",
        "normal, active_consumer_group, dead"
    })
    void anMnsDeadLetterThatCannotMoveDuringAnAdvanceMovesAfterwards(String type, String table, String lockedQueue) {
        CreatedAccount account = withMnsLastReceive(type, Duration.ofHours(1), Duration.ofDays(7));

        CompletableFuture<Reply> advancing;
        try (HeldLock other = new HeldLock(
                database,
                "SELECT 1 FROM %s WHERE queue_id = %d FOR UPDATE".formatted(table, queueId(account, lockedQueue)))) {
            advancing = beginAdvance(account, "2h");
            await().until(() -> advancing.isDone() || other.waiter().isPresent());
        }
        Reply advanced = advancing.join();

        assertThat(events(account, "expired")).isZero();
        assertThat(expired(advanced)).isZero();
        await().untilAsserted(() -> assertThat(account.receiveFromMns("dead")).hasValue("x"));
    }

    @ParameterizedTest
    @CsvSource({
        "normal, PT1H, PT3H, 0",
        "normal, PT1H, PT90M, 1",
        "normal, PT3H, PT1H, 1",
        "fifo, PT1H, PT3H, 0",
        "fifo, PT1H, PT90M, 1",
        "fifo, PT3H, PT1H, 1"
    })
    void anMnsDeadLetterExpiresByItsTargetsRetentionPeriod(String type, Duration source, Duration target, int expired) {
        CreatedAccount account = withMnsLastReceive(type, source, target);

        assertThat(expired(account.tools.get("clock/preview?by=2h"))).isEqualTo(expired);
        assertThat(expired(advance(account, "2h"))).isEqualTo(expired);

        assertThat(events(account, "deadLettered")).isOne();
        assertThat(events(account, "expired")).isEqualTo(expired);
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    void anExhaustedMnsMessageWithoutATargetExpiresInItsSource(String type) {
        CreatedAccount account = withMnsLastReceive(type, Duration.ofHours(1), Duration.ofDays(7));
        account.mns.getQueueRef("dead").delete();

        assertThat(expired(advance(account, "2h"))).isOne();

        assertThat(events(account, "expired")).isOne();
    }

    /** Also shows that a slow advance doesn't stop the expiry of other accounts, since that reaches its breakpoint. */
    @Test
    void allEventsExistWhenAnAdvanceReturnsThatTheExpiryHasOverlapped() {
        CreatedAccount account = account(DEAD_LETTERS);
        account.tools.send(account.url("orders"), "x");
        assertThat(account.tools.receive(account.url("orders"))).hasSize(1);
        for (String queue : List.of(account.ocid("first"), account.ocid("second"))) {
            account.put(queue, "x");
            assertThat(account.get(queue)).hasSize(1);
        }
        String inAccount =
                "NEW.queue_id IN (%d, %d)".formatted(ociQueueId(account, "first"), ociQueueId(account, "second"));

        server.withoutJobs(() -> {
            try (StalledExpiry expiry = new StalledExpiry()) {
                CompletableFuture<Reply> advancing;
                try (Breakpoint firstMove = new Breakpoint(database, "INSERT OR UPDATE ON delivery", inAccount)) {
                    advancing = beginAdvance(account, "30d");
                    firstMove.awaitHit();
                    expiry.start();
                }

                assertThat(expired(Background.result("the advance", advancing))).isEqualTo(3);
                assertThat(List.of(events(account, "deadLettered"), events(account, "expired")))
                        .containsExactly(2, 3);
            }
        });
    }

    @Test
    void aClockThatRunsOnAfterAJumpStillExpiresMessages() {
        CreatedAccount account = account("sqs: {queues: [{name: orders, MessageRetentionPeriod: 60}]}");
        succeeded(account.tools.post("clock/freeze", ""));
        account.tools.send(account.url("orders"), "x");
        assertThat(expired(advance(account, "PT59.9S"))).isZero();

        succeeded(account.tools.post("clock/resume", ""));

        await().untilAsserted(() -> {
            server.bean(MessageMaintenanceService.class).removeExpired();
            assertThat(events(account, "expired")).isOne();
        });
    }

    /** A run of the expiry that has read the clocks, and halts on another account's message before any FIFO queue. */
    private final class StalledExpiry implements AutoCloseable {

        private final Breakpoint breakpoint;
        private CompletableFuture<Void> run = CompletableFuture.completedFuture(null);

        StalledExpiry() {
            CreatedAccount other = account("sqs: {queues: [{name: old}]}");
            other.tools.send(other.url("old"), "x");
            server.bean(ClockRegistry.class).advance(other.tools.number, Duration.ofDays(5));
            breakpoint = new Breakpoint(database, "DELETE ON delivery", "OLD.queue_id = " + queueId(other, "old"));
        }

        void start() {
            MessageMaintenanceService maintenance = server.bean(MessageMaintenanceService.class);
            run = Background.run(() -> Pacing.times(0).repeat(maintenance::removeExpired));
            breakpoint.awaitHit();
        }

        @Override
        public void close() {
            breakpoint.close();
            Background.result("the expiry", run);
        }
    }

    /** Lets the expiry go on once the calls have ended, or are waiting for it. */
    private void duringTheExpiry(Runnable calls) {
        server.withoutJobs(() -> {
            CompletableFuture<Void> called;
            try (StalledExpiry expiry = new StalledExpiry()) {
                expiry.start();
                called = Background.run(calls);
                await().until(() -> called.isDone() || aThreadWaitsForAClock());
            }
            Background.result("the calls", called);
        });
    }

    private static boolean aThreadWaitsForAClock() {
        return Thread.getAllStackTraces().values().stream()
                .anyMatch(stack -> Stream.of(stack)
                        .map(StackTraceElement::getClassName)
                        .filter(name -> name.startsWith("dev.polyqueue."))
                        .limit(2)
                        .toList()
                        .equals(List.of(Locks.class.getName(), ClockRegistry.class.getName())));
    }

    private CreatedAccount account(String queueFile) {
        CreatedAccount account = CreatedAccount.on(server, queueFile);
        accounts.add(account);
        return account;
    }

    /** An account whose MNS queue {@code source} has a message in flight that can't be received there again. */
    private CreatedAccount withMnsLastReceive(String type, Duration sourceRetention, Duration targetRetention) {
        CreatedAccount account = account("""
                mns:
                  queues:
                    - name: source
                      QueueType: %s
                      MessageRetentionPeriod: %d
                      DlqPolicy: {DeadLetterTargetQueue: dead, MaxReceiveCount: 1}
                    - {name: dead, MessageRetentionPeriod: %d}
                """.formatted(type, sourceRetention.toSeconds(), targetRetention.toSeconds()));
        Message message = new Message("x");
        message.setMessageGroupId("g");
        account.mns.getQueueRef("source").putMessage(message);
        assertThat(account.receiveFromMns("source")).hasValue("x");
        return account;
    }

    private long queueId(CreatedAccount account, String name) {
        return database.jdbc()
                .queryForObject(
                        "SELECT id FROM queue WHERE account = ? AND name = ?", Long.class, account.tools.number, name);
    }

    private long ociQueueId(CreatedAccount account, String displayName) {
        String ocid = account.ocid(displayName);
        return queueId(account, ocid.substring(ocid.lastIndexOf('.') + 1));
    }

    private static void sendToFifo(CreatedAccount account) {
        account.tools.sqs.sendMessage(send ->
                send.queueUrl(account.url("orders.fifo")).messageBody("x").messageGroupId("g"));
    }

    private static Reply advance(CreatedAccount account, String by) {
        return succeeded(beginAdvance(account, by).join());
    }

    private static CompletableFuture<Reply> beginAdvance(CreatedAccount account, String by) {
        return account.tools.begin("POST", "clock/advance", "{\"by\": \"" + by + "\"}");
    }

    private static int expired(Reply advanced) {
        return succeeded(advanced).at("/expired").intValue();
    }

    /** Counts the events of a type, without waiting for any. */
    private static int events(CreatedAccount account, String type) {
        return succeeded(account.tools.get("events?type=" + type)).at("/events").size();
    }

    private static Reply succeeded(Reply reply) {
        assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
        return reply;
    }
}
