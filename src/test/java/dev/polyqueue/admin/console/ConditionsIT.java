package dev.polyqueue.admin.console;

import static dev.polyqueue.admin.console.ConsoleClient.encode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Typed conditions in the commands and the console's API, and what the reading commands show. */
class ConditionsIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private static CommandRun run(ConsoleClient in, String command, String... conditions) {
        List<String> arguments = new ArrayList<>(List.of((command + " --account " + in.account).split(" ")));
        Stream.of(conditions).forEach(condition -> arguments.addAll(List.of("--where", condition)));
        return CommandRun.of(Map.of("POLYQUEUE_URL", TestServer.shared().url()), null, arguments.toArray());
    }

    private static JsonNode json(CommandRun run) {
        run.expect(0);
        return JsonMapper.shared().readTree(run.out());
    }

    private static List<String> found(ConsoleClient in, String... conditions) {
        return json(run(in, "find --json", conditions))
                .valueStream()
                .map(result -> result.get("message"))
                .map(message ->
                        message.path("decodedBody").asString(message.get("body").asString()))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI_FIFO", "MNS"})
    void conditionsSelectTheSameInEveryCommand(Kind kind) {
        String small = "{\"id\": 4711, \"amount\": 999.5, \"kind\": \"error\", \"city\": \"Zürich\"}";
        String large = "{\"id\": 4712, \"amount\": 1.0E3, \"kind\": \"a=b<c\"}";
        String bare = "{\"note\": 4711}";
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            ConsoleClient in = queue.client;
            queue.send(small, large, bare);

            assertThat(List.of("body.id = 4711", "body.id==4711.0", "body.kind=\"error\"", "body.city = ‘Zürich’"))
                    .allSatisfy(condition -> assertThat(found(in, condition)).containsExactly(small));
            assertThat(List.of("body.id!=4711", "body.amount>=1000", "body.amount=1000", "body.kind=a=b<c"))
                    .allSatisfy(condition -> assertThat(found(in, condition)).containsExactly(large));
            assertThat(found(in, "body.amount > 900", "body.amount < 1e3")).containsExactly(small);
            assertThat(found(in, "cause != lateDelete")).isEmpty();
            assertThat(run(in, "export orders", "body.id != 4711").out()).hasLineCount(1);
            assertThat(in.read("/tail?type=sent&where=" + encode("body.amount >= 1000"))
                            .get("entries"))
                    .hasSize(1);

            assertThat(run(in, "delete orders -y", "body.id != 4712").expect(0)).contains("Deleted 1 message");
            assertThat(queue.consume()).containsExactlyInAnyOrder(large, bare);
            assertThat(found(in, "state = archived", "body.amount <= 1000")).containsExactlyInAnyOrder(small, large);
            assertThat(run(in, "replay orders -y", "body.amount > 0").expect(0)).contains("Replayed 1 message");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO", "MNS_FIFO"})
    void aFifoChannelCountsAsAMessageGroup(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.sendTo("Ada", "first");
            queue.sendTo("Bob", "second");

            assertThat(found(queue.client, "messageGroup = Ada")).containsExactly("first");
            assertThat(found(queue.client, "messageGroup != Ada")).containsExactly("second");
        }
    }

    @Test
    void aStandardQueuesChannelIsNoMessageGroup() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.OCI)) {
            queue.sendTo("Ada", "first");

            assertThat(found(queue.client, "messageGroup = Ada")).isEmpty();
            assertThat(found(queue.client, "messageGroup != Bob")).isEmpty();
            assertThat(queue.client.listed("body", "/orders/messages?messageGroup=Ada"))
                    .isEmpty();
        }
    }

    @Test
    void anEmptyConditionIsRefusedInsteadOfSelectingEverything() {
        client.send(client.createQueue("orders"), "{\"note\": \"\"}", "kept");
        String names =
                "search bodyContains cause source messageGroup state outcome except withoutAttribute withoutSource"
                        + " since until sentAfter sentBefore finishedAfter finishedBefore where";

        for (String condition : (names.replace(" ", "= ") + "= search=%20").split(" ")) {
            assertThat(List.of(
                            client.change("POST", "/orders/tasks?" + condition, "{'action': 'delete'}"),
                            client.change("POST", "/orders/selections?" + condition, ""),
                            client.change("GET", "/orders/export?" + condition, "")))
                    .as(condition)
                    .allSatisfy(answer -> assertThat(answer.body())
                            .contains("\"status\":400")
                            .containsAnyOf("must not be empty", "Cannot understand"));
        }
        assertThat(run(client, "delete orders -y", "search=").expect(2)).contains("It has no value");
        assertThat(client.listed("body", "/orders/messages?search=")).hasSize(2);

        assertThat(client.change("GET", "/orders/export?body.note=", "").body())
                .hasLineCount(1)
                .contains("note");
        assertThat(client.change("GET", "/orders/export?bodyContains=%20", "").body())
                .hasLineCount(1)
                .contains("note");
    }

    @Test
    void aTaskStoresOnlyBoundedConditions() {
        client.send(client.createQueue("orders"), "a");
        String preview = "{'action': 'delete', 'filter': {'%s': '%s'}}";
        String ids = String.join(
                ",",
                Collections.nCopies(
                        1_000, client.listed("id", "/orders/messages").getFirst()));

        assertThat(client.change("POST", "/orders/previews/tasks", preview.formatted("source", "x".repeat(40_000)))
                        .body())
                .contains("must not be longer than 32000 characters");
        assertThat(List.of(
                        client.change("POST", "/orders/previews/tasks", preview.formatted("except", ids)),
                        client.change(
                                "POST",
                                "/orders/previews/tasks",
                                preview.formatted("attribute.error", "x".repeat(40_000)))))
                .allSatisfy(answer -> assertThat(answer.body()).contains("question"));
        assertThat(TestServer.shared()
                        .database()
                        .jdbc()
                        .queryForList(
                                "SELECT length(task::text) FROM bulk_task AS task WHERE account = ?",
                                Integer.class,
                                client.account))
                .hasSize(2)
                .allMatch(length -> length < 5_000);
    }

    @Test
    void aPeriodIsAboutFinishingOnlyIfTheArchiveIsAskedFor() {
        try (ArchivingQueue queue = new ArchivingQueue(Kind.SQS)) {
            queue.send("old");
            queue.advance("10m");
            queue.consume();

            assertThat(json(run(queue.client, "find orders --json --since 5m"))).isEmpty();
            assertThat(json(run(queue.client, "find orders --json --since 5m", "state == 'archived'")))
                    .hasSize(1);
            assertThat(run(queue.client, "export orders --until 5m", "state = archived")
                            .out())
                    .isEmpty();
        }
    }

    /** The database picks the candidates for {@code =} by their text, and must miss no spelling. */
    @Test
    void anEqualNumberIsFoundHoweverItIsWritten() {
        String queue = client.createQueue("numbers");
        Random random = new Random(149);
        List<BigDecimal> numbers = Stream.of("0", "7", "-42", "1000", "4711", "10.5", "0.005", "12345678901234567890")
                .map(BigDecimal::new)
                .toList();
        int copies = 8;
        for (BigDecimal number : numbers) {
            for (int i = 0; i < copies; i++) {
                String written = spelling(number, random);
                client.sqs.sendMessage(message -> message.queueUrl(queue)
                        .messageBody("{\"n\":" + written + "}")
                        .messageAttributes(Map.of("n", attribute("Number", written), "s", attribute("String", "07"))));
            }
        }

        for (BigDecimal number : numbers) {
            for (String name : List.of("body.n=", "attribute.n=")) {
                assertThat(List.of(number.toPlainString(), spelling(number, random), spelling(number, random)))
                        .allSatisfy(
                                typed -> assertThat(found(client, name + typed)).hasSize(copies));
            }
        }
        assertThat(found(client, "attribute.s=7")).isEmpty();
        assertThat(found(client, "attribute.n > 4711")).hasSize(copies);
        assertThat(found(client, "attribute.other != 1")).isEmpty();
        assertThat(client.listed("body", "/numbers/messages?body.n=10.50000000"))
                .isEmpty();
    }

    private static MessageAttributeValue attribute(String type, String value) {
        return MessageAttributeValue.builder().dataType(type).stringValue(value).build();
    }

    private static String spelling(BigDecimal number, Random random) {
        int exponent = random.nextInt(-3, 5);
        BigDecimal mantissa = number.scaleByPowerOfTen(-exponent).stripTrailingZeros();
        return mantissa.setScale(Math.max(0, mantissa.scale()) + random.nextInt(2))
                        .toPlainString()
                + (exponent == 0 ? "" : (random.nextBoolean() ? "e%d" : "E%+03d").formatted(exponent));
    }

    @Test
    void causesAndSourcesCanBeCombinedAndExcluded() {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(Kind.SQS)) {
            ConsoleClient in = queue.client;
            queue.send("late", "released", "silent");
            List<Held> held = queue.receive();
            held.stream()
                    .filter(each -> each.body().equals("released"))
                    .forEach(each -> each.hide().accept(0));
            queue.advance("20m");
            in.deadLetterAll(in.urlOf("orders"), "dead", 3);
            held.stream()
                    .filter(each -> each.body().equals("late"))
                    .forEach(each -> each.delete().run());
            in.send(in.urlOf("dead"), "stray");
            await().until(() -> found(in, "cause=lateDelete"), List.of("late")::equals);

            assertThat(found(in, "cause!=lateDelete")).containsExactlyInAnyOrder("released", "silent");
            assertThat(found(in, "cause != lateDelete", "cause != released")).containsExactly("silent");
            assertThat(found(in, "cause=lateDelete", "cause=none")).containsExactlyInAnyOrder("late", "stray");
            assertThat(found(in, "cause = lateDelete, released")).containsExactlyInAnyOrder("late", "released");
            assertThat(found(in, "cause != none")).hasSize(3);
            assertThat(found(in, "source != refunds")).hasSize(3);
            assertThat(found(in, "source != orders")).isEmpty();
        }
    }

    @Test
    void aPeriodThatEndsBeforeItBeginsIsRefused() {
        client.createQueue("orders");
        String list = "/orders/messages?sentAfter=2200-01-02T00:00Z&sentBefore=2200-01-0";

        assertThat(client.status("GET", list + "1T00:00Z")).isEqualTo(400);
        assertThat(client.status("GET", list + "3T00:00Z")).isEqualTo(200);
        run(client, "export orders --since 2200-01-02").expect(0);
    }

    @Test
    void aWrongOptionHasItsOwnStatusEvenWithoutQueues() {
        assertThat(run(client, "find", "body.id").expect(2)).startsWith("Cannot understand the condition");
        assertThat(run(client, "find", "state=gone").expect(2)).startsWith("state must be");
        assertThat(run(client, "find --zone EST").expect(2))
                .contains("America/New_York")
                .doesNotContain("java.time");
        run(client, "find --limit 0").expect(2);
        run(client, "queues --api SNS").expect(2);
        run(client, "find missing").expect(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS_FIFO"})
    void aDeadLetterIsFoundAndExportedWithItsAttemptsAndCause(Kind kind, @TempDir Path folder) throws IOException {
        try (ArchivingQueue queue = ArchivingQueue.withDeadLetter(kind, "poison")) {
            ConsoleClient in = queue.client;
            String dead = kind == Kind.OCI ? "orders-dlq" : "orders";
            String cause = kind.api().equals("MNS") ? "timeoutChanged" : "released";
            CommandRun export = run(in, "export " + dead);

            for (JsonNode message :
                    List.of(json(export), json(run(in, "find --json " + dead)).at("/0/message"))) {
                assertThat(message.at("/cause/kind").asString()).isEqualTo(cause);
                assertThat(message.at("/attempts/0/end").asString()).isEqualTo(cause);
            }
            assertThat(run(in, "find").expect(0)).contains("ATTEMPTS  CAUSE").containsPattern(" 1 +" + cause + " ");

            in.createQueue("copy");
            run(in, "import copy -y --raw-bodies " + Files.writeString(folder.resolve("dead"), export.out()))
                    .expect(0);
            assertThat(run(in, "find copy").expect(0)).hasLineCount(2).doesNotContain("ATTEMPTS", "CAUSE");
            assertThat(run(in, "export copy").out()).doesNotContain("attempts", "cause");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "MNS"})
    void liveMessagesAreNoDeadLetters(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("live");

            assertThat(run(queue.client, "dead-letters orders").expect(0)).isEqualTo("There are no dead letters.\n");
        }
    }

    @Test
    void aFormerDeadLetterQueueStillCountsItsDeadLetters() {
        client.sqs.deleteQueue(request -> request.queueUrl(client.createDeadLetters("orders", "dead", "a", "b")));
        client.send(client.urlOf("dead"), "live");

        await().untilAsserted(() -> assertThat(
                        json(run(client, "dead-letters dead --json")).findValuesAsString("messages"))
                .containsExactly("2"));
    }

    @Test
    void queuesShowsEachGroup() {
        client.declare("""
                sqs: {queues: [{name: mails}]}
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: true}]
                      consumerGroups: [{displayName: billing}]
                """);
        client.post("/orders/messages", "{\"body\": \"both\"}");
        client.post("/orders/messages?group=billing", "{\"body\": \"one\"}");
        client.change("PUT", "/orders/pause?group=billing", "{}");

        await().untilAsserted(() -> assertThat(run(client, "queues --groups").expect(0))
                .containsPattern("mails +- +SQS +0 ")
                .containsPattern("orders +billing +OCI +2 +0 +0 +0 .*billing until resumed\n")
                .containsPattern("orders +primary +OCI +1 +0 +0 +0 .* no\n"));
        assertThat(run(client, "queues").expect(0))
                .containsPattern("orders +OCI +3 ")
                .hasLineCount(3);
        assertThat(json(run(client, "queues orders --json"))
                        .at("/0/groupCounts")
                        .findValuesAsString("visible"))
                .containsExactly("2", "1");
    }
}
