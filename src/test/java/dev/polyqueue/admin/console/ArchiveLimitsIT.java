package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.archive.ArchiveGapRecorder;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;

/** The archives give way: to their size limit, and to a full disk. */
class ArchiveLimitsIT {

    @RegisterExtension
    final LogCapture log = new LogCapture(ArchiveService.class);

    /** That server archives by default, up to 1 MB. */
    @Test
    void theLargestArchiveMakesRoomAndItsQueueTheLogAndAMetricSaySo() {
        TestServer server = SharedServer.LIMITED.get();
        ConsoleClient client = new ConsoleClient(server);
        client.post("", "{\"name\":\"unarchived\",\"archive\":\"off\"}");
        client.passThrough(client.urlOf("unarchived"), "forgotten");
        client.passThrough(client.createQueue("quiet"), "oldest");
        String busy = client.createQueue("busy");
        assertThat(client.listed("body", "/quiet/messages?state=archived")).containsExactly("oldest");
        assertThat(client.listed("body", "/unarchived/messages?state=archived")).isEmpty();
        assertThat(server.bean(ArchiveService.class).totals().shortened()).isZero();

        Stream.of("a", "b", "c", "d", "e").forEach(letter -> client.passThrough(busy, letter.repeat(250_000)));

        await().untilAsserted(() -> {
            assertThat(client.listed("body", "/busy/messages?state=archived"))
                    .map(body -> body.substring(0, 1))
                    .containsExactly("e", "d", "c", "b");
            assertThat(client.request("GET", "/actuator/prometheus", Map.of()).body())
                    .containsPattern("(?m)^polyqueue_archive_evicted_messages_total [1-9]")
                    .contains("polyqueue_archive_shortened 1")
                    .contains("polyqueue_archive_limit_bytes 1048576");
        });
        assertThat(client.listed("body", "/quiet/messages?state=archived")).containsExactly("oldest");
        assertThat(client.get("/quiet").at("/archive/groups/primary").has("evictedUntil"))
                .isFalse();
        assertThat(client.get("/busy").at("/archive/groups/primary").has("evictedUntil"))
                .isTrue();
        assertThat(log.lines())
                .filteredOn(line -> line.contains(client.account))
                .singleElement()
                .asString()
                .startsWith("WARN The archives have reached their limit of 1 MB")
                .contains("queue busy");

        client.clock("advance", "{\"by\":\"1h\"}");
        await().until(() -> server.bean(ArchiveService.class).totals().shortened() == 0);
    }

    @Test
    @UsesExclusiveServer
    void aDeleteSucceedsIfTheDatabaseHasNoRoomForTheArchiveAndTheGapIsRecorded() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        ConsoleClient client = new ConsoleClient(server);
        client.post("", "{\"name\":\"orders\",\"archive\":\"7d\"}");
        client.post("", "{\"name\":\"idle\",\"archive\":\"1d\"}");
        client.post("", "{\"name\":\"unarchived\"}");
        client.clock("freeze", "{}");
        String now = client.get("/orders").get("now").stringValue();
        long dropped = server.bean(ArchiveGapRecorder.class).dropped();
        server.database().createTriggers("""
                CREATE FUNCTION refuse_archive() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
                CREATE TRIGGER no_room BEFORE INSERT ON archived_message FOR EACH ROW EXECUTE FUNCTION refuse_archive()""");
        try {
            client.send(client.urlOf("orders"), "a");
            String receipt =
                    client.receive(client.urlOf("orders"), 1).getFirst().receiptHandle();

            // Not through the SDK, which would repeat a failed request
            String delete = "/%s/orders?Action=DeleteMessage&ReceiptHandle=%s"
                    .formatted(client.account, ConsoleClient.encode(receipt));
            assertThat(client.request("GET", delete, Map.of()).statusCode()).isEqualTo(200);

            assertThat(client.bodies("orders")).isEmpty();
            assertThat(client.get("/orders").at("/archive/suspended").booleanValue())
                    .isTrue();
            client.passThrough(client.urlOf("unarchived"), "not wanted");
            client.send(client.urlOf("orders"), "b", "c");
            client.clock("advance", "{\"by\":\"4d\"}");
        } finally {
            server.database().jdbc().execute("DROP FUNCTION refuse_archive CASCADE");
            // Ends the suspension, which would otherwise reach into the server's next tests
            ReflectionTestUtils.setField(server.bean(ArchivePolicy.class), "fullUntil", System.nanoTime());
        }

        String later = client.get("/orders").get("now").stringValue();
        await().untilAsserted(() -> {
            JsonNode archive = client.get("/orders").at("/archive/groups/primary");
            assertThat(archive.path("droppedFrom").asString("")).isEqualTo(now);
            assertThat(archive.path("droppedUntil").asString("")).isEqualTo(later);
        });
        assertThat(client.get("/idle").at("/archive/groups").isEmpty()).isTrue();
        assertThat(client.request("GET", "/actuator/prometheus", Map.of()).body())
                .contains("polyqueue_archive_dropped_messages_total " + (dropped + 3));
    }
}
