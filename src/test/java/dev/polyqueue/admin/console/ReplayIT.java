package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import software.amazon.awssdk.services.sqs.model.Message;
import tools.jackson.databind.json.JsonMapper;

/** Archived messages are sent again, once each, to the consumer group that had them. */
class ReplayIT {

    @ParameterizedTest
    @EnumSource
    void aPeriodArrivesOnceInItsOrderOfSendingAndAgainWithoutItsReplays(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("earlier");
            queue.consume();
            String period = "finishedAfter=" + queue.now();
            queue.send("a", "b", "c");
            queue.consume();
            List<String> ids = queue.client.listed("id", queue.path("/messages?state=archived&" + period));

            assertThat(queue.replay(period)).containsExactly(3, 0);
            assertThat(queue.client.listed("replayOf", queue.path("/messages")))
                    .containsExactlyInAnyOrderElementsOf(ids);
            assertThat(queue.consume()).containsExactly("a", "b", "c");
            assertThat(queue.archived(period)).containsExactlyInAnyOrder("a", "b", "c", "a", "b", "c");

            assertThat(queue.replay(period)).containsExactly(3, 0);
            assertThat(queue.consume()).containsExactly("a", "b", "c");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageIsSkippedWhileItsReplayIsInTheQueue(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("a");
            queue.consume();
            queue.replay("");

            assertThat(queue.client
                            .get(queue.select("replay", ""))
                            .get("changed")
                            .intValue())
                    .isOne();
            assertThat(queue.replay("")).as("visible").containsExactly(0, 1);
            assertThat(queue.receive()).extracting(Held::body).containsExactly("a");
            assertThat(queue.replay("")).as("in flight").containsExactly(0, 1);

            queue.client.status("POST", queue.path("/purge"));
            assertThat(queue.replay("")).containsExactly(1, 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageIsSkippedWhileItsRedrivenReplayIsInTheQueue(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("a");
            queue.consume();
            queue.replay("");
            redrive(queue, deadLetter(queue));

            assertThat(queue.replay("")).containsExactly(0, 1);
            assertThat(queue.consume()).containsExactly("a");
            assertThat(queue.replay("")).as("consumed").containsExactly(1, 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageIsSkippedWhileItsReplayIsADeadLetter(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("a");
            queue.consume();
            queue.replay("");
            String deadLetter = deadLetter(queue);

            assertThat(queue.replay("")).containsExactly(0, 1);
            assertThat(replayTicked(queue)).isZero();
            redrive(queue, deadLetter);
            assertThat(queue.consume()).containsExactly("a");

            assertThat(queue.replay("")).containsExactly(1, 0);
            assertThat(TestServer.shared().database().jdbc().queryForObject("""
                    SELECT count(*) FROM replay_record WHERE consumer_group_id = (
                      SELECT consumer_group_id FROM consumer_group JOIN queue ON queue.id = queue_id
                      WHERE account = ? AND queue.name NOT LIKE 'dead%' AND dead_letters_of IS NULL)""", Long.class, queue.client.account))
                    .as("records that the next replay has to read")
                    .isOne();
        }
    }

    /** Older releases made no record of a dead letter, so its message can have a second replay. */
    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void aMessageIsSkippedWhileAReplayWaitsThatARedrivenOneHasOvertaken(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("a");
            queue.consume();
            queue.replay("");
            String earlier = deadLetter(queue);
            TestServer.shared().database().jdbc().update("""
                    DELETE FROM replay_record WHERE queue_id IN (SELECT id FROM queue WHERE account = ?)""", queue.client.account);
            assertThat(queue.replay("")).containsExactly(1, 0);
            Held later = queue.receive().getFirst();
            redrive(queue, earlier);
            assertThat(queue.consume()).containsExactly("a");

            assertThat(queue.replay("")).containsExactly(0, 1);
            later.delete().run();
            assertThat(queue.replay("")).containsExactly(1, 0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "MNS", "MNS_FIFO"})
    void aDeadReplayCountsAfterAPurgeOfItsSourceButNotOfItsOwnQueue(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("a");
            queue.consume();
            queue.replay("");
            deadLetter(queue);

            queue.client.status("POST", queue.path("/purge"));
            assertThat(queue.replay("")).containsExactly(0, 1);
            queue.client.status("POST", queue.deadLetters("/purge"));
            assertThat(queue.replay("")).containsExactly(1, 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aReplayThatWasRemovedAsADeadLetterReturnsOnlyIfAskedFor(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("a");
            queue.consume();
            queue.replay("");
            actOnDeadLetter(queue, "delete", deadLetter(queue));

            assertThat(queue.replay("")).containsExactly(0, 1);
            assertThat(queue.replay("outcome=removed")).containsExactly(1, 0);
            assertThat(queue.consume()).containsExactly("a");
            assertThat(queue.replay("")).containsExactly(1, 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theIdOfADeadReplaySparesItsOriginal(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("a", "b");
            queue.consume();
            queue.replay("bodyContains=a");
            deadLetter(queue);
            String id =
                    queue.client.listed("id", queue.deadLetters("/messages")).getFirst();

            assertThat(queue.run(queue.select("delete", "except=" + id))).containsExactly(1, 0);
            assertThat(queue.archived("")).containsExactly("a");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "OCI", "OCI_FIFO", "MNS"})
    void anArchivedDeadLetterIsSkippedWhileItsRedrivenReplayWaits(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            if (!kind.api().equals("OCI")) {
                queue.client.change("PATCH", queue.deadLetters(""), "{'archive':'1d'}");
            }
            queue.send("a");
            actOnDeadLetter(queue, "delete", deadLetter(queue));
            String messages = queue.deadLetters("/messages");
            String archived = messages + (messages.contains("?") ? "&" : "?") + "state=archived";
            IntSupplier replay = () -> actOnDeadLetter(
                    queue, "replay", queue.client.listed("key", archived).getFirst());
            assertThat(replay.getAsInt()).isOne();
            redrive(queue, queue.client.listed("key", messages).getFirst());

            assertThat(replay.getAsInt()).isZero();
            assertThat(queue.consume()).containsExactly("a");
            assertThat(replay.getAsInt()).isOne();
        }
    }

    @Test
    void aMessageIsSkippedWhileItsReplayWaitsInTheNewMessageGroupThatARedriveGaveIt() {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(Kind.MNS_FIFO)) {
            queue.sendWithoutGroup("a");
            await().until(queue::consume, List.of("a")::equals);
            queue.replay("");
            redrive(queue, deadLetter(queue));

            assertThat(queue.replay("")).containsExactly(0, 1);
        }
    }

    /** Lets the queue's only message fail, and returns its key as a dead letter. */
    private static String deadLetter(ArchivingQueue queue) {
        queue.receive().getFirst().hide().accept(1);
        queue.advance("2s");
        assertThat(queue.receive()).isEmpty();
        return await().until(() -> queue.client.listed("key", queue.deadLetters("/messages")), keys -> !keys.isEmpty())
                .getFirst();
    }

    private static void redrive(ArchivingQueue queue, String key) {
        assertThat(actOnDeadLetter(queue, "redrive", key)).isOne();
    }

    private static int actOnDeadLetter(ArchivingQueue queue, String action, String key) {
        String request = JsonMapper.shared().writeValueAsString(Map.of("action", action, "messages", List.of(key)));
        return queue.client
                .post(queue.deadLetters("/actions"), request)
                .get("done")
                .intValue();
    }

    @Test
    void aReplayWaitsInAPausedQueueWhoseArchiveGoesOn() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS_FIFO)) {
            queue.send("a");
            Held held = queue.receive().getFirst();
            queue.client.change("PUT", queue.path("/pause"), "{}");
            held.delete().run();

            assertThat(queue.replay("")).containsExactly(1, 0);
            assertThat(queue.receive()).isEmpty();
            queue.client.status("DELETE", queue.path("/pause"));
            assertThat(queue.consume()).containsExactly("a");
        }
    }

    @Test
    void twoTasksOrRequestsForTheSameSelectionSendItOnce() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            queue.send("a");
            queue.consume();
            String ticked = "{'action':'replay','messages':['%s']}"
                    .formatted(queue.client
                            .listed("key", "/orders/messages?state=archived")
                            .getFirst());
            String first = queue.select("replay", "");
            String second = queue.select("replay", "");

            assertThat(queue.run(first)).containsExactly(1, 0);
            assertThat(queue.consume()).containsExactly("a");
            assertThat(queue.run(second)).containsExactly(0, 1);
            assertThat(queue.client.change("POST", "/orders/actions", ticked).body())
                    .contains("\"done\":0");
            assertThat(queue.receive()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageAndItsArchivedReplayCountAsOne(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            String between = archiveWithReplay(queue);
            String original = "finishedBefore=" + between;
            String replay = "finishedAfter=" + between;

            assertThat(replayTicked(queue)).isOne();
            assertThat(queue.consume()).as("both ticked").containsExactly("a");

            assertThat(queue.replay(replay)).containsExactly(1, 0);
            assertThat(queue.replay("")).as("all").containsExactly(0, 1);
            assertThat(queue.replay(original)).as("the other period").containsExactly(0, 1);
            assertThat(queue.consume()).containsExactly("a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWaitingReplayCountsAfterItsRowHasLeftTheArchive(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("a");
            queue.consume();
            queue.advance("10070m"); // ten minutes less than the archive's period
            String original = "finishedBefore=" + queue.now();
            queue.replay("");
            queue.consume();
            assertThat(queue.replay(original)).containsExactly(1, 0);
            queue.advance("20m");
            assertThat(queue.archivedCount()).isOne();

            assertThat(queue.replay("")).containsExactly(0, 1);
            assertThat(queue.consume()).containsExactly("a");
        }
    }

    @Test
    void twoTasksForAMessageAndItsReplaySendItOnceHoweverFastItsConsumerIs() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            String between = archiveWithReplay(queue);
            String first = queue.select("replay", "finishedBefore=" + between);
            String second = queue.select("replay", "finishedAfter=" + between);

            assertThat(queue.run(first)).containsExactly(1, 0);
            assertThat(queue.consume()).containsExactly("a");
            assertThat(queue.run(second)).containsExactly(0, 1);
        }
    }

    @Test
    void aReplayWaitsForAnotherOfItsArchive() throws Exception {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS);
                Connection other = TestServer.shared().database().connect()) {
            queue.send("a");
            queue.consume();
            other.setAutoCommit(false);
            new JdbcTemplate(new SingleConnectionDataSource(other, true)).queryForList("""
                    SELECT pg_advisory_xact_lock(7814709, hashtext(current_schema()) # consumer_group_id)
                    FROM consumer_group JOIN queue ON queue.id = queue_id WHERE account = ?""", queue.client.account);
            queue.client.post(queue.select("replay", "") + "/start", "");

            await().until(() -> !TestServer.shared()
                    .database()
                    .jdbc()
                    .queryForList("SELECT 1 FROM pg_locks WHERE classid = 7814709 AND NOT granted")
                    .isEmpty());
            other.rollback();

            await().until(() -> !queue.receive().isEmpty());
        }
    }

    @Test
    void aReplayDoesNotWaitForAnArchiveWithItsIdInAnotherSchema() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS);
                HeldLock _ = new HeldLock(TestServer.shared().database(), """
                        SELECT pg_advisory_xact_lock(7814709, schema # consumer_group_id)
                        FROM consumer_group JOIN queue ON queue.id = queue_id, unnest(ARRAY[0, hashtext('other')]) AS schema
                        WHERE account = '%s'""".formatted(queue.client.account))) {
            queue.send("a");
            queue.consume();

            assertThat(replayTicked(queue)).isOne();
        }
    }

    /** Returns a time between the ends of the message and its replay. */
    private static String archiveWithReplay(ArchivingQueue queue) {
        queue.send("a");
        queue.consume();
        String between = queue.now();
        queue.replay("");
        queue.consume();
        return between;
    }

    private static int replayTicked(ArchivingQueue queue) {
        return act(queue.client, queue.path(""), "replay", "state=archived");
    }

    /** Applies an action to all listed messages, and returns how many it has changed. */
    private static int act(ConsoleClient client, String queue, String action, String query) {
        Map<String, Object> request =
                Map.of("action", action, "messages", client.listed("key", queue + "/messages?" + query));
        return client.post(queue + "/actions", JsonMapper.shared().writeValueAsString(request))
                .path("done")
                .asInt();
    }

    @Test
    void aMessageThatAnOperatorRemovedIsReplayedOnlyIfAskedFor() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            queue.send("broken");
            act(queue.client, "/orders", "delete", "");
            queue.send("corrected");
            queue.consume();

            assertThat(queue.replay("")).containsExactly(1, 0);
            assertThat(queue.consume()).containsExactly("corrected");
            assertThat(queue.replay("outcome=removed")).containsExactly(1, 0);
            assertThat(queue.consume()).containsExactly("broken");

            queue.run(queue.select("delete", ""));
            assertThat(queue.archived("")).as("a deletion spares none").isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "MNS", "MNS_FIFO"})
    void aReplayedDeadLetterKeepsItsCauseAndCanBeRedriven(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            ConsoleClient client = queue.client;
            String name = kind == Kind.SQS_FIFO ? "dead.fifo" : "dead";
            client.declare(
                    switch (kind) {
                        case SQS, SQS_FIFO -> """
                                sqs:
                                  queues:
                                    - {name: dead%1$s, FifoQueue: %2$s, archive: 1d}
                                    - name: orders%1$s
                                      FifoQueue: %2$s
                                      deadLetterQueue: {name: dead%1$s, maxReceiveCount: 1}
                                """.formatted(kind.isFifo() ? ".fifo" : "", kind.isFifo());
                        default -> """
                                mns:
                                  queues:
                                    - {name: dead, QueueType: %1$s, archive: 1d}
                                    - name: orders
                                      QueueType: %1$s
                                      DlqPolicy: {DeadLetterTargetQueue: dead, MaxReceiveCount: 1}
                                """.formatted(kind.isFifo() ? "fifo" : "normal");
                    });
            String dead = "/" + name;
            queue.send("poison");
            queue.receive();
            queue.advance("11m");
            await().until(() ->
                    queue.receive().isEmpty() && !client.bodies(name).isEmpty());
            String cause = causeOfFirst(client, dead);
            act(client, dead, "delete", "");

            assertThat(act(client, dead, "replay", "state=archived")).isOne();

            assertThat(causeOfFirst(client, dead)).isEqualTo(cause).isNotEqualTo("unknown");
            assertThat(act(client, dead, "redrive", "")).isOne();
            assertThat(client.get(queue.path("/messages")).at("/messages/0").has("replayOf"))
                    .as("a redrive keeps the origin")
                    .isTrue();
            assertThat(queue.consume()).containsExactly("poison");
        }
    }

    private static String causeOfFirst(ConsoleClient client, String queue) {
        return client.get(queue + "/messages/"
                        + client.listed("key", queue + "/messages").getFirst())
                .at("/cause/kind")
                .stringValue();
    }

    @Test
    void aReplayKeepsItsAttributesAndIsNotCopied() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            ConsoleClient client = queue.client;
            String url = client.urlOf("orders");
            client.createQueue("copy");
            client.change("PATCH", "/orders", "{'copyTo':'copy'}");
            client.sendWithAttribute(url, "red one", "color", "red");
            client.sendWithAttribute(url, "blue one", "color", "blue");
            queue.consume();

            queue.replay("attribute.color=red");

            List<Message> replays = client.receive(url, 10);
            assertThat(replays).extracting(Message::body).containsExactly("red one");
            assertThat(replays.getFirst().messageAttributes()).containsOnlyKeys("color");
            assertThat(replays.getFirst().attributesAsStrings()).containsEntry("ApproximateReceiveCount", "1");
            assertThat(client.bodies("copy")).hasSize(2);
        }
    }

    @Test
    void aLargeReplayFollowsItsRateAndCanBeStopped() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            ConsoleClient client = queue.client;
            client.sendMany("orders", 1_100);
            queue.advance("1h");
            String task = queue.select("replay", "");
            assertThat(client.get(task).get("selected").intValue()).isEqualTo(1_100);

            client.post(task + "/start?perSecond=10", "");
            await().until(() -> client.get(task).get("done").intValue() == 1);
            queue.advance("1s");
            await().until(() -> client.get(task).get("done").intValue() == 11);
            client.status("DELETE", task);

            assertThat(queue.replay("")).containsExactly(1_089, 11);
            assertThat(client.change("GET", "/orders/export", "")
                            .body()
                            .lines()
                            .map(line -> JsonMapper.shared()
                                    .readTree(line)
                                    .get("body")
                                    .stringValue()))
                    .hasSize(1_100)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void aSharedMessageIsReplayedToOneConsumerGroupWithoutGainingMetadata() {
        ConsoleClient client = new ConsoleClient(TestServer.shared());
        client.declare("""
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      archive: 1d
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing}]""");
        try (QueueClient sdk =
                Clients.data(TestServer.shared().url(), Clients.caller(Tenancies.named(client.account)))) {
            TestQueue queue = new TestQueue(
                    sdk, client.get("/orders").at("/attributes/id").stringValue());
            String billing =
                    "group=" + client.get("/orders").at("/groups/2/name").stringValue();
            queue.put("shared");
            queue.delete(queue.one().getReceipt());

            assertThat(replayFirst(client, "/orders", "group=primary")).isOne();

            GetMessage replay = queue.one();
            assertThat(replay.getContent()).isEqualTo("shared");
            assertThat(replay.getMetadata()).isNull();
            assertThat(client.listed("replayOf", "/orders/messages?" + billing)).containsExactly("");
            assertThat(client.listed("body", "/orders/messages?state=archived&" + billing))
                    .isEmpty();
        }
    }

    @Test
    void aFinishedDeadLetterReturnsToItsDeadLetterGroup() {
        ConsoleClient client = new ConsoleClient(TestServer.shared());
        FifoQueue queue = FifoQueue.create(TestServer.shared(), client.account, "'deadLetterQueueDeliveryCount':1");
        String path = "/" + queue.id().substring(queue.id().lastIndexOf('.') + 1);
        client.change("PATCH", path, "{'archive':'1d'}");
        queue.put("Ada", "poison");
        queue.hide(queue.get().getFirst(), 0);
        queue.deadLetters()
                .delete(await().until(queue.deadLetters()::get, found -> !found.isEmpty())
                        .getFirst());

        assertThat(replayFirst(client, path, "group=primary-dlq")).isOne();

        assertThat(queue.get()).isEmpty();
        assertThat(FifoQueue.contents(queue.deadLetters().get())).containsExactly("poison");
    }

    private static int replayFirst(ConsoleClient client, String queue, String group) {
        String key = client.listed("key", queue + "/messages?state=archived&" + group)
                .getFirst();
        return client.post(queue + "/actions?" + group, "{\"action\":\"replay\",\"messages\":[\"" + key + "\"]}")
                .path("done")
                .asInt();
    }
}
