package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The server says what an action will do, and the commands show that. */
class PreviewIT {

    private static final String GROUPS = """
            oci:
              compartmentId: shop
              queues:
                - displayName: orders
                  archive: 7d
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: true}]
                  consumerGroups: [{displayName: billing}, {displayName: audit}]
            """;

    private ConsoleClient client = new ConsoleClient(TestServer.shared());

    /** @param path ends in {@code /previews/tasks}, and may have a query */
    static JsonNode preview(ConsoleClient client, String path, String request) {
        JsonNode created = client.post(path, request.replace('\'', '"'));
        assertThat(created.has("id")).as("%s", created).isTrue();
        String own = path.replace("/tasks", "/tasks/" + created.get("id").asString());
        return await().until(
                        () -> client.get(own),
                        shown -> !shown.get("status").asString().equals("counting"));
    }

    /** Returns the completed task. */
    static JsonNode start(ConsoleClient client, String tasks, String id) {
        client.post(tasks.replace("/tasks", "/tasks/" + id + "/start"), "");
        return await().until(
                        () -> client.get(tasks.replace("/tasks", "/tasks/" + id)),
                        task -> task.get("status").asString().equals("completed"));
    }

    /** Archives four messages, and stops their replay after the first. Returns the task's ID. */
    static String stopReplay(ConsoleClient client, String name) {
        client.clock("freeze", "{}");
        client.passThrough(client.urlOf(name), "a", "b", "c", "d");
        String request = "{'action':'replay','perSecond':1,'filter':{'state':'archived'}}";
        String id = preview(client, "/" + name + "/previews/tasks", request)
                .get("id")
                .asString();
        String task = "/" + name + "/tasks/" + id;
        client.post(task + "/start", "");
        await().until(() -> client.get(task).get("done").asInt() > 0);
        client.status("DELETE", task);
        assertThat(client.bodies(name)).containsExactly("a");
        client.clock("resume", "{}");
        return id;
    }

    private CommandRun run(@Nullable UnaryOperator<String> person, String line) {
        return CommandRun.of(Map.of("POLYQUEUE_URL", TestServer.shared().url()), person, (Object[])
                (line + " --account " + client.account).split(" "));
    }

    private String run(String line) {
        return run(null, line).expect(0);
    }

    private void createArchivingQueue() {
        client.declare("sqs: {queues: [{name: orders, archive: 1d}]}");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void aRedriveWarnsOfWorkThatWasFinishedTooLate(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            client = queue.client;
            String redrive = "redrive --dry-run " + (kind == Kind.OCI ? "orders-dlq" : "dead");
            queue.send("poison");
            queue.receive();
            queue.send("billed");
            Held late = queue.receive().getFirst();
            queue.advance("15m");
            assertThat(queue.receive()).isEmpty();
            await().untilAsserted(() ->
                    assertThat(run(redrive)).contains("Found 2 messages").doesNotContain("Warning"));

            var _ = catchThrowable(late.delete()::run); // each API answers in its own way

            await().untilAsserted(() ->
                    assertThat(run(redrive)).contains("Warning: A consumer has already finished 1 message"));
        }
    }

    @Test
    void aRedriveNamesEachDestinationAndWhatStays() {
        client.createDeadLetters("inv", "dead", "invoice");
        String mail = client.createQueueWithDeadLetters("mail", "dead");
        client.send(mail, "m1", "m2");
        client.deadLetterAll(mail, "dead", 3);
        String gone = client.createQueueWithDeadLetters("gone", "dead");
        client.send(gone, "orphan");
        client.deadLetterAll(gone, "dead", 4);
        client.status("DELETE", "/gone");
        client.sqs.setQueueAttributes(
                request -> request.queueUrl(mail).attributes(Map.of(QueueAttributeName.REDRIVE_POLICY, "")));
        client.send(client.urlOf("dead"), "stray 1", "stray 2");

        JsonNode preview = JsonMapper.shared()
                .readTree(run(null, "redrive dead --dry-run --json").out());

        assertThat(preview.get("question").asString()).isEqualTo("Redrive 3 messages to 2 queues?");
        assertThat(preview.findValuesAsString("text"))
                .containsExactly(
                        "1 message returns to inv.",
                        "2 messages return to mail.",
                        "2 messages will be skipped, because they have no source queue to return to.",
                        "1 message will be skipped, because its source queue is gone, or has another type now.");
        assertThat(run(null, "redrive dead -y").expect(1)).contains("Redrove 3 messages.");
    }

