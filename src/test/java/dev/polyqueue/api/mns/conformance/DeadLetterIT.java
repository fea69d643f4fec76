package dev.polyqueue.api.mns.conformance;

import static com.aliyun.mns.model.MessageSystemPropertyName.DLQ_MESSAGE_TYPE;
import static com.aliyun.mns.model.MessageSystemPropertyName.DLQ_ORIGIN_MESSAGE_ID;
import static com.aliyun.mns.model.MessageSystemPropertyName.DLQ_SOURCE_ARN;
import static dev.polyqueue.api.mns.conformance.DeclaredQueues.bodies;
import static dev.polyqueue.api.mns.conformance.DeclaredQueues.message;
import static dev.polyqueue.api.mns.conformance.DeclaredQueues.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.MessagePropertyValue;
import com.aliyun.mns.model.QueueMeta;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;

/** The dead letters of queues, through the 2015 API. */
class DeadLetterIT {

    private static String source(String type, int maxReceiveCount) {
        return "{name: source, QueueType: %s, DlqPolicy: {DeadLetterTargetQueue: dead, MaxReceiveCount: %d}}"
                .formatted(type, maxReceiveCount);
    }

    /** Unlike the test tools, this moves nothing but the clock, as real time does. */
    private static void pass(DeclaredQueues account, int seconds) {
        TestServer.shared().bean(ClockRegistry.class).advance(account.tools().number, Duration.ofSeconds(seconds));
    }

