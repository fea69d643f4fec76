package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A queue keeps its finished messages, and the console finds, exports and deletes them. */
class ArchiveIT {

    private static final String ORDER = "{\"id\":4711}";
    private static final String OTHER = "{\"id\":4712}";

    @ParameterizedTest
    @EnumSource
    void aConsumedMessageIsKeptWithItsAttemptAndIsNoLongerWaiting(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send(ORDER);
            queue.advance("5s");
            String finished = queue.now();
            queue.consume();
            queue.send(OTHER);

            JsonNode results = queue.client.read("/search?body.id=4711").get("results");
            assertThat(results).hasSize(1);
            JsonNode message = queue.client.get(
                    queue.path("/messages/" + results.at("/0/message/key").stringValue()));
            assertThat(message.get("state").stringValue()).isEqualTo("archived");
            assertThat(message.get("body").stringValue()).isEqualTo(ORDER);
            assertThat(message.at("/archived/outcome").stringValue()).isEqualTo("deleted");
            assertThat(message.at("/archived/finished").stringValue()).isEqualTo(finished);
            assertThat(message.at("/attempts/0/received").stringValue()).isEqualTo(finished);
            assertThat(queue.archived("search=" + message.get("id").stringValue()))
                    .containsExactly(ORDER);
            assertThat(queue.archivedCount()).isOne();
            assertThat(queue.client.listed("body", queue.path("/messages"))).containsExactly(OTHER);
            assertThat(queue.consume()).containsExactly(OTHER);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anExpiredMessageIsKeptForThePeriodAfterItsRetentionEnded(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send(ORDER);
            Instant expiry = Instant.parse(queue.now()).plus(Duration.ofHours(1));
            queue.advance("7d");

            JsonNode archived =
                    queue.client.get(queue.path("/messages?state=archived")).at("/messages/0/archived");
            assertThat(archived.get("outcome").stringValue()).isEqualTo("expired");
            assertThat(Instant.parse(archived.get("finished").stringValue())).isEqualTo(expiry);

            queue.advance("1h");
            assertThat(queue.archived("")).isEmpty();
            assertThat(queue.archivedCount()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatWasHiddenBeforeItExpiredIsKeptForTheWholePeriod(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send(ORDER);
            queue.advance("40m");
            assertThat(queue.receive()).hasSize(1);

            queue.advance("7d");
            queue.advance("30m");

            assertThat(queue.archived("outcome=expired")).containsExactly(ORDER);
            queue.advance("1h");
            assertThat(queue.archived("")).isEmpty();
        }
    }

    /** The test tools would remove it at once, so this moves the clock without them. */
    @ParameterizedTest
    @EnumSource
    void aMessageThatExpiresSoonAfterAReceiveIsAlwaysFoundOnce(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send(ORDER);
            queue.advance("40m");
            assertThat(queue.receive()).hasSize(1);

            TestServer.shared().bean(ClockRegistry.class).advance(queue.client.account, Duration.ofMinutes(30));

            assertThat(statesOfOrder(queue)).containsExactly("expired");
            assertThat(queue.client.listed("body", queue.path("/messages?state=visible")))
                    .isEmpty();
            queue.advance("1s");
            assertThat(statesOfOrder(queue)).containsExactly("archived");
        }
    }

    private static List<String> statesOfOrder(ArchivingQueue queue) {
        return queue.client
                .read("/search?body.id=4711")
                .get("results")
                .valueStream()
                .map(result -> result.at("/message/state").stringValue())
                .toList();
    }

    @Test
    void anExpiredDeadLetterThatAwaitsTheArchiveCanBeExportedAndDeletedButIsNotRedriven() {
        try (ArchivingQueue queue = ArchivingQueue.withDeadLetter(Kind.SQS, ORDER)) {
            queue.advance("40m");
            assertThat(queue.receive()).hasSize(1);
            TestServer.shared().bean(ClockRegistry.class).advance(queue.client.account, Duration.ofMinutes(30));
            List<String> keys = queue.client.listed("key", "/orders/messages");

            assertThat(queue.client
                            .change("GET", "/orders/export?messages=" + keys.getFirst(), "")
                            .body())
                    .contains("\"state\":\"expired\"");
            assertThat(queue.client
                            .get(queue.task("redrive", ""))
                            .get("selected")
                            .intValue())
                    .isZero();

            queue.client.change("PATCH", "/orders", "{'archive':'off'}");
            assertThat(queue.client.bodies("orders")).as("without an archive").isEmpty();
            queue.client.change("PATCH", "/orders", "{'archive':'7d'}");

            assertThat(queue.run(queue.task("delete", ""))).containsExactly(1, 0);
            assertThat(statesOfOrder(queue)).containsExactly("archived");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "MNS"})
    void aBacklogThatAShorterRetentionExpiresIsKeptForTheWholePeriod(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.client.change("PATCH", queue.path(""), "{'MessageRetentionPeriod':604800,'archive':'1d'}");
            queue.send(ORDER);
            queue.advance("3d");

            queue.client.change("PATCH", queue.path(""), "{'MessageRetentionPeriod':3600}");

            queue.advance("23h");
            assertThat(queue.archived("outcome=expired")).containsExactly(ORDER);
            queue.advance("1h");
            assertThat(queue.archived("")).isEmpty();
        }
    }

