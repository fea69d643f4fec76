package dev.polyqueue.admin.console;

import static dev.polyqueue.api.oci.conformance.FifoQueue.contents;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.FifoQueue.Received;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The console's API on OCI FIFO queues. */
class FifoChannelsIT {

    /** Sorts last, and has characters that URLs, arrays and keys must escape. */
    private static final String ODD = "😀 \"é\", {a/b}.\\";

    private static final String DEAD = "&group=primary-dlq";

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final FifoQueue queue =
            FifoQueue.create("'deadLetterQueueDeliveryCount':2", "'fifoConfig':{'deduplicationWindowSeconds':90}");

    private static String path(FifoQueue target, String below, String query) {
        String key = target.id().substring(target.id().lastIndexOf('.') + 1);
        return "/" + key + below + "?api=OCI&account=" + target.account() + query;
    }

    private JsonNode get(String below, String query) {
        return client.get(path(queue, below, query));
    }

    private JsonNode post(String below, String query, Map<String, ?> body) {
        return client.post(path(queue, below, query), JsonMapper.shared().writeValueAsString(body));
    }

    private List<String> listed(String field, String query) {
        return get("/messages", query).get("messages").findValuesAsString(field);
    }

    private int act(String action, String group, String filter) {
        return post("/actions", group, Map.of("action", action, "messages", listed("key", group + filter)))
                .get("done")
                .intValue();
    }