    @ParameterizedTest
    @CsvSource({"normal, normal, g", "normal, fifo, g", "normal, fifo,", "fifo, normal, g", "fifo, fifo, g"})
    @Contract(value = "3.11", evidence = Evidence.ASSUMED)
    void anExhaustedMessageIsDeadLetteredAsANewMessageAndCanBeRedriven(String from, String to, String group)
            throws Exception {
        try (var account = new DeclaredQueues(source(from, 2), "{name: dead, QueueType: " + to + "}")) {
            Message message = message(group, "x");
            message.setPriority(3);
            message.setUserProperties(Map.of("colour", new MessagePropertyValue("red")));
            String id = account.sdk("source").putMessage(message).getMessageId();
            Message first = account.receiveOne("source");
            pass(account, 30);
            assertThat(account.receiveOne("source").getDequeueCount()).isEqualTo(2);
            pass(account, 29);
            assertThat(account.counts("dead")).containsExactly(0L, 0L, 0L);

            pass(account, 1);

            Message dead = account.receiveOne("dead");
            assertThat(account.counts("source")).containsExactly(0L, 0L, 0L);
            assertThat(dead.getMessageId()).isNotEqualTo(id);
            assertThat(dead.getSystemProperty(DLQ_ORIGIN_MESSAGE_ID).getStringValueByType())
                    .isEqualTo(id);
            assertThat(dead.getSystemProperty(DLQ_SOURCE_ARN).getStringValueByType())
                    .isEqualTo("acs:mns:cn-local:" + account.tools().number + ":queues/source");
            assertThat(dead.getSystemProperty(DLQ_MESSAGE_TYPE)).isNull();
            assertThat(dead.getEnqueueTime()).isEqualTo(first.getEnqueueTime());

            pass(account, 30);
            succeeded(account.console("POST", "dead", "/redrive", ""));
            await().until(() -> account.counts("source").get(0) == 1);
            Message back = account.receiveOne("source");
            assertThat(account.counts("dead")).containsExactly(0L, 0L, 0L);
            assertThat(back.getSystemProperty(DLQ_SOURCE_ARN)).isNull();
            assertThat(List.of(dead, back)).allSatisfy(moved -> {
                assertThat(moved.getMessageBodyAsRawString()).isEqualTo("x");
                assertThat(moved.getDequeueCount()).isEqualTo(1);
                assertThat(moved.getPriority()).isEqualTo(3);
                assertThat(moved.getMessageGroupId()).isEqualTo(group);
                assertThat(moved.getUserProperties().get("colour").getStringValueByType())
                        .isEqualTo("red");
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    @Contract(value = "3.11", evidence = Evidence.ASSUMED)
    void peeksAndCountsSeeAllDeadLettersImmediatelyEvenIfOthersWaitInTheSource(String type) throws Exception {
        try (var account = new DeclaredQueues(source(type, 1), "{name: dead}")) {
            for (int batch = 0; batch < 6; batch++) {
                account.sdk("source")
                        .batchPutMessage(IntStream.range(batch * 16, batch * 16 + 16)
                                .mapToObj(i -> message("g" + i, "m" + i))
                                .toList());
            }
            List<String> first = bodies(account.receive("source"));
            pass(account, 30);
            assertThat(bodies(account.peek("dead"))).isEqualTo(first);

            for (int batch = 0; batch < 4; batch++) {
                assertThat(account.receive("source")).hasSize(16);
            }
            account.sdk("source").popMessage();
            pass(account, 30);

            assertThat(account.counts("dead")).containsExactly(81L, 0L, 0L);
            assertThat(account.counts("source")).containsExactly(15L, 0L, 0L);
        }
    }

    @Test
    @Contract(value = "3.11", evidence = Evidence.ASSUMED)
    void aLongPollOnTheTargetGetsADeadLetterWhenItsLastVisibilityTimeoutEnds() throws Exception {
        try (var account = new DeclaredQueues(source("normal", 1), "{name: dead}")) {
            succeeded(account.tools().post("clock/resume", "{}"));
            account.send("source", null, "x");
            String handle = account.receiveOne("source").getReceiptHandle();
            FutureTask<Message> poll =
                    new FutureTask<>(() -> account.sdk("dead").popMessage(30));
            new Thread(poll).start();
            account.tools().awaitWaitingReceive(TestServer.shared());

            account.sdk("source").changeMessageVisibilityTimeout(handle, 1);

            assertThat(poll.get(20, TimeUnit.SECONDS).getMessageBodyAsRawString())
                    .isEqualTo("x");
        }
    }

    @Test
    @Contract(value = "3.11", evidence = Evidence.ASSUMED)
    void aDeadLetterNoLongerBlocksItsGroupAndTheTargetKeepsTheOrder() throws Exception {
        try (var account = new DeclaredQueues(source("fifo", 1), "{name: dead, QueueType: fifo}")) {
            account.sdk("source").batchPutMessage(List.of(message("g", "1"), message("g", "2")));
            for (String body : List.of("1", "2")) {
                assertThat(bodies(account.receive("source"))).containsExactly(body);
                pass(account, 30);
            }

            Message first = account.receiveOne("dead");
            account.sdk("dead").deleteMessage(first.getReceiptHandle());

            assertThat(bodies(List.of(first, account.receiveOne("dead")))).containsExactly("1", "2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    @Contract(value = "3.11", evidence = Evidence.ASSUMED)
    void theTargetsRetentionPeriodCountsFromTheFirstSend(String type) throws Exception {
        try (var account = new DeclaredQueues(
                source(type, 1).replace("name: source", "name: source, MessageRetentionPeriod: 60"),
                "{name: dead, QueueType: " + type + ", MessageRetentionPeriod: 600}")) {
            account.send("source", "g", "x");
            account.receiveOne("source");

            account.advance("599s");
            assertThat(bodies(account.peek("dead"))).containsExactly("x");
            pass(account, 1);

            assertThat(account.peek("dead")).isEmpty();
            assertThat(account.receive("dead")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    void aDeadLetterThatCannotMoveAtOnceDoesNotExpireInItsSource(String type) throws Exception {
        TestServer server = TestServer.shared();
        JdbcConnectionDetails database = server.bean(JdbcConnectionDetails.class);
        try (var account = new DeclaredQueues(
                        source(type, 1).replace("name: source", "name: source, MessageRetentionPeriod: 60"),
                        "{name: dead}");
                Connection other = DriverManager.getConnection(
                        database.getJdbcUrl(), database.getUsername(), database.getPassword());
                PreparedStatement lockTarget =
                        other.prepareStatement("SELECT 1 FROM active_consumer_group WHERE queue_id = ? FOR UPDATE")) {
            account.send("source", "g", "x");
            account.receiveOne("source");
            account.send("source", "h", "never received");
            other.setAutoCommit(false);
            String target = "SELECT id FROM queue WHERE account = ? AND name = 'dead'";
            lockTarget.setLong(1, server.database().jdbc().queryForObject(target, Long.class, account.tools().number));
            assertThat(lockTarget.executeQuery().next()).isTrue();
            pass(account, 600);

            await().untilAsserted(
                            () -> { // a call skips the account while the scheduled expiry has its clock
                                server.bean(MessageMaintenanceService.class).removeExpired();
                                assertThat(account.tools()
                                                .get("events?type=expired&atLeast=1")
                                                .status())
                                        .isEqualTo(200);
                            });
            assertThat(account.receive("source")).isEmpty();
            other.rollback();

            // The move skips a message group that the background expiry is checking
            await().untilAsserted(
                            () -> assertThat(bodies(account.receive("dead"))).containsExactly("x"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    void aPurgedMessageDoesNotBecomeADeadLetterThroughAServerThatHasMissedThePurge(String type) throws Exception {
        QueueService queues = TestServer.shared().bean(QueueService.class);
        try (var account = new DeclaredQueues(source(type, 1), "{name: dead}")) {
            account.send("source", "g", "x");
            account.receiveOne("source");
            Queue outdated = queues.ofAccount(account.tools().number).stream()
                    .filter(queue -> queue.key().name().equals("source"))
                    .findAny()
                    .orElseThrow();
            queues.purge(outdated.key());
            pass(account, 30);

            TestServer.shared()
                    .bean(MessageService.class)
                    .receive(new Receive(outdated, outdated.primary(), 1, 30_000, 0, () -> true, null))
                    .get(20, TimeUnit.SECONDS);

            assertThat(account.receive("dead")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    @Contract(value = "3.11", evidence = Evidence.ASSUMED)
    void messagesStayWhileTheTargetDoesNotExist(String type) throws Exception {
        try (var account = new DeclaredQueues(source(type, 1), "{name: dead}")) {
            account.send("source", "g", "x");
            account.receiveOne("source");
            account.sdk("dead").delete();
            pass(account, 30);
            assertThat(account.receiveOne("source").getDequeueCount()).isEqualTo(2);

            QueueMeta again = new QueueMeta();
            again.setQueueName("dead");
            account.client().createQueue(again);
            pass(account, 30);

            assertThat(account.receive("source")).isEmpty();
            assertThat(bodies(account.receive("dead"))).containsExactly("x");
        }
    }

    @Test
    @Contract(value = "3.11", evidence = Evidence.ASSUMED)
    void inACycleAMessageMovesOnlyAfterItWasReceivedInEachQueue() throws Exception {
        try (var account = new DeclaredQueues(
                source("normal", 1),
                "{name: dead, QueueType: fifo, DlqPolicy: {DeadLetterTargetQueue: source, MaxReceiveCount: 1}}")) {
            account.send("source", "g", "x");
            account.receiveOne("source");
            account.advance("1h");
            String id = account.receiveOne("dead").getMessageId();
            account.advance("1h");

            Message back = account.receiveOne("source");

            assertThat(back.getSystemProperty(DLQ_ORIGIN_MESSAGE_ID).getStringValueByType())
                    .isEqualTo(id);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    void theTestToolsAdvanceTheClockUntilAMessageIsDeadLetteredAndFollowIt(String type) throws Exception {
        try (var account = new DeclaredQueues(source(type, 1), "{name: dead, QueueType: " + type + "}")) {
            account.send("source", "g", "poison");
            account.receiveOne("source");

            Reply reply = succeeded(account.tools()
                    .post("clock/advance-until-dead-lettered", "{\"queue\": \"source\", \"processingTime\": \"0s\"}"));

            assertThat(reply.at("/deliveries").intValue()).isEqualTo(1);
            succeeded(account.tools().get("queues/source/idle"));
            Message dead = account.receiveOne("dead");
            account.sdk("dead").deleteMessage(dead.getReceiptHandle());
            assertThat(succeeded(account.tools().get("events?queue=dead")).at("/events"))
                    .hasSize(3)
                    .allSatisfy(event -> assertThat(event.toString()).contains("poison", dead.getMessageId()));
        }
    }

    @Test
    void theHistoryShowsThatADeadLetterArrivedBeforeTheReceiveThatFetchedIt() throws Exception {
        try (var account = new DeclaredQueues(source("normal", 1), "{name: dead}")) {
            account.send("source", null, "x");
            account.receiveOne("source");
            pass(account, 30);

            account.receiveOne("dead");

            assertThat(succeeded(account.tools().get("events?queue=dead"))
                            .at("/events")
                            .valueStream())
                    .extracting(event -> event.path("type").asString())
                    .containsExactly("sent", "received");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "fifo"})
    void theConsoleDrawsThePolicyAndCountsDeadLettersByTheirSource(String type) throws Exception {
        try (var account = new DeclaredQueues(source(type, 1), "{name: dead, QueueType: " + type + "}")) {
            account.send("source", "g", "poison");
            account.send("dead", "h", "sent directly");
            account.receiveOne("source");
            account.advance("30s");

            Reply diagram = succeeded(account.tools().get("diagram"));
            Reply counted = succeeded(account.console("GET", "dead", "/dead-letters", ""));

            assertThat(diagram.at("/nodes").valueStream())
                    .extracting(node -> node.path("name").asString() + " "
                            + node.path("kind").asString())
                    .containsExactlyInAnyOrder("source queue", "dead deadLetterQueue");
            assertThat(diagram.at("/edges").valueStream()).singleElement().satisfies(edge -> {
                assertThat(edge.path("from").asString()).endsWith("/source");
                assertThat(edge.path("to").asString()).endsWith("/dead");
                assertThat(edge.path("maxReceiveCount").asInt()).isOne();
            });
            assertThat(counted.at("/kinds").valueStream())
                    .extracting(kind -> kind.path("source").asString("none") + " " + kind.path("messages"))
                    .containsExactlyInAnyOrder("source 1", "none 1");
        }
    }

    @Test
    void aQueueFileRequiresTheTargetReplacesTagsAndRemovesAPolicy() {
        try (var account = new DeclaredQueues(source("fifo", 1), "{name: dead, tags: {a: b}}")) {
            String path = "accounts/" + account.tools().number;
            String missing = "mns: {queues: [" + source("fifo", 1).replace("dead", "none") + "]}";
            String changed = "mns: {queues: [{name: source, DlqPolicy: {Enabled: false}}, {name: dead, tags: {c: d}}]}";

            Reply refused = account.tools().request("PUT", path, CreatedAccount.body(missing));
            succeeded(account.tools().request("PUT", path, CreatedAccount.body(changed)));

            assertThat(refused.status()).isEqualTo(400);
            assertThat(refused.at("/detail").stringValue()).contains("The DeadLetterTargetQueue none does not exist");
            assertThat(succeeded(account.console("GET", "source", "", ""))
                            .body()
                            .hasNonNull("deadLetterQueue"))
                    .isFalse();
            assertThat(account.console("GET", "dead", "", "").at("/tags").propertyNames())
                    .containsExactly("c");
        }
    }
}
