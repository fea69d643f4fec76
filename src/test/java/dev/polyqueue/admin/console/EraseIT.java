package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.security.AuditLog;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Erasing one customer from everywhere on a server, and nobody else. */
class EraseIT {

    static final String GROUPS = """
            oci:
              compartmentId: shop
              queues:
                - displayName: orders
                  archive: 7d
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: true}]
                  consumerGroups: [{displayName: billing}, {displayName: shipping}]
            """;

    @RegisterExtension
    final LogCapture audit = new LogCapture(AuditLog.class);

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final String jane = "jane-" + UUID.randomUUID() + "@example.com";
    private final String john = "john-" + UUID.randomUUID() + "@example.com";
    private final String condition = "body.customer.email=" + jane;

    static String order(String email, String note) {
        return "{\"customer\":{\"email\":\"" + email + "\"},\"note\":\"" + note + "\"}";
    }

    private static CommandRun run(ConsoleClient in, String command) {
        return run(TestServer.shared(), in, command);
    }

    static CommandRun run(TestServer server, ConsoleClient in, String command) {
        Object[] arguments = (command + " --account " + in.account).split(" ");
        return CommandRun.of(Map.of("POLYQUEUE_URL", server.url()), null, arguments);
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private static int matches(ConsoleClient in, String email) {
        CommandRun found = run(in, "find --json --where body.customer.email=" + email);
        found.expect(0);
        return json(found.out()).size();
    }

    /** The tables in which a dump would show the text. */
    static List<String> tablesWith(TestServer server, String text) {
        JdbcTemplate jdbc = server.database().jdbc();
        String hex = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
        return jdbc
                .queryForList("SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()", String.class)
                .stream()
                .filter(table -> Boolean.TRUE.equals(jdbc.queryForObject(
                        "SELECT count(*) > 0 FROM " + table + " AS t WHERE strpos(t::text, ?) + strpos(t::text, ?) > 0",
                        Boolean.class,
                        text,
                        hex)))
                .toList();
    }

    private static String remembered(ConsoleClient in) {
        return in.read("/tail?limit=500").toString() + in.read("/events");
    }

    private void assertGone(ConsoleClient in) {
        assertThat(tablesWith(TestServer.shared(), jane)).isEmpty();
        assertThat(remembered(in)).doesNotContain(jane);
        assertThat(audit.lines())
                .anyMatch(line -> line.contains("/start"))
                .noneMatch(line -> line.contains(jane.split("@")[0]));
    }

    private static String request(String... conditions) {
        Map<String, String> filter = new HashMap<>();
        for (String each : conditions) {
            filter.put("where." + filter.size(), each);
        }
        return JsonMapper.shared().writeValueAsString(Map.of("filter", filter));
    }

    private static JsonNode get(ConsoleClient in, String path) {
        return json(in.request("GET", "/_polyqueue" + path, Map.of()).body());
    }

    private static JsonNode preview(ConsoleClient in, String... conditions) {
        String id = json(in.sendJson("POST", "/_polyqueue/previews/erasures?account=" + in.account, request(conditions))
                        .body())
                .required("id")
                .asString();
        return await().until(
                        () -> get(in, "/previews/erasures/" + id),
                        preview -> !preview.get("status").asString().equals("counting"));
    }

    private static JsonNode start(ConsoleClient in, JsonNode preview, String... conditions) {
        String path = "/erasures/" + preview.get("id").asString();
        assertThat(in.sendJson("POST", "/_polyqueue" + path + "/start", request(conditions))
                        .statusCode())
                .isEqualTo(200);
        return await().until(
                        () -> get(in, path),
                        erasure -> !erasure.get("status").asString().equals("running"));
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aCustomerIsErasedInEveryStateAndOthersStay(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            ConsoleClient in = queue.client;
            for (String email : List.of(jane, john)) {
                queue.sendTo("done", order(email, "archived"));
                queue.consume();
                queue.sendTo("dead", order(email, "dead"));
                queue.receive().getFirst().hide().accept(0);
                assertThat(queue.receive()).isEmpty();
            }
            await().until(() ->
                    in.listed("body", queue.deadLetters("/messages")).size() == 2);
            queue.sendTo("held", order(jane, "held"));
            Held held = queue.receive().getFirst();
            queue.sendTo("held", order(john, "behind"));
            queue.sendTo("new", order(jane, "visible"));
            assertThat(queue.replay("")).containsExactly(2, 0);
            assertThat(tablesWith(TestServer.shared(), jane)).contains("archived_message");
            assertThat(remembered(in)).contains(jane);

            assertThat(run(in, "erase -y --where " + condition).expect(0))
                    .contains(
                            "Found 5 messages to erase.", "3 messages are in orders", "1 message is in the archive of")
                    .contains("1 message is a replay.", "A consumer may be working on 1 message.", "backups")
                    .endsWith("Erased 5 messages. No match remains.\n");

            assertGone(in);
            assertThat(matches(in, john)).isEqualTo(4);
            assertThat(remembered(in)).contains(john);
            assertThat(held.body()).contains(jane);
            assertThat(queue.consume()).containsExactlyInAnyOrder(order(john, "behind"), order(john, "archived"));
        }
    }

    private void sendToAllGroups(String body) {
        client.post("/orders/messages", JsonMapper.shared().writeValueAsString(Map.of("body", body)));
    }

    @Test
    void everyConsumerGroupLosesItsCopyAndTheSharedBodyGoes() {
        client.declare(GROUPS);
        sendToAllGroups(order(jane, "shared"));
        sendToAllGroups(order(john, "shared"));
        run(client, "delete orders --group billing -y").expect(0);
        assertThat(tablesWith(TestServer.shared(), jane)).contains("payload", "archived_message");

        assertThat(run(client, "erase -y --where " + condition).expect(0))
                .contains("in shipping of orders (OCI", "in the archive of billing of orders", "Erased 3 messages.");

        assertGone(client);
        assertThat(matches(client, john)).isEqualTo(3);
        assertThat(client.listed("body", "/orders/messages?group=shipping")).containsExactly(order(john, "shared"));
        assertThat(run(client, "tasks orders").expect(0)).contains("erase");
    }

    @Test
    void aQueueOrGroupLimitsIt() {
        client.declare(GROUPS);
        sendToAllGroups(order(jane, "shared"));
        client.send(client.createQueue("mails"), order(jane, "mail"));

        assertThat(run(client, "erase orders --group billing -y --where " + condition)
                        .expect(0))
                .contains("Erased 1 message.");
        assertThat(client.listed("body", "/orders/messages?group=shipping")).containsExactly(order(jane, "shared"));
        assertThat(run(client, "erase orders -y --where " + condition).expect(0))
                .contains("Warning: It covers only what you have named.", "Erased 2 messages.");
        assertThat(run(client, "erase --dry-run --where " + condition).expect(0))
                .doesNotContain("It covers only");

        assertThat(client.bodies("mails")).hasSize(1);
        assertThat(remembered(client)).contains("mail\\\"").doesNotContain("shared");
    }

    @Test
    void anotherAccountKeepsItsMessages() {
        ConsoleClient other = new ConsoleClient(TestServer.shared());
        other.send(other.createQueue("orders"), order(jane, "other"));
        client.send(client.createQueue("orders"), order(jane, "own"));

        run(client, "erase -y --where " + condition).expect(0);

        assertThat(matches(other, jane)).isOne();
        assertThat(remembered(other)).contains(jane);
    }

    @Test
    void whatNoSearchFindsGoesToo() {
        client.declare("sqs: {queues: [{name: brief, MessageRetentionPeriod: 60}]}");
        client.passThrough(client.createQueue("consumed"), order(jane, "consumed"), order(john, "consumed"));
        client.send(client.createQueue("purged"), order(jane, "purged"));
        client.send(client.urlOf("brief"), order(jane, "expired"));
        client.sqs.receiveMessage(
                request -> request.queueUrl(client.urlOf("brief")).visibilityTimeout(3600));
        client.clock("advance", "{\"by\":\"61s\"}");
        client.post("/purged/purge", "");
        assertThat(matches(client, jane)).isZero();

        assertThat(run(client, "erase -y --where " + condition).expect(0)).contains("history will forget 3 messages");

        assertGone(client);
        assertThat(remembered(client)).contains(john);
    }

    @Test
    void aPublishedMessageThatWaitsForAPushIsErased() {
        Sns sns = Sns.on(TestServer.shared(), client.account);
        String topic = sns.topic("news", Map.of());
        sns.subscribe(
                topic, "lambda", "arn:aws:lambda:" + Sns.REGION + ":" + client.account + ":function:absent", Map.of());
        sns.publish(topic, order(jane, "waiting"));
        sns.publish(topic, order(john, "waiting"));
        assertThat(tablesWith(TestServer.shared(), jane)).containsExactly("publication");

        assertThat(run(client, "erase -y --where " + condition).expect(0))
                .contains("1 message waits for a push from the topic news", "Erased 1 message.");

        assertThat(tablesWith(TestServer.shared(), jane)).isEmpty();
        assertThat(tablesWith(TestServer.shared(), john)).containsExactly("publication");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI_FIFO", "MNS"})
    void aReplayGoesWithItsOriginalWhateverTheConditions(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send(order(jane, "first"), order(john, "first"));
            queue.consume();
            queue.replay("");
            queue.send(order(jane, "second"));

            assertThat(run(queue.client, "erase -y --where state=archived --where " + condition)
                            .expect(0))
                    .contains("Erased 2 messages.");

            assertThat(queue.archived("")).containsExactly(order(john, "first"));
            assertThat(queue.consume()).containsExactlyInAnyOrder(order(john, "first"), order(jane, "second"));
        }
    }

    @ParameterizedTest
    @CsvSource({"SQS, false", "SQS_FIFO, true", "OCI, true", "MNS, false"})
    void aMessageIsFollowedIfItMovesAfterThePreview(Kind kind, boolean byState) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            String[] conditions = byState ? new String[] {condition, "state=visible"} : new String[] {condition};
            queue.send(order(jane, "moves"), order(john, "moves"));
            JsonNode preview = preview(queue.client, conditions);
            queue.consume();
            queue.replay("");

            JsonNode result = start(queue.client, preview, conditions);

            assertThat(result.get("text").asString()).isEqualTo("Erased 2 messages. No match remains.");
            assertGone(queue.client);
            assertThat(matches(queue.client, john)).isEqualTo(2);
        }
    }

    @Test
    void aMatchThatWasNotPreviewedStaysAndFailsIt() {
        String queue = client.createQueue("orders");
        client.send(queue, order(jane, "before"));
        JsonNode preview = preview(client, condition);
        client.send(queue, order(jane, "after"));

        JsonNode result = start(client, preview, condition);

        assertThat(result.get("status").asString()).isEqualTo("failed");
        assertThat(result.get("text").asString())
                .startsWith("Erased 1 message. 1 message still matches")
                .contains("is in orders");
        assertThat(client.bodies("orders")).containsExactly(order(jane, "after"));
    }

    @Test
    void aQueueThatIsNewerThanThePreviewIsChecked() {
        client.send(client.createQueue("orders"), order(jane, "before"));
        JsonNode preview = preview(client, condition);
        client.send(client.createQueue("newer"), order(jane, "after"));

        assertThat(start(client, preview, condition).get("text").asString())
                .contains("1 message still matches", "is in newer");
    }

    /** That server does not know the mark, so it archives the message. */
    @Test
    void whatAnOlderServerLeavesOfATaskIsErased() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            queue.send(order(jane, "a"), order(john, "a"));
            JsonNode preview = preview(queue.client, condition, "state=visible");
            assertThat(TestServer.shared()
                            .database()
                            .jdbc()
                            .update(
                                    "UPDATE bulk_task SET erases = false WHERE account = ? AND action = 'DELETE'",
                                    queue.client.account))
                    .isOne();

            assertThat(start(queue.client, preview, condition, "state=visible")
                            .get("status")
                            .asString())
                    .isEqualTo("completed");

            assertGone(queue.client);
            assertThat(matches(queue.client, john)).isOne();
        }
    }

    @Test
    void itStartsOnceAndOnlyWithItsOwnConditions() {
        client.send(client.createQueue("orders"), order(jane, "a"), order(john, "a"));
        JsonNode preview = preview(client, condition);
        String path = "/_polyqueue/erasures/" + preview.get("id").asString() + "/start";

        assertThat(client.sendJson("POST", path, request("body.note=a")).statusCode())
                .isEqualTo(400);
        assertThat(start(client, preview, condition).get("erased").asInt()).isOne();
        assertThat(client.sendJson("POST", path, request(condition)).statusCode())
                .isEqualTo(409);
        assertThat(client.change("POST", "/orders/tasks", "{'action':'erase'}").statusCode())
                .isEqualTo(400);
        assertThat(client.bodies("orders")).hasSize(1);
    }

    @Test
    void aDryRunOrAMissingAnswerChangesNothingAndLeavesNoTask() {
        client.send(client.createQueue("orders"), order(jane, "a"));

        CommandRun dry = run(client, "erase --dry-run --json --where " + condition);
        dry.expect(0);
        run(client, "erase --where " + condition).expect(1);

        assertThat(json(dry.out()).get("question").asString()).isEqualTo("Erase 1 message?");
        assertThat(client.bodies("orders")).hasSize(1);
        assertThat(remembered(client)).contains(jane);
        assertThat(TestServer.shared()
                        .database()
                        .jdbc()
                        .queryForList("SELECT id FROM bulk_task WHERE account = ?", String.class, client.account))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "erase -y",
        "erase orders -y --since 1h",
        "erase -y --where body.note=",
        "erase -y --where note=a",
        "erase -y --where state=visible"
    })
    void itNeedsAConditionWithAValue(String command) {
        client.send(client.createQueue("orders"), order(jane, ""));

        assertThat(run(client, command).expect(2)).contains("condition");
        assertThat(client.bodies("orders")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"except", "until", "sentBefore", "state", "cause"})
    void anEmptyLimitIsRefusedInsteadOfIgnored(String name) {
        client.createQueue("orders");
        String path = "/_polyqueue/previews/erasures?queue=orders&account=" + client.account;
        String body = JsonMapper.shared().writeValueAsString(Map.of("filter", Map.of("where", condition, name, "")));

        assertThat(client.sendJson("POST", path, body).body()).contains(name + " must not be empty");
        assertThat(client.sendJson("POST", path, request(condition)).statusCode())
                .isEqualTo(201);
    }

    @Test
    void manyMessagesTakeSeveralSteps() {
        client.createQueue("orders");
        client.sendMany("orders", 1_200);
        client.send(client.urlOf("orders"), order(john, "a"));
        client.sendWithAttribute(client.urlOf("orders"), "kept", "keep", "yes");

        assertThat(run(client, "erase -y --where withoutAttribute=keep").expect(0))
                .contains("Erased 1,201 messages.");
        assertThat(client.bodies("orders")).containsExactly("kept");
    }
}