    private void putDeadLetters(String channel, String... contents) {
        queue.put(channel, contents);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(queue.get(channel)).hasSize(contents.length);
            queue.pass(31);
        }
        assertThat(queue.counts("channelId=" + ConsoleClient.encode(channel)).get(2))
                .isEqualTo(contents.length);
    }

    @Test
    void itsSettingsAreShownAndOnlyTheChangeableOnesAreChanged() {
        String path = "/_polyqueue/queues" + path(queue, "", "");
        assertThat(client.sendJson("PATCH", path, "{\"visibilityInSeconds\":77}")
                        .statusCode())
                .isBetween(200, 204);
        assertThat(client.sendJson("PATCH", path, "{\"queueType\":\"STANDARD\"}")
                        .body())
                .contains("queueType cannot be changed");
        assertThat(post("/groups", "", Map.of("displayName", "audit")).toString())
                .contains("A FIFO queue has no consumer groups");

        assertThat(JsonMapper.shared()
                        .convertValue(get("", "").get("attributes"), Object.class)
                        .toString())
                .contains("queueType=FIFO", "isContentBasedDedupEnabled=FALSE", "deduplicationWindowSeconds=90")
                .contains("visibilityInSeconds=77");
    }

    @Test
    void aSendNeedsAChannelAndADeduplicationIdAndReportsADuplicate() {
        assertThat(post("/messages", "", Map.of("body", "x", "deduplicationId", "1"))
                        .toString())
                .contains("needs a channel");
        assertThat(post("/messages", "", Map.of("body", "x", "channel", ODD)).toString())
                .contains("needs a messageDeduplicationId");

        Map<String, String> message = Map.of("body", "x", "channel", ODD, "deduplicationId", "1");
        JsonNode sent = post("/messages", "", message);
        JsonNode again = post("/messages", "", message);

        assertThat(again.get("id")).isEqualTo(sent.get("id"));
        assertThat(again.get("problem").stringValue()).contains("this channel less than 1 minute 30 seconds ago");
        assertThat(queue.put(ODD, "1").at("/0/isDeduplicated").booleanValue()).isTrue();
        JsonNode shown = get("/messages/" + sent.get("key").stringValue(), "");
        assertThat(shown.get("channel").stringValue()).isEqualTo(ODD);
        assertThat(shown.has("messageGroup")).isFalse();
        assertThat(contents(queue.get(ODD))).containsExactly("x");
    }

    @Test
    void aChannelIsBusyUntilItsWholeBatchIsReleased() {
        queue.put(ODD, "a1", "a2", "a3");
        queue.put("b", "b1");
        List<Received> batch = queue.get(2);
        queue.hide(batch.get(0), 0).ok();
        queue.hide(batch.get(1), 600).ok();

        for (String order : List.of("oldest", "received")) {
            JsonNode page =
                    get("/message-groups", "&blocked=true&search=" + ConsoleClient.encode("É") + "&order=" + order);
            assertThat(page.get("groups").findValuesAsString("name")).containsExactly(ODD);
            assertThat(page.at("/groups/0/first/state").stringValue()).isEqualTo("visible");
            assertThat(page.at("/groups/0/blocker/body").asString("")).isEqualTo("a2");
            assertThat(Instant.parse(page.at("/groups/0/blockedUntil").stringValue()))
                    .isEqualTo(Instant.parse(page.get("now").stringValue()).plus(Duration.ofSeconds(600)));
        }

        assertThat(act("release", "", "&state=inFlight&messageGroup=" + ConsoleClient.encode(ODD)))
                .isEqualTo(1);

        assertThat(get("/message-groups", "").findValues("blockedUntil")).isEmpty();
        assertThat(contents(queue.get(ODD))).containsExactly("a1", "a2", "a3");
    }

    @Test
    void deletingABatchFreesItsChannel() {
        queue.put("a", "a1", "a2", "a3");
        queue.get(2);

        assertThat(act("delete", "", "&search=a1")).isEqualTo(1);
        queue.assertBusy("a");
        assertThat(act("delete", "", "&search=a2")).isEqualTo(1);

        assertThat(contents(queue.get())).containsExactly("a3");
    }

    @Test
    void messagesAndDeadLettersAreFoundByTextAndIdAlsoAcrossQueues() {
        putDeadLetters(ODD, "lost parcel");
        String id = queue.put(ODD, "letter", "parcel").at("/1/id").asString();
        String deadId = listed("id", DEAD).get(0);

        assertThat(listed("body", "&search=PARCEL")).containsExactly("parcel");
        assertThat(listed("body", "&search=" + id)).containsExactly("parcel");
        assertThat(listed("body", "&search=" + deadId)).isEmpty();
        assertThat(listed("channel", DEAD + "&search=" + deadId)).containsExactly(ODD);
        assertThat(everywhere("parcel")).containsExactlyInAnyOrder("parcel", "lost parcel");
        assertThat(everywhere(deadId)).containsExactly("lost parcel");
    }

    private List<String> everywhere(String text) {
        String path = "/_polyqueue/search?account=" + queue.account() + "&search=" + text;
        List<String> bodies = new ArrayList<>();
        for (String after = "0"; after != null; ) {
            JsonNode page = JsonMapper.shared()
                    .readTree(client.request("GET", path + "&after=" + after, Map.of())
                            .body());
            bodies.addAll(page.findValuesAsString("body"));
            after = page.path("next").stringValue(null);
        }
        return bodies;
    }

    @Test
    void redrivenDeadLettersKeepTheirIdsAndJoinTheEndOfTheirChannel() {
        putDeadLetters(ODD, "a1", "a2");
        List<String> ids = listed("id", DEAD);
        assertThat(get("/messages/" + listed("key", DEAD).get(0), DEAD)
                        .at("/cause/kind")
                        .asString())
                .isNotIn("", "unknown");
        queue.put(ODD, "a3");

        assertThat(act("redrive", DEAD, "")).isEqualTo(2);

        assertThat(get("/messages/" + listed("key", "").get(1), "")
                        .get("history")
                        .findValuesAsString("type"))
                .contains("sent", "received", "redriven");
        List<Received> batch = queue.get();
        assertThat(contents(batch)).containsExactly("a3", "a1", "a2");
        assertThat(batch.subList(1, 3)).map(each -> Long.toString(each.id())).isEqualTo(ids);
        assertThat(batch).map(Received::sequence).isSorted().doesNotHaveDuplicates();
        assertThat(batch).map(Received::deliveryCount).containsOnly(1);
        assertThat(queue.delete(batch.get(1))).isEqualTo(204);
        assertThat(queue.counts("")).containsExactly(0, 2, 0, 0);
        assertThat(get("/message-groups", DEAD).get("total").intValue()).isZero();

        queue.pass(31);
        queue.get();
        queue.pass(31);
        assertThat(contents(queue.deadLetters().get())).containsExactly("a3", "a2");
    }

    @Test
    void aTaskRedrivesAllChannelsAndLeavesABusyChannelBusy() {
        putDeadLetters("a", "a1");
        putDeadLetters(ODD, "b1", "b2");
        queue.put("a", "a2");
        Received held = queue.get("a").get(0);

        post("/tasks", DEAD, Map.of("action", "redrive", "start", true));

        await().untilAsserted(() -> assertThat(listed("body", "")).containsExactly("a2", "a1", "b1", "b2"));
        queue.assertBusy("a");
        assertThat(contents(queue.get())).containsExactly("b1", "b2");
        queue.delete(held);
        assertThat(contents(queue.get())).containsExactly("a1");
    }

    @Test
    void deadLettersAreReleasedReplacedDeletedAndPurged() {
        putDeadLetters("a", "a1", "a2", "a3");
        queue.deadLetters().get(1);
        assertThat(get("/message-groups", DEAD).get("blocked").intValue()).isEqualTo(1);
        assertThat(act("release", DEAD, "&state=inFlight")).isEqualTo(1);

        JsonNode replaced = post(
                "/messages/" + listed("key", DEAD).get(0) + "/replace",
                DEAD + "&toSource=true",
                Map.of("body", "fixed", "channel", "a", "deduplicationId", "new"));
        assertThat(replaced.get("original").stringValue()).isEqualTo("deleted");
        assertThat(act("delete", DEAD, "&search=a2")).isEqualTo(1);
        assertThat(contents(queue.deadLetters().get("a"))).containsExactly("a3");

        post("/purge", DEAD, Map.of());

        assertThat(listed("body", DEAD)).isEmpty();
        assertThat(contents(queue.get())).containsExactly("fixed");
    }

    @Test
    void aPurgeFreesTheChannelsAndKeepsTheDeadLetters() {
        putDeadLetters("a", "a1");
        queue.put("a", "a2");
        queue.get();

        post("/purge", "&group=primary", Map.of());

        queue.put("a", "a2");
        assertThat(contents(queue.get("a"))).containsExactly("a2");
        assertThat(listed("body", DEAD)).containsExactly("a1");
    }

    @Test
    void anExportIsImportedInOrderAndOnlyOnce() {
        putDeadLetters("a", "a1");
        queue.put(ODD, "b1", "b2");
        queue.put("a", "a2");
        String file = export(DEAD) + export("");
        FifoQueue other = FifoQueue.create();

        assertThat(importInto(other, "", file).get("sent").intValue()).isEqualTo(4);
        assertThat(importInto(other, "", file).get("refused").intValue()).isEqualTo(4);

        assertThat(contents(other.get("a"))).containsExactly("a1", "a2");
        assertThat(contents(other.get(ODD))).containsExactly("b1", "b2");
        importInto(queue, DEAD, export(DEAD));
        assertThat(contents(queue.get("a"))).containsExactly("a2", "a1");
    }

    private String export(String query) {
        return client.request("GET", "/_polyqueue/queues" + path(queue, "/export", query), Map.of())
                .body();
    }

    private static JsonNode importInto(FifoQueue target, String query, String file) {
        HttpResponse<String> response =
                Http.send(Http.request(target.server().url() + "/_polyqueue/queues" + path(target, "/import", query))
                        .header("Content-Type", "application/x-ndjson")
                        .POST(BodyPublishers.ofString(file)));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }
}