    @Test
    void aDeleteSaysWhereOtherMatchesAreAndThatItArchives() {
        createArchivingQueue();
        client.passThrough(client.urlOf("orders"), "jane 1", "jane 2", "joe");
        assertThat(run("delete orders --where search=jane -y"))
                .contains("Warning: 2 messages match in the archive of orders", "Deleted 0 messages.");

        client.send(client.urlOf("orders"), "ada");
        assertThat(run("delete orders --where search=ada -y"))
                .contains("The archive will keep it for 1 day")
                .doesNotContain("Warning");
    }

    @Test
    void aDeleteInOneGroupNamesTheCopiesInOthers() {
        client.declare(GROUPS);
        client.post("/orders/messages", "{\"body\": \"jane\"}");
        client.post("/orders/messages", "{\"body\": \"joe\"}");
        run("delete orders --group billing -y");
        run("delete orders --group audit -y");
        String key = client.listed("key", "/orders/messages?group=billing&state=archived&search=jane")
                .getFirst();

        JsonNode byKey = client.post(
                "/orders/previews/actions?group=billing",
                "{\"action\":\"delete\",\"messages\":[\"%s\"]}".formatted(key));
        JsonNode bySearch = preview(
                client,
                "/orders/previews/tasks?group=billing",
                "{'action':'delete','filter':{'state':'archived','search':'jane'}}");

        assertThat(List.of(byKey, bySearch))
                .allSatisfy(preview -> assertThat(preview.get("warnings").findValuesAsString("text"))
                        .containsExactlyInAnyOrder(
                                "1 message matches in the archive of audit, and stays there.",
                                "1 message matches in primary, and stays there."));
    }

    @Test
    void aStoppedReplayIsFinishedWithoutRepeatingAny() {
        createArchivingQueue();
        stopReplay(client, "orders");
        String queue = client.urlOf("orders");
        assertThat(run("replay orders --dry-run")).contains("Found 3 messages", "still in the queue");
        String receipt = client.receive(queue, 1).getFirst().receiptHandle();
        client.sqs.deleteMessage(delete -> delete.queueUrl(queue).receiptHandle(receipt));

        assertThat(run("replay orders --dry-run"))
                .contains("Found 4 messages", "Warning: 1 message has been replayed already");
        assertThat(run("replay orders --skip-replayed -y")).doesNotContain("Warning");
        assertThat(client.bodies("orders")).containsExactlyInAnyOrder("b", "c", "d");
    }

    @Test
    void aDeleteFromTheArchiveLeavesAMessageWhileItsReplayIsQueued() {
        createArchivingQueue();
        client.passThrough(client.urlOf("orders"), "replayed", "other");
        run("replay orders --where search=replayed -y");
        String delete = "delete orders --where state=archived -y";

        assertThat(run(null, delete).expect(1))
                .contains(
                        "Found 1 message",
                        "1 message will be skipped, because an earlier replay is still in the queue",
                        "Deleted 1 message.");

        client.status("POST", "/orders/purge");
        assertThat(run(delete))
                .contains("Found 1 message", "Deleted 1 message.")
                .doesNotContain("skipped");
    }

    @Test
    void aStoppedReplayIsResumedOnce() {
        createArchivingQueue();
        String id = stopReplay(client, "orders");
        client.status("POST", "/orders/purge");
        TestServer.shared().bean(BulkTaskService.class).clean();

        assertThat(run("tasks orders --resume " + id)).contains("Replayed 4 messages.");

        assertThat(client.bodies("orders")).containsExactlyInAnyOrder("b", "c", "d");
        assertThat(run(null, "tasks orders --resume " + id).expect(1)).contains("because it is completed");
    }

