package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.testing.Snippet;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands that are clients of the console's API. */
class CommandsIT {

    private static final String NAMES = """
            sqs: {queues: [{name: orders}, {name: audit-dlq}]}
            oci:
              compartmentId: shop
              queues:
                - displayName: orders
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: true}]
                  consumerGroups: [{displayName: billing}, {displayName: audit}]
            """;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @TempDir
    Path folder;

    private static CommandRun run(@Nullable ConsoleClient in, @Nullable UnaryOperator<String> person, String line) {
        return CommandRun.of(Map.of("POLYQUEUE_URL", TestServer.shared().url()), person, (Object[])
                (line + (in == null ? "" : " --account " + in.account)).split(" "));
    }

    private String run(int status, String line) {
        return run(client, null, line).expect(status);
    }

    private static JsonNode json(ConsoleClient in, String line) {
        CommandRun run = run(in, null, line + " --json");
        run.expect(0);
        return JsonMapper.shared().readTree(run.out());
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "MNS"})
    void everyApisQueueIsPausedSearchedReplayedExportedAndEmptiedByItsName(Kind kind) throws IOException {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            String name = kind == Kind.SQS_FIFO ? "orders.fifo" : "orders";
            UnaryOperator<String> command =
                    line -> run(queue.client, null, line.formatted(name)).expect(0);
            queue.send("old");
            queue.consume();
            queue.advance("10m");
            queue.send("recent");
            queue.consume();
            queue.send("waiting");

            assertThat(command.apply("pause %s --for 1h --zone Asia/Tokyo")).containsPattern("until .* Asia/Tokyo");
            assertThat(queue.receive()).isEmpty();
            await().untilAsserted(() -> assertThat(command.apply("queues --zone UTC"))
                    .containsPattern(name + " +" + kind.api() + " +1 +0 +0 .*\\ds +until .* UTC\n"));
            assertThat(command.apply("resume %s")).doesNotContain("until");

            for (String where : List.of("find", "find " + name)) {
                assertThat(json(queue.client, where).findValuesAsString("body"))
                        .containsExactly("waiting", "recent", "old");
            }
            assertThat(command.apply("find %s --since 5m --zone UTC"))
                    .contains("SENT (UTC)", "archived (deleted)", "recent")
                    .doesNotContain("old");
            assertThat(command.apply("find %s --limit 1"))
                    .contains("More messages")
                    .doesNotContain("recent");

            assertThat(command.apply("replay %s --until 5m --dry-run --zone UTC"))
                    .containsPattern("Found 1 message to replay in .*, finished until .* UTC");
            assertThat(command.apply("replay %s --since 5m -y")).endsWith("Replayed 1 message.\n");
            Path file = Files.writeString(
                    folder.resolve("export"),
                    run(queue.client, null, "export " + name + " --where search=waiting")
                            .out());
            assertThat(command.apply("delete %s --where search=waiting -y")).endsWith("Deleted 1 message.\n");
            assertThat(queue.consume()).containsExactly("recent");

            queue.advance("10m");
            assertThat(command.apply("import %s " + file + " -y")).contains("Imported 1 of 1 message.");
            assertThat(queue.consume()).containsExactly("waiting");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"find", "find orders"})
    void aMessageThatFinishesDuringASearchIsListedOnce(String line) throws IOException {
        String[] fullPage = IntStream.range(0, 100).mapToObj(String::valueOf).toArray(String[]::new);
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS);
                LossyProxy proxy = new LossyProxy(TestServer.shared().url(), request -> {
                    if (request.contains("after=") || request.contains("state=archived")) {
                        queue.consume();
                    }
                })) {
            queue.send(fullPage);

            JsonNode found = json(queue.client, line + " --limit 1000 --url " + proxy.url());

            assertThat(found.findValuesAsString("body")).containsExactlyInAnyOrder(fullPage);
            assertThat(found.findValuesAsString("state")).containsOnly("archived");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"find", "find orders --api OCI"})
    void aSearchListsEachConsumerGroupsCopy(String line) throws IOException {
        client.declare(NAMES);
        run(0, "import orders --api OCI -y " + Files.writeString(folder.resolve("lines"), "{\"body\": \"bill\"}"));

        assertThat(json(client, line).findValuesAsString("consumerGroup"))
                .hasSize(3)
                .contains("billing", "audit");
    }

    @Test
    void anAmbiguousNameListsCandidatesThatWork() {
        client.declare(NAMES);
        client.post("?api=OCI", "{\"displayName\":\"orders\",\"compartmentId\":\"shop\"}");

        for (Map.Entry<String, Integer> name :
                Map.of("orders", 5, "audit-dlq", 2).entrySet()) {
            List<String> candidates =
                    run(1, "delete -y " + name.getKey()).lines().skip(1).toList();

            assertThat(candidates).hasSize(name.getValue()).doesNotHaveDuplicates();
            candidates.forEach(
                    arguments -> run(null, null, "export " + arguments.strip()).expect(0));
        }
        assertThat(run(1, "export ordres")).contains("no queue named ordres. Did you mean orders?");
    }

    @Test
    void theCandidatesOfAnAmbiguousNameKeepTheGroup() {
        client.declare(
                "{sqs: {queues: [{name: orders}]}, oci: {compartmentId: shop, queues: [{displayName: orders}]}}");
        assertThat(run(0, "delete orders --group orders-dlq --dry-run")).contains("OCI queue orders (group orders-dlq");
        client.post("?api=OCI", "{\"displayName\":\"orders\",\"compartmentId\":\"shop\"}");

        assertThat(run(1, "delete orders --group orders-dlq -y").lines().skip(1))
                .hasSize(2)
                .allSatisfy(arguments -> assertThat(run(null, null, "delete --dry-run " + arguments.strip())
                                .expect(0))
                        .contains("(group orders-dlq"));
        assertThat(run(1, "delete orders --group biling -y")).contains("has a consumer group named biling");
    }

    @Test
    void aQueueWithSeveralGroupsIsSearchedWholeButReadOnlyByGroup() throws IOException {
        client.declare(NAMES);
        run(0, "import orders --api OCI -y " + Files.writeString(folder.resolve("lines"), "{\"body\": \"all\"}"));

        for (String command : List.of("export", "delete -y", "replay -y")) {
            assertThat(run(1, command + " orders --api OCI"))
                    .contains("several consumer groups", "--group primary ", "--group billing ", "--group audit ")
                    .hasLineCount(4);
        }
        assertThat(json(client, "find orders --api OCI").findValuesAsString("consumerGroup"))
                .containsExactlyInAnyOrder("primary", "billing", "audit");
        assertThat(run(0, "delete orders --group primary --api OCI -y")).contains("(group primary", "Deleted 1 ");
        assertThat(json(client, "find orders --api OCI --where state=visible")).hasSize(2);
        assertThat(json(client, "find orders --group billing")).hasSize(1);
        assertThat(run(0, "find orders --api OCI --limit 1")).contains("More messages");
    }

    @Test
    void aGroupAndItsDeadLetterQueueAreNamedAsOnTheScreens() throws IOException {
        client.declare(NAMES);
        Path file = Files.writeString(folder.resolve("lines"), "{\"body\": \"bill\"}");

        for (String dead : List.of("billing-dlq", "orders --group billing-dlq")) {
            assertThat(run(1, "import -y " + dead + " " + file))
                    .contains(
                            "Nothing can be sent to the dead-letter queue billing-dlq", "orders --group billing --api");
        }
        run(0, "import orders " + file + " --api OCI --group billing -y");
        assertThat(run(0, "find"))
                .containsPattern("orders +billing +OCI .* bill\n")
                .hasLineCount(2);
        assertThat(run(0, "pause billing-dlq")).contains("billing-dlq until resumed");
        assertThat(run(0, "redrive billing-dlq -y")).contains("0 messages to redrive in the OCI queue orders (group");
        assertThat(run(1, "redrive orders --api OCI --group billing")).endsWith(" are in billing-dlq\n");
        assertThat(run(1, "pause orders --api OCI --group biling")).contains("billing, billing-dlq");
        assertThat(run(0, "dead-letters orders --api OCI")).contains("no dead letters");
    }

    @Test
    void aChangeNeedsTheAccountUnlessItIsTheDefault() {
        String name = Mns.newName();
        client.createQueue(name);

        run(null, null, "export " + name).expect(0);
        assertThat(run(null, null, "pause " + name).expect(1)).endsWith("add --account " + client.account + "\n");
        assertThat(client.get("/" + name).get("pauses")).isEmpty();

        client.status("DELETE", "/" + name);
        client.post("?account=default", "{\"name\":\"" + name + "\"}");
        run(null, null, "pause " + name + " --until " + LocalDate.now().plusDays(2))
                .expect(0);
        client.status("DELETE", "/" + name + "?account=default");
    }

    @Test
    void deadLettersAreCountedForTheirSourceOrTheirQueueAndRedriven() {
        client.createDeadLetters("orders", "dead", "a", "b");
        String other = client.createQueueWithDeadLetters("refunds", "dead");
        client.sendWithAttribute(other, "c", "kind", "invoice");
        client.deadLetterAll(other, "dead", 3);
        client.send(client.urlOf("dead"), "stray");

        assertThat(run(0, "dead-letters orders"))
                .containsPattern("dead +orders +2 +\\w+ ")
                .hasLineCount(2);
        assertThat(run(0, "dead-letters dead --by kind"))
                .contains("invoice", "none")
                .hasLineCount(4);
        assertThat(run(1, "redrive orders -y")).endsWith(" are in dead\n");
        assertThat(json(client, "find --where cause=none").findValuesAsString("body"))
                .containsExactly("stray");
        assertThat(run(2, "find --where cause=late")).contains("cause must be lateDelete");

        assertThat(json(client, "redrive dead --where attribute.kind=invoice --rate 50 -y")
                        .get("done")
                        .intValue())
                .isOne();
        assertThat(client.bodies("refunds")).containsExactly("c");
        assertThat(run(1, "redrive dead -y")).contains("Redrove 2 messages.", "Skipped 1 message: no source queue");
        assertThat(run(0, "tasks dead")).containsPattern("redrive +completed +3 +2 +1 ");
    }

    @Test
    void aDeleteAsksAndThenMeansOnlyWhatItHasCounted() {
        String queue = client.createQueue("orders");
        client.send(queue, "a", "b");

        assertThat(run(1, "delete orders")).contains("Found 2 messages to delete", "add --yes");
        assertThat(run(client, _ -> "n", "delete orders").expect(1)).endsWith("Nothing was changed.\n");
        assertThat(json(client, "delete orders --dry-run -y").get("messages").intValue())
                .isEqualTo(2);
        assertThat(json(client, "tasks orders")).isEmpty();
        assertThat(client.bodies("orders")).hasSize(2);

        UnaryOperator<String> slowPerson = question -> {
            assertThat(question).startsWith("Delete 2 messages?");
            client.receive(queue, 1);
            client.send(queue, "later");
            return "y";
        };
        assertThat(run(client, slowPerson, "delete orders").expect(1))
                .contains("Deleted 1 message.", "Skipped 1 message: in flight");
        assertThat(client.bodies("orders")).hasSize(2).contains("later");
        assertThat(run(0, "delete orders --dry-run")).contains("Found 1 message ", "1 message will be skipped");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --where search=                       | has no value
            --where search                        | has no operator
            --where body.a=1 --where body.a=2     | cannot be both 1 and 2
            --where group=other                   | name must be
            --where =red                          | has no name
            --where field=customer.id=42          | name must be
            --where order=oldest                  | name must be
            --where withoutSource=false           | must be true
            --where withoutSource=True            | must be true
            --where except=,                      | except must be message IDs
            --since 2020-01-05T09:00 --until 10:00 | like 2020-01-05T10:00
            --where colour=red                    | attribute.<name>, search, bodyContains, cause
            --since 1h --until 2h                 | must be earlier than
            --where body.a>=many                  | needs a number
            --rate 0                              | perSecond
            """)
    void aConditionThatCannotBeMetDeletesNothing(String options, String reason) {
        client.send(client.createQueue("orders"), "a");

        assertThat(run(2, "delete orders -y " + options)).contains(reason);
        assertThat(client.bodies("orders")).hasSize(1);
    }

    @Test
    void onlyATerminalGetsProgress() {
        client.send(client.createQueue("orders"), "a", "b", "c", "d", "e", "f");

        assertThat(run(0, "delete orders -y --rate 1 --where search=zzz")).doesNotContain("\r");
        assertThat(run(client, _ -> "y", "delete orders --rate 2").err())
                .containsPattern("\rDeleted \\d messages?, \\d to go\r")
                .endsWith(" \r");
    }

    @Test
    void aMessageCannotControlTheTerminalAndSurvivesAnExport() throws IOException {
        String body = "a\r\n\u009b2J\u007f\u202e订单";
        client.send(client.createQueue("orders"), body);
        client.createQueue("copy");

        for (String line : List.of("find", "find --json", "export orders")) {
            assertThat(run(0, line)).contains("2J").doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\n]]");
        }
        Path file = Files.writeString(
                folder.resolve("export"), run(client, null, "export orders").out());
        run(0, "import copy -y " + file);
        assertThat(client.bodies("copy")).containsExactly(body);
    }

    @Test
    void anImportAsksAndCanBeContinued() throws IOException {
        client.createQueue("orders");
        String lines = "\r\n" + "{\"body\": \"é\"}\r\n".repeat(502) + "\r\n{\"body\": \"last\"}";
        Path file = Files.writeString(folder.resolve("lines"), lines, StandardCharsets.UTF_16);

        assertThat(run(1, "import orders " + file)).contains("Found 503 messages", "add --yes");
        assertThat(json(client, "import orders --dry-run " + file)
                        .get("selected")
                        .intValue())
                .isEqualTo(503);
        run(0, "import orders -y --from-message 503 " + file);
        assertThat(client.bodies("orders")).containsExactly("last");

        assertThat(run(0, "import orders -y " + file)).contains("Imported 503 of 503 messages");
        assertThat(json(client, "find orders --where bodyContains=é --limit 1000"))
                .hasSize(502);
    }

    @Test
    void aChangeWhoseAnswerIsLostHappensOnce() throws IOException {
        client.createQueue("orders");
        Path file = Files.writeString(folder.resolve("lines"), "{\"body\": \"a\"}\n".repeat(501));

        try (LossyProxy proxy = new LossyProxy(TestServer.shared().url())) {
            assertThat(run(0, "import orders -y " + file + " --url " + proxy.url()))
                    .contains("Imported 501 of 501");
            assertThat(run(0, "delete orders -y --url " + proxy.url())).endsWith("Deleted 501 messages.\n");
            assertThat(proxy.lost())
                    .as("two parts, and the task's creation and start")
                    .isEqualTo(4);
        }
        assertThat(json(client, "tasks orders")).hasSize(1);
        assertThat(client.bodies("orders")).isEmpty();
    }

    @Test
    void theGuidesCommandsWork() throws IOException {
        client.declare("""
                sqs:
                  queues:
                    - {name: orders, archive: 7d, deadLetterQueue: {name: orders-dead, maxReceiveCount: 1}}
                    - {name: orders-dead}
                """);
        client.sendWithAttribute(client.urlOf("orders"), "{\"id\": 4711}", "kind", "invoice");
        client.deadLetterAll(client.urlOf("orders"), "orders-dead", 1);
        Path file = folder.resolve("dead.ndjson");
        StringBuilder printed = new StringBuilder();

        for (String line : Stream.of("docs/guides/commands.md", "docs/operations/incidents.md")
                .flatMap(page -> Snippet.of(page).stream())
                .filter(snippet -> snippet.language().equals("sh"))
                .flatMap(snippet -> snippet.code().lines())
                .toList()) {
            String[] parts = line.replace("java -jar polyqueue.jar ", "")
                    .replace("dead.ndjson", file.toString())
                    .replace("2027-01-05", "2020-01-05")
                    .split(" > ");
            CommandRun run = run(client, _ -> "y", parts[0]);
            printed.append(run.expect(0));
            if (parts.length > 1) {
                Files.writeString(file, run.out());
            }
        }

        assertThat(printed).contains("{\"id\": 4711}", "Redrove 1 message", "Imported 1 of 1", "Replayed 0", "Resumed");
    }
}
