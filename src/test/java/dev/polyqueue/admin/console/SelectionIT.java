package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.bulk.TaskOrigin;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesServerPair;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An action means the messages that the user selected or named, whatever consumers do meanwhile. The clock stands
 * still, so times cannot tell what happened first.
 */
class SelectionIT {

    /** What a consumer does with the messages that it holds. */
    private enum Consumer {
        SILENT,
        HEARTBEAT,
        RETRYING
    }

    @AutoClose
    private ArchivingQueue queue;

    private ConsoleClient client;

    private void open(Kind kind, String... bodies) {
        queue = new ArchivingQueue(kind);
        client = queue.client;
        queue.send(bodies);
    }

    static Stream<Arguments> kindsAndConsumers() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Consumer.values()).map(consumer -> Arguments.of(kind, consumer)));
    }

    /** Returns what the consumer holds afterwards. */
    private List<Held> act(Consumer consumer, List<Held> held) {
        switch (consumer) {
            case SILENT -> {}
            case HEARTBEAT ->
                List.of(700, 800)
                        .forEach(seconds -> held.forEach(each -> each.hide().accept(seconds)));
            case RETRYING -> {
                held.reversed().forEach(each -> each.hide().accept(0));
                List<Held> again = queue.receive();
                assertThat(again).hasSameSizeAs(held);
                return again;
            }
        }
        return held;
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aSelectionSaysWhichMessagesItLacks(Kind kind) {
        open(kind, "early");
        String path = queue.path("/selections/" + select("").substring("selection=".length()));
        queue.send("late");
        List<String> ids = listed("id", "");

        assertThat(client.get(path + "?ids=" + String.join(",", ids)).at("/lacking"))
                .extracting(JsonNode::stringValue)
                .containsExactly(ids.getLast());
        assertThat(client.get(path).has("lacking")).isFalse();
    }

    private String select(String query) {
        JsonNode created = client.post(queue.path("/selections?" + query), "");
        assertThat(created.has("id")).as("%s", created).isTrue();
        String id = created.get("id").stringValue();
        await().until(
                        () -> client.get(queue.path("/selections/" + id))
                                .get("status")
                                .stringValue(),
                        "selected"::equals);
        return "selection=" + id;
    }

    /** Returns how many messages were changed and skipped. */
    private List<Integer> run(String action, String query) {
        return queue.run(queue.task(action, query));
    }

    private List<Integer> apply(String action, List<String> keys, boolean evenIfReceived) {
        JsonNode result = client.post(
                queue.path("/actions"),
                JsonMapper.shared()
                        .writeValueAsString(
                                Map.of("action", action, "messages", keys, "evenIfReceived", evenIfReceived)));
        assertThat(result.has("done")).as("%s", result).isTrue();
        return List.of(result.get("done").intValue(), result.get("changed").intValue());
    }

    private List<String> listed(String field, String query) {
        return client.listed(field, queue.path("/messages?order=oldest&" + query));
    }

    private List<String> export(String query) {
        return client.change("GET", queue.path("/export?" + query), "")
                .body()
                .lines()
                .map(line -> JsonMapper.shared().readTree(line).required("body").stringValue())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("kindsAndConsumers")
    void everyActionSkipsASelectedMessageOnlyIfItWasReceivedAgain(Kind kind, Consumer consumer) {
        open(kind, "a");
        List<Held> held = queue.receive();
        String selection = select("state=inFlight");
        List<String> ticked = listed("key", "");
        String counted = queue.task("release", "state=inFlight");
        act(consumer, held);
        queue.send("later");

        boolean isSkipped = consumer == Consumer.RETRYING;
        List<Integer> expected = isSkipped ? List.of(0, 1) : List.of(1, 0);
        assertThat(export(selection)).isEqualTo(isSkipped ? List.of() : List.of("a"));
        assertThat(export("messages=" + ticked.getFirst())).isEqualTo(export(selection));
        assertThat(queue.run(counted)).isEqualTo(expected);
        assertThat(listed("body", "state=inFlight")).hasSize(isSkipped ? 1 : 0);
        assertThat(apply("release", ticked, false)).isEqualTo(expected);
        assertThat(run("delete", selection)).isEqualTo(expected);
        assertThat(apply("delete", ticked, false)).containsExactly(0, 1);
        assertThat(listed("body", "")).isEqualTo(isSkipped ? List.of("a", "later") : List.of("later"));
    }

    @ParameterizedTest
    @MethodSource("kindsAndConsumers")
    void aNamedMessageIsReleasedReplacedOrDeletedWhoeverHoldsIt(Kind kind, Consumer consumer) {
        open(kind, "poison");
        List<String> named = listed("key", "");

        act(consumer, queue.receive());
        assertThat(apply("release", named, true)).containsExactly(1, 0);
        act(consumer, queue.receive());
        String replace = queue.path("/messages/" + named.getFirst() + "/replace");
        String group =
                kind == Kind.OCI_FIFO ? ",\"channel\":\"Ada\"" : kind.isFifo() ? ",\"messageGroup\":\"Ada\"" : "";
        String edit = "{\"body\":\"fixed\"" + group + "}";
        assertThat(client.post(replace, edit).path("code").asString("")).isEqualTo("OriginalReceived");
        assertThat(client.post(replace + "?evenIfReceived=true", edit).toString())
                .contains("\"original\":\"deleted\"");

        assertThat(listed("body", "")).containsExactly("fixed");
        named = listed("key", "");
        act(consumer, queue.receive());
        assertThat(apply("delete", named, true)).containsExactly(1, 0);
        assertThat(listed("body", "")).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("kindsAndConsumers")
    void aRedriveTakesASelectedDeadLetterUnlessItWasReceivedAgainAndANamedOneAlways(Kind kind, Consumer consumer) {
        queue = ArchivingQueue.withDeadLetter(kind, "dead");
        client = queue.client;
        List<Held> held = queue.receive();
        String selection = select("");
        List<String> keys = listed("key", "");
        held = act(consumer, held);

        assertThat(run("redrive", selection)).as("in flight").containsExactly(0, 1);
        if (consumer == Consumer.RETRYING) {
            assertThat(apply("redrive", keys, true)).containsExactly(1, 0);
        } else {
            held.getFirst().hide().accept(0);
            assertThat(run("redrive", selection)).containsExactly(1, 0);
        }
        assertThat(listed("body", "")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatWasReceivedSinceIsSkippedEvenIfItIsVisibleAgain(Kind kind) {
        open(kind, "received");
        String selection = select("");
        List<String> ticked = listed("key", "");
        queue.receive().getFirst().hide().accept(0);
        assertThat(listed("body", "state=visible")).containsExactly("received");

        assertThat(export(selection)).isEmpty();
        assertThat(run("delete", selection)).containsExactly(0, 1);
        assertThat(apply("delete", ticked, false)).containsExactly(0, 1);
        assertThat(run("delete", select(""))).containsExactly(1, 0);
    }

    @ParameterizedTest
    @EnumSource
    void nothingJoinsASelectionLater(Kind kind) {
        open(kind, "released");
        List<Held> held = queue.receive();
        queue.send("a", "b", "unticked");
        String selection = select("state=visible") + "&except="
                + listed("id", "search=unticked").getFirst();
        held.getFirst().hide().accept(0);
        queue.send("later");

        assertThat(export(selection)).containsExactly("a", "b");
        assertThat(run("delete", selection)).containsExactly(2, 0);
        assertThat(listed("body", "")).containsExactly("released", "unticked", "later");
    }

    @ParameterizedTest
    @EnumSource
    void archivedMessagesAreExportedReplayedAndDeletedAsOneSet(Kind kind) {
        open(kind, "a", "b");
        queue.consume();
        String selection = select("state=archived");
        queue.send("later");
        queue.consume();

        assertThat(export(selection)).containsExactlyInAnyOrder("a", "b");
        assertThat(run("replay", selection)).containsExactly(2, 0);
        assertThat(listed("body", "")).containsExactly("a", "b");
        assertThat(run("delete", selection)).as("their replays are waiting").containsExactly(0, 2);
        queue.consume();
        assertThat(run("delete", selection)).containsExactly(2, 0);
        assertThat(queue.archived("")).containsExactly("later");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO"})
    void aBatchIsReleasedAndSkippedWholeBesideAHeartbeat(Kind kind) {
        open(kind, "poison", "a", "b");
        List<Held> held = queue.receive();
        List<String> batch = listed("key", "");
        held.getFirst().hide().accept(700);

        assertThat(apply("release", batch.subList(1, 2), false)).containsExactly(1, 0);

        held = queue.receive();
        assertThat(held).extracting(Held::body).containsExactly("poison", "a", "b");
        held.getFirst().hide().accept(800);
        queue.send("next");
        assertThat(apply("delete", batch, true)).containsExactly(3, 0);
        assertThat(queue.receive()).extracting(Held::body).containsExactly("next");
    }

    @ParameterizedTest
    @EnumSource
    void noHeartbeatUndoesAReleaseButTheNextConsumersHeartbeatsCount(Kind kind) {
        open(kind, "stuck");
        Held stuck = queue.receive().getFirst();
        stuck.hide().accept(700);

        assertThat(apply("release", listed("key", ""), false)).containsExactly(1, 0);

        assertThatThrownBy(() -> stuck.hide().accept(700))
                .hasMessageMatching("(?s).*(not available|has expired|NotAuthorizedOrNotFound|MessageNotExist).*");
        queue.receive().getFirst().hide().accept(1_000);
        queue.advance("900s");
        assertThat(listed("state", "")).containsExactly("inFlight");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "OCI_FIFO"})
    void aReceiptThatOutlivesItsTimeoutUndoesItsOwnReleaseAndDeletesAfterAnOperators(Kind kind) {
        open(kind, "slow");
        Held slow = queue.receive().getFirst();
        slow.hide().accept(0);
        slow.hide().accept(700);

        assertThat(run("release", "state=inFlight")).containsExactly(1, 0);
        slow.delete().run();

        assertThat(listed("body", "")).isEmpty();
    }

    @Test
    void noPartOfABatchIsReleasedIfAnotherWasReceivedSince() {
        open(Kind.SQS_FIFO, "poison", "a", "b");
        List<Held> held = queue.receive();
        List<String> batch = listed("key", "");
        queue.advance("1s");
        held.getFirst().hide().accept(0);
        assertThat(client.receive(client.urlOf("orders.fifo"), 1)).hasSize(1);

        assertThat(apply("release", batch, false)).containsExactly(0, 3);
        assertThat(apply("release", batch.subList(1, 2), false)).containsExactly(0, 1);
        assertThat(listed("body", "state=inFlight")).hasSize(3);
    }

    @Test
    void aSelectionOfSeveralStepsIsExportedInOrderAndDeleted() {
        open(Kind.SQS);
        client.sendMany("orders", 1_100);
        String selection = select("");
        queue.receive();

        assertThat(export(selection))
                .isEqualTo(
                        IntStream.range(10, 1_100).mapToObj(i -> "order " + i).toList());
        assertThat(run("delete", selection)).containsExactly(1_090, 10);
    }

    @Test
    void largeMessagesAreAllExported() {
        open(Kind.SQS, "a".repeat(200_000), "b".repeat(200_000), "c".repeat(200_000), "d");

        assertThat(export(select(""))).map(String::length).containsExactly(200_000, 200_000, 200_000, 1);
    }

    @Test
    @Slow
    @UsesServerPair
    void anotherServerUsesASelection() {
        ConsoleClient first = new ConsoleClient(ServerPair.first());
        ConsoleClient second = new ConsoleClient(ServerPair.second());
        String url = first.createQueue("orders");
        first.send(url, "selected");
        String id = first.post("/orders/selections", "").get("id").stringValue();
        first.send(url, "later");
        String account = "?account=" + first.account;
        await().until(
                        () -> second.get("/orders/selections/" + id + account)
                                .get("status")
                                .stringValue(),
                        "selected"::equals);

        second.post("/orders/tasks" + account + "&selection=" + id, "{\"action\":\"delete\"}");

        await().until(() -> first.bodies("orders"), List.of("later")::equals);
    }

    @Test
    void aFailedSelectionSaysWhy() {
        open(Kind.SQS, "a");
        String id = select("").substring("selection=".length());
        assertThat(client.get(queue.path("/selections/" + id)).has("failure")).isFalse();
        BulkTaskService tasks = TestServer.shared().bean(BulkTaskService.class);
        Queue stored = TestServer.shared()
                .bean(QueueCache.class)
                .find(tasks.find(id).orElseThrow().queue())
                .orElseThrow();
        BulkTask selection = tasks.createSelection(stored, stored.primary(), "", Map.of(), false);
        BulkTask delete = tasks.create(
                stored, stored.primary(), BulkAction.DELETE, null, new TaskOrigin("", null, Map.of(), null), false);

        tasks.fail(selection, "Too slow");
        tasks.fail(delete, "Too slow");

        assertThat(List.of("/selections/" + selection.id(), "/tasks/" + delete.id()))
                .allSatisfy(path -> assertThat(client.get(queue.path(path)).toString())
                        .contains("\"status\":\"failed\"", "\"failure\":\"Too slow\""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTaskIsKeptForADayAfterItsEnd(boolean endedToday) {
        open(Kind.SQS, "a");
        String task = queue.task("delete", "");
        queue.run(task);
        TestServer.shared()
                .database()
                .jdbc()
                .update(
                        "UPDATE bulk_task SET created_at = created_at - interval '2 days',"
                                + " progressed_at = progressed_at - make_interval(hours => ?) WHERE account = ?",
                        endedToday ? 23 : 25,
                        client.account);

        TestServer.shared().bean(BulkTaskService.class).clean();

        assertThat(client.status("GET", task)).isEqualTo(endedToday ? 200 : 404);
    }

    @Test
    void aSelectionsFiltersAreBounded() {
        open(Kind.SQS, "a");

        assertThat(export(select("source=" + "x".repeat(30_000)))).isEmpty();
        assertThat(client.change("POST", queue.path("/selections?source=" + "x".repeat(32_000)), "")
                        .body())
                .contains("must not be longer than 32000 characters");
    }

    @Test
    void anEmptySelectionHasAnEmptyExport() {
        open(Kind.SQS, "a");
        String selection = select("attribute.color=red");

        assertThat(export(selection)).isEmpty();
        assertThat(run("delete", selection)).containsExactly(0, 0);
    }

    @Test
    void aQueueKeepsItsNewestSelections() {
        open(Kind.SQS, "a");
        String oldest = select("");
        String second = select("");
        IntStream.range(0, 19).forEach(_ -> client.post(queue.path("/selections"), ""));

        assertThat(client.post(queue.path("/tasks?" + oldest), "{\"action\":\"delete\"}")
                        .toString())
                .contains("The selection has expired", "404");
        assertThat(export(second)).containsExactly("a");
        assertThat(client.get(queue.path("")).get("tasks")).isEmpty();
    }

    @Test
    void aSelectionIsNoTaskAndIsUsedOnlyAsItWasMade() {
        open(Kind.OCI, "a");
        String selection = select("");
        String id = selection.substring(selection.indexOf('=') + 1);
        client.createQueue("other");

        assertThat(client.status("POST", queue.path("/tasks/" + id + "/start"))).isEqualTo(404);
        assertThat(client.status("GET", "/other/export?" + selection)).isEqualTo(404);
        assertThat(client.change("GET", queue.path("/export?search=b&" + selection), "")
                        .body())
                .contains("not with search");
        assertThat(client.change("GET", queue.path("/export?state=delayed&messages=0.1.1"), "")
                        .body())
                .contains("not with state");
        assertThat(client.change("GET", queue.path("/export?group=orders-dlq&" + selection), "")
                        .body())
                .contains("made with group=primary");
        assertThat(client.change("POST", queue.path("/tasks?asOf=2027-01-01T00:00:00Z"), "{'action':'delete'}")
                        .body())
                .contains("Unknown parameter asOf");
        assertThat(listed("body", "")).containsExactly("a");
    }
}