    @Test
    void aDryRunLeavesNoTaskAndARealOneHasItsConditions() {
        client.send(client.createQueue("orders"), "jane");
        String id = JsonMapper.shared()
                .readTree(run(null, "delete orders --dry-run --json").out())
                .get("id")
                .asString();
        run(_ -> "n", "delete orders").expect(1);
        preview(client, "/orders/previews/tasks", "{'action':'delete'}");

        assertThat(TestServer.shared().bean(BulkTaskService.class).find(id)).isEmpty();
        assertThat(run("tasks orders")).contains("no recent tasks");

        run("delete orders --where search=jane --where state=visible -y");
        assertThat(run("tasks orders"))
                .hasLineCount(2)
                .contains("CONDITIONS", "search=digest:", "state=visible")
                .doesNotContain("jane");
    }

    @Test
    void aPauseSaysWhatExpiresAndWhatItShortens() {
        client.declare("sqs: {queues: [{name: otp, MessageRetentionPeriod: 60}]}");
        client.clock("freeze", "{}");
        client.send(client.urlOf("otp"), "1234");

        assertThat(run(_ -> "n", "pause otp --for 1h").expect(1))
                .contains("The only message expires in 1 minute.", "Warning: 1 message will expire before the pause");
        run("pause otp --dry-run");
        assertThat(client.get("/otp").get("pauses")).isEmpty();

        assertThat(run(_ -> "n", "pause otp --for 10s").expect(0)).doesNotContain("Warning");
        assertThat(run("pause otp")).doesNotContain("Warning");
        assertThat(run("pause otp --for 10s")).contains("already paused until it is resumed", "Paused the");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "MNS"})
    void onlyAShorterRetentionGetsAWarning(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("old", "older");
            queue.advance("10m");
            queue.send("new");
            Function<Integer, JsonNode> preview = seconds -> queue.client.post(
                    queue.path("/previews/settings"), "{\"MessageRetentionPeriod\": " + seconds + "}");

            assertThat(preview.apply(7200).get("warnings")).isEmpty();
            assertThat(preview.apply(60).get("warnings").findValuesAsString("text"))
                    .containsExactly(
                            "2 messages in the queue are older than 1 minute, and will expire at once.",
                            "1 message in the queue will be deleted earlier, at the age of 1 minute.");
            assertThat(queue.consume()).hasSize(3);
        }
    }

    @Test
    void moreThanAStepOfKeysIsPreviewedAndChanged() {
        client.createQueue("orders");
        client.sendMany("orders", 1_010);
        List<String> keys = new ArrayList<>();
        for (String after = ""; after != null; ) {
            JsonNode page = client.get("/orders/messages?limit=500" + after);
            keys.addAll(page.findValuesAsString("key"));
            after = page.hasNonNull("next") ? "&after=" + page.get("next").asString() : null;
        }
        String request = JsonMapper.shared().writeValueAsString(Map.of("action", "delete", "messages", keys));

        assertThat(client.post("/orders/previews/actions", request)
                        .get("question")
                        .asString())
                .isEqualTo("Delete 1,010 messages?");
        assertThat(client.post("/orders/actions", request).get("done").asInt()).isEqualTo(1_010);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'filter': {'serach': 'a'}                  | Unknown parameter serach
            'filter': {'group': 'other'}               | does not belong in filter
            'filter': {'search': null}                 | filter
            'filter': {'search': '\\u0000'}            | null character
            'skipReplayed': true                       | only to a replay
            'selection': 'x', 'filter': {'search':'a'} | but not with search
            'search': 'a'                              | search
            """)
    void whatCouldWidenAPreviewIsRefused(String fields, String reason) {
        client.createQueue("orders");

        HttpResponse<String> answer =
                client.change("POST", "/orders/previews/tasks", "{'action': 'delete', " + fields + "}");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(reason);
    }
}
