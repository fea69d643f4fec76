package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.testing.TestServer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What is done to a message or to one of its replays holds for all of them, and no replay breaks a FIFO order. */
class ReplayOriginIT {

    private static final String ARCHIVE = "/messages?state=archived&order=oldest";

    @ParameterizedTest
    @EnumSource
    void aMessageIsExcludedByItsOwnIdOrByThatOfAReplay(Kind kind) {
        try (ArchivingQueue queue = replayedOnce(kind)) {
            List<String> ids = archived(queue, "id", "a");
            assertThat(ids).hasSize(2);

            for (String id : ids) {
                assertThat(queue.replay("except=" + id)).containsExactly(1, 0);
                assertThat(queue.consume()).containsExactly("b");
                String task = queue.task("replay", "selection=" + selectArchive(queue) + "&except=" + id);
                assertThat(queue.run(task)).containsExactly(1, 0);
                assertThat(queue.consume()).containsExactly("b");
            }

            assertThat(queue.run(queue.select("delete", "except=" + ids.getLast())))
                    .containsExactly(1, 0);
            assertThat(queue.archived("")).containsExactly("a", "a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theIdOfAWaitingReplaySparesItsOriginalAndNoOther(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("a", "b", "c");
            queue.consume();
            queue.replay("");
            List<String> waiting = queue.client.listed("id", queue.path("/messages?order=oldest"));
            queue.receive();

            assertThat(queue.run(queue.select("delete", "except=" + waiting.get(0) + "," + waiting.get(1))))
                    .containsExactly(0, 1);
            assertThat(queue.run(
                            queue.task("delete", "selection=" + selectArchive(queue) + "&except=" + waiting.get(1))))
                    .containsExactly(0, 2);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageWhoseWaitingReplayWasRemovedReturnsOnlyIfAskedFor(Kind kind) {
        try (ArchivingQueue queue = replayedOnce(kind)) {
            String id = archived(queue, "id", "a").getFirst();
            queue.replay("");
            assertThat(queue.run(queue.task("delete", "search=" + id))).containsExactly(1, 0);
            assertThat(queue.consume()).containsExactly("b");

            assertThat(queue.replay("outcome=deleted")).containsExactly(1, 1);
            assertThat(queue.consume()).containsExactly("b");
            assertThat(queue.replay("outcome=removed")).containsExactly(1, 0);
            assertThat(queue.consume()).containsExactly("a");
            assertThat(queue.replay("")).as("its latest replay was consumed").containsExactly(2, 0);
        }
    }

    @Test
    void aRemovalCountsWhileTheArchiveIsOffAndTickingUndoesIt() {
        try (ArchivingQueue queue = replayedOnce(Kind.SQS)) {
            queue.client.change("PATCH", queue.path(""), "{'archive':'off'}");
            queue.replay("");
            queue.run(queue.task("delete", ""));

            assertThat(queue.replay("")).containsExactly(0, 2);
            assertThat(act(queue, "replay", archived(queue, "key", "a").getFirst()))
                    .isOne();
            assertThat(queue.consume()).containsExactly("a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void erasingAnyRowOfAMessageErasesTheOthers(Kind kind) {
        try (ArchivingQueue queue = replayedOnce(kind)) {
            String replayOfA = archived(queue, "id", "a").getLast();

            assertThat(queue.run(queue.select("delete", "search=" + replayOfA))).containsExactly(1, 0);
            assertThat(queue.archived("")).containsExactly("b", "b");
            queue.replay("");
            assertThat(queue.consume()).containsExactly("b");

            assertThat(act(queue, "delete", archived(queue, "key", "b").getFirst()))
                    .isOne();
            assertThat(queue.archived("")).isEmpty();
            assertThat(queue.archivedCount()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageIsNotReportedAsErasedWhileItsReplayCanReturnToTheArchive(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("a", "b");
            queue.consume();
            String id = archived(queue, "id", "a").getFirst();
            String keyBeforeTheReplay = archived(queue, "key", "a").getFirst();
            queue.replay("search=" + id);

            assertThat(act(queue, "delete", keyBeforeTheReplay)).isZero();
            assertThat(queue.run(queue.select("delete", ""))).containsExactly(1, 1);
            assertThat(queue.archived("")).containsExactly("a");

            assertThat(queue.consume()).containsExactly("a");
            assertThat(queue.run(queue.select("delete", "search=" + id))).containsExactly(1, 0);
            assertThat(queue.replay("")).containsExactly(0, 0);
        }
    }

    @Test
    void aMessageIsErasedByItsIdWhenOnlyItsReplayIsLeft() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            queue.send("a", "b");
            queue.consume();
            String id = archived(queue, "id", "a").getFirst();
            queue.advance("4d");
            queue.replay("");
            queue.consume();
            queue.advance("4d");

            assertThat(queue.run(queue.select("delete", "search=" + id))).containsExactly(1, 0);
            assertThat(queue.archived("")).containsExactly("b");
        }
    }

    @Test
    void anAttributeThatLooksLikeAnOriginMakesNoReplay() {
        try (ArchivingQueue queue = replayedOnce(Kind.SQS)) {
            String key = archived(queue, "key", "a").getFirst();
            byte[] name = "polyqueue:replayOf".getBytes(StandardCharsets.UTF_8);
            byte[] origin = (key.substring(key.lastIndexOf('.') + 1) + " 0").getBytes(StandardCharsets.UTF_8);
            ByteBuffer stored = ByteBuffer.allocate(100)
                    .putInt(name.length)
                    .put(name)
                    .putInt(origin.length)
                    .put(origin);
            MessageAttributeValue value = MessageAttributeValue.builder()
                    .dataType("Binary")
                    .binaryValue(SdkBytes.fromByteArray(stored.array()))
                    .build();
            queue.client.sqs.sendMessage(send -> send.queueUrl(queue.client.urlOf("orders"))
                    .messageBody("stranger")
                    .messageAttributes(Map.of("data", value)));
            queue.run(queue.task("delete", ""));

            assertThat(queue.replay("")).containsExactly(2, 0);
            queue.consume();
            act(queue, "delete", key);
            assertThat(queue.archived("")).containsExactlyInAnyOrder("b", "b", "b", "stranger");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO", "MNS_FIFO"})
    void aFifoMessageIsNotReplayedBehindALaterOneOfItsGroup(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.sendTo("Bob", "other");
            queue.send("a", "b", "c");
            queue.consume();
            queue.replay("messageGroup=Ada");
            queue.receive().getFirst().delete().run();
            queue.advance("11m");

            assertThat(act(queue, "replay", archived(queue, "key", "a").getLast()))
                    .isZero();
            assertThat(queue.replay("")).containsExactly(1, 3);
            assertThat(queue.client.listed("body", queue.path("/messages"))).containsExactly("b", "c", "other");

            queue.consume();
            assertThat(queue.replay("messageGroup=Ada")).containsExactly(3, 0);
            assertThat(queue.consume()).containsExactly("a", "b", "c");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO", "MNS_FIFO"})
    void aFifoMessageIsReplayedBehindAnEarlierOneAndBehindNewMessages(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("a", "b", "c");
            queue.consume();
            queue.send("new");
            act(queue, "replay", archived(queue, "key", "a").getFirst());

            assertThat(queue.replay("")).containsExactly(2, 1);
            assertThat(queue.consume()).containsExactly("new", "a", "b", "c");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO"})
    void aTaskThatAnotherHasOvertakenLeavesOutEarlierMessagesOnlyInAFifoGroup(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("a", "b", "c");
            queue.consume();
            String task = queue.select("replay", "");
            act(queue, "replay", archived(queue, "key", "b").getFirst());
            queue.consume();

            queue.run(task);

            assertThat(queue.consume()).isEqualTo(kind.isFifo() ? List.of("c") : List.of("a", "c"));
        }
    }

    @Test
    void aReplayThatAnOlderReleaseRecordedKeepsItsGroupsOrderToo() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS_FIFO)) {
            queue.send("a", "b", "c");
            queue.consume();
            act(queue, "replay", archived(queue, "key", "b").getFirst());
            TestServer.shared().database().jdbc().update("""
                    UPDATE replay_record SET origin_sequence = NULL, bucket = NULL
                    WHERE queue_id = (SELECT id FROM queue WHERE account = ?)""", queue.client.account);

            assertThat(queue.replay("")).containsExactly(1, 2);
            assertThat(queue.consume()).containsExactly("b", "c");
        }
    }

    /** Its archive has the messages a and b, and a replay of each. */
    private static ArchivingQueue replayedOnce(Kind kind) {
        ArchivingQueue queue = new ArchivingQueue(kind);
        queue.send("a", "b");
        queue.consume();
        queue.replay("");
        queue.consume();
        return queue;
    }

    /** A field of the archived messages with a body, the oldest first. */
    private static List<String> archived(ArchivingQueue queue, String field, String body) {
        return queue.client
                .get(queue.path(ARCHIVE))
                .get("messages")
                .valueStream()
                .filter(message -> message.get("body").stringValue().equals(body))
                .map(message -> message.get(field).stringValue())
                .toList();
    }

    private static String selectArchive(ArchivingQueue queue) {
        String id = queue.client
                .post(queue.path("/selections?state=archived"), "")
                .get("id")
                .stringValue();
        await().until(
                        () -> queue.client
                                .get(queue.path("/selections/" + id))
                                .get("status")
                                .stringValue(),
                        "selected"::equals);
        return id;
    }

    private static int act(ArchivingQueue queue, String action, String key) {
        String request = JsonMapper.shared().writeValueAsString(Map.of("action", action, "messages", List.of(key)));
        JsonNode result = queue.client.post(queue.path("/actions"), request);
        return result.get("done").intValue();
    }
}