    @Test
    void theBackgroundJobErasesMoreThanOneStepOfOldMessagesAndLeavesTheOthers() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            queue.client.sendMany("orders", 2_100);
            queue.advance("1d");
            queue.client.passThrough(queue.client.urlOf("orders"), "recent");
            assertThat(queue.archivedCount()).isEqualTo(2_101);

            TestServer.shared().bean(ClockRegistry.class).advance(queue.client.account, Duration.ofHours(6 * 24 + 1));

            assertThat(queue.archived("")).containsExactly("recent");
            await().until(() -> queue.archivedCount() == 1);
            assertThat(rows("archived_message", idOfQueue(queue.client))).isOne();
        }
    }

    /** Either a receive or the background job meets it first. */
    @ParameterizedTest
    @EnumSource
    void aMessageThatExpiresInRealTimeIsKeptToo(Kind kind) {
        try (ArchivingQueue met = new ArchivingQueue(kind);
                ArchivingQueue idle = new ArchivingQueue(kind)) {
            for (ArchivingQueue queue : List.of(met, idle)) {
                queue.send(ORDER);
                TestServer.shared().bean(ClockRegistry.class).advance(queue.client.account, Duration.ofHours(2));
            }

            assertThat(met.receive()).isEmpty();
            await().untilAsserted(() -> {
                TestServer.shared().bean(MessageMaintenanceService.class).removeExpired();
                assertThat(met.archived("outcome=expired")).containsExactly(ORDER);
                assertThat(idle.archived("outcome=expired")).containsExactly(ORDER);
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO"})
    void anOperatorsDeleteArchivesAMessageAndASecondOneErasesIt(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send(ORDER, OTHER);
            delete(queue, queue.client.listed("key", queue.path("/messages")));
            assertThat(queue.archived("outcome=removed")).containsExactlyInAnyOrder(ORDER, OTHER);
            assertThat(queue.archived("outcome=deleted")).isEmpty();

            assertThat(queue.run(queue.select("delete", "body.id=4711"))).containsExactly(1, 0);
            assertThat(queue.archived("")).containsExactly(OTHER);
            assertThat(queue.archivedCount()).isOne();

            delete(queue, queue.client.listed("key", queue.path("/messages?state=archived")));
            assertThat(queue.archived("")).isEmpty();
        }
    }

    private static void delete(ArchivingQueue queue, List<String> keys) {
        String request = JsonMapper.shared().writeValueAsString(Map.of("action", "delete", "messages", keys));
        assertThat(queue.client
                        .post(queue.path("/actions"), request)
                        .path("done")
                        .asInt())
                .isEqualTo(keys.size());
    }

    @Test
    void aSearchReadsOnlyItsPeriodAndPagesInBothDirections() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            List<String> times = new ArrayList<>();
            for (String body : List.of("a", "b", "c", "d")) {
                times.add(queue.now());
                queue.send(body);
                queue.consume();
            }
            String period = "state=archived&finishedAfter=" + times.get(1) + "&finishedBefore=" + times.get(3);

            assertThat(queue.client
                            .get("/orders/messages?" + period)
                            .get("read")
                            .intValue())
                    .isEqualTo(2);
            assertThat(pages(queue, "/queues/orders/messages?" + period)).containsExactly("c", "b");
            assertThat(pages(queue, "/queues/orders/messages?order=oldest&" + period))
                    .containsExactly("b", "c");
            assertThat(queue.client
                            .change("GET", "/orders/export?" + period, "")
                            .body()
                            .lines())
                    .map(line -> JsonMapper.shared().readTree(line).get("body").stringValue())
                    .containsExactly("b", "c");

            queue.client.createQueue("copy");
            Http.send(Http.request(TestServer.shared().url() + "/_polyqueue/queues/copy/import?account="
                            + queue.client.account)
                    .header("Content-Type", "application/x-ndjson")
                    .POST(BodyPublishers.ofString(queue.client
                            .change("GET", "/orders/export?" + period, "")
                            .body())));
            assertThat(queue.client.bodies("copy")).containsExactly("c", "b");
            queue.client.status("DELETE", "/copy");

            queue.send("e");
            assertThat(pages(queue, "/search?search=")).containsExactly("e", "d", "c", "b", "a");
            assertThat(pages(queue, "/search?state=visible")).containsExactly("e");
            assertThat(pages(queue, "/search?" + period)).containsExactly("c", "b");
        }
    }

    private static List<String> pages(ArchivingQueue queue, String path) {
        List<String> bodies = new ArrayList<>();
        for (String after = ""; after != null; ) {
            JsonNode page = queue.client.read(path + "&limit=1" + after);
            bodies.addAll(page.findValuesAsString("body"));
            after = page.has("next") ? "&after=" + page.get("next").stringValue() : null;
        }
        return bodies;
    }

    @Test
    void theArchiveIsOffUnlessSetAndTurningItOffKeepsItsMessagesForTheirPeriod() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            ConsoleClient client = queue.client;
            client.passThrough(client.createQueue("plain"), "forgotten");
            assertThat(client.listed("body", "/plain/messages?state=archived")).isEmpty();

            client.passThrough(client.urlOf("orders"), "kept");
            assertThat(client.change("PATCH", "/orders", "{'archive':'off'}").statusCode())
                    .isEqualTo(204);
            client.passThrough(client.urlOf("orders"), "dropped");
            queue.advance("6d");
            assertThat(queue.archived("")).containsExactly("kept");
            queue.advance("1d");
            assertThat(queue.archived("")).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void theSettingSurvivesOtherChangesAndIsExported(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            ConsoleClient client = queue.client;
            String timeout = kind == Kind.OCI ? "'visibilityInSeconds':" : "'VisibilityTimeout':";
            assertThat(client.change("PATCH", queue.path(""), "{" + timeout + "9}")
                            .statusCode())
                    .isEqualTo(204);
            assertThat(client.request("GET", "/_polyqueue/queue-file?account=" + client.account, Map.of())
                            .body())
                    .contains("archive: 7d");

            assertThat(client.change("PATCH", queue.path(""), "{" + timeout + "8,'archive':'7'}")
                            .body())
                    .contains("archive must be off, or a period");
            assertThat(client.get(queue.path("")).get("visibilityTimeout").intValue())
                    .isEqualTo(9);

            client.change("PATCH", queue.path(""), "{'archive':'36h'}");
            assertThat(client.get(queue.path("")).at("/archive/setting").stringValue())
                    .isEqualTo("36h");
            client.change("PATCH", queue.path(""), "{'archive':null}");
            assertThat(client.get(queue.path("")).at("/archive/period").intValue())
                    .isZero();
        }
    }

    @Test
    void aPurgeKeepsTheArchiveButAResetAndADeletionDoNot() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            ConsoleClient client = queue.client;
            client.passThrough(client.urlOf("orders"), "before");
            queue.send("purged");
            client.sqs.purgeQueue(purge -> purge.queueUrl(client.urlOf("orders")));
            client.passThrough(client.urlOf("orders"), "after");
            long queueId = idOfQueue(client);
            awaitCleanup(queueId);
            assertThat(queue.archived("")).containsExactlyInAnyOrder("before", "after");

            client.sendJson("POST", "/_polyqueue/reset?account=" + client.account, "");
            assertThat(queue.archived("")).isEmpty();
            client.passThrough(client.urlOf("orders"), "again");
            assertThat(queue.archived("")).containsExactly("again");

            client.status("DELETE", "/orders");
            awaitCleanup(queueId);
            assertThat(rows("archived_message", queueId) + rows("archive_usage", queueId))
                    .isZero();
        }
    }

    /** The cleanup takes the oldest first, and other tests discard thousands of groups. */
    private static void awaitCleanup(long queueId) {
        TestServer.shared()
                .database()
                .jdbc()
                .update("UPDATE discarded_consumer_group SET since = 0 WHERE queue_id = ?", queueId);
        await().until(() -> rows("discarded_consumer_group", queueId) == 0);
    }

    private static long idOfQueue(ConsoleClient client) {
        return TestServer.shared()
                .database()
                .jdbc()
                .queryForObject("SELECT id FROM queue WHERE account = ?", Long.class, client.account);
    }

    private static int rows(String table, long queueId) {
        return TestServer.shared()
                .database()
                .jdbc()
                .queryForObject("SELECT count(*) FROM " + table + " WHERE queue_id = ?", Integer.class, queueId);
    }

    @Test
    void noMessageHasFinishedInTheFutureAfterItsClockIsSetBack() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            queue.advance("1d");
            queue.send(ORDER);
            queue.consume();

            assertThat(queue.client
                            .sendJson("DELETE", "/_polyqueue/clock?account=" + queue.client.account, "")
                            .statusCode())
                    .isBetween(200, 204);

            assertThat(queue.archived(
                            "finishedBefore=" + Instant.parse(queue.now()).plusSeconds(1)))
                    .containsExactly(ORDER);
        }
    }

    @Test
    void requestsThatMixUpTheQueueAndItsArchiveAreRefused() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            ConsoleClient client = queue.client;
            client.passThrough(client.urlOf("orders"), "finished");
            queue.send("waiting");
            String archived =
                    client.listed("key", "/orders/messages?state=archived").getFirst();
            String waiting = client.listed("key", "/orders/messages").getFirst();

            assertThat(client.change("POST", "/orders/tasks", "{'action':'replay'}")
                            .body())
                    .contains("Only archived");
            assertThat(client.change("POST", "/orders/tasks?state=archived", "{'action':'redrive'}")
                            .body())
                    .contains("can only be replayed or deleted");
            assertThat(client.change("POST", "/orders/tasks?outcome=expired", "{'action':'delete'}")
                            .body())
                    .contains("need state=archived");
            assertThat(client.change(
                                    "POST",
                                    "/orders/actions",
                                    "{'action':'delete','messages':['%s','%s']}".formatted(archived, waiting))
                            .body())
                    .contains("Either all");
            assertThat(client.status("GET", "/orders/messages?after=" + archived))
                    .isEqualTo(400);
            assertThat(client.bodies("orders")).containsExactly("waiting");
            assertThat(queue.archived("")).containsExactly("finished");
        }
    }
}
