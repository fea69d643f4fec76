package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import software.amazon.awssdk.services.sqs.model.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The import command reads the files that people have, and sends all of a file or nothing. */
class ImportIT {

    private static final String GOOD = "{\"body\": \"good\"}\n";

    private ConsoleClient client = new ConsoleClient(TestServer.shared());

    @TempDir
    Path folder;

    @TempDir
    Path temporary;

    private CommandRun run(@Nullable UnaryOperator<String> person, String line) {
        return CommandRun.of(
                Map.of("POLYQUEUE_URL", TestServer.shared().url(), "TMPDIR", temporary.toString()), person, (Object[])
                        (line + " --account " + client.account).split(" "));
    }

    private Path file(String text) {
        try {
            return Files.writeString(folder.resolve("messages"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String load(int status, String arguments, String text) {
        return run(null, "import " + arguments + " " + file(text)).expect(status);
    }

    private List<JsonNode> exported(String queue) {
        return run(null, "export " + queue)
                .out()
                .lines()
                .map(JsonMapper.shared()::readTree)
                .toList();
    }

    private List<String> bodies(String queue) {
        return exported(queue).stream().map(each -> each.get("body").asString()).toList();
    }

    private ArchivingQueue use(ArchivingQueue queue) {
        client = queue.client;
        return queue;
    }

    /** Three calls of the AWS CLI, of which the last has received the first message again. */
    static String received() throws IOException {
        return new ClassPathResource("console/receive-message.json").getContentAsString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void oneBrokenMessageInALaterPartStopsTheDryRunAndTheImport(Kind kind) {
        try (ArchivingQueue _ = use(new ArchivingQueue(kind))) {
            String tooLarge = "{\"body\": \"" + "x".repeat(1_100_000) + "\"}\n";
            for (String broken : List.of("{\"body\": \"a\"\n", tooLarge, "{\"bdy\": \"a\"}\n")) {
                for (String option : List.of("--dry-run", "--yes")) {
                    assertThat(load(1, "orders --raw-bodies " + option, GOOD.repeat(501) + broken + GOOD))
                            .startsWith("Line 502: ")
                            .contains("Nothing was imported.");
                }
            }
            assertThat(load(0, "orders --raw-bodies --dry-run", GOOD.repeat(503)))
                    .startsWith("Found 503 messages");
            assertThat(bodies("orders")).isEmpty();

            assertThat(load(0, "orders --raw-bodies --yes", GOOD.repeat(503))).contains("Imported 503 of 503");
            assertThat(bodies("orders")).hasSize(503);
            assertThat(temporary).isEmptyDirectory();
        }
    }

    @Test
    void aRefusalIsShortHoweverManyMessagesAreWrong() {
        client.createQueue("orders");
        String alike = "{\"body\": \"\"}\n".repeat(600);
        String different = IntStream.range(0, 600)
                .mapToObj(i -> "{\"body\": \"a\", \"messageGroup\": \"%d %s\"}\n".formatted(i, "x".repeat(1_000)))
                .collect(Collectors.joining());

        assertThat(load(1, "orders -y", GOOD + alike + different))
                .startsWith("Line 2 and 599 more: ")
                .contains("And 596 more, for other reasons.", "The queue refuses 1200 of 1201 messages.")
                .hasLineCount(7)
                .hasSizeLessThan(2_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"order 1\n", "4711\n", "\"text\"\n", "{\"orderId\": 1}\n", "{\"id\": 1}\n", "a,b\n"})
    void plainLinesGetOneRefusalThatShowsTheFormat(String line) {
        client.createQueue("orders");

        assertThat(load(1, "orders -y", line.repeat(1_000)))
                .startsWith("Line 1: ")
                .contains("{\"body\": \"Hello\"}", "jq -R")
                .hasLineCount(4);
    }

    @Test
    void anExportIsReadAsAnArrayAndIndented() {
        client.sendWithAttribute(client.createQueue("from"), "first", "color", "red");
        client.send(client.urlOf("from"), "second");
        client.createQueue("to");
        List<JsonNode> messages = exported("from");
        JsonNode array = JsonMapper.shared().valueToTree(messages);

        load(0, "to -y", messages.stream().map(JsonNode::toPrettyString).collect(Collectors.joining("\n")));
        load(0, "to -y", array.toString());
        load(0, "to -y", array.toPrettyString());

        assertThat(bodies("to")).containsExactly("first", "second", "first", "second", "first", "second");
        assertThat(client.listed("body", "/to/messages?attribute.color=red")).hasSize(3);
    }

    @Test
    void anArrayOnOneLineIsSentInPartsAndContinuedByNumber() {
        client.createQueue("orders");
        String array = IntStream.rangeClosed(1, 1_100)
                .mapToObj(i -> "{\"body\":\"" + i + (i == 700 ? "é".repeat(200_000) : "") + "\"}")
                .collect(Collectors.joining(",", "[", "]"));

        assertThat(load(1, "orders -y", array.replace("\"900\"", "\"\""))).startsWith("Line 1 (message 900): ");
        assertThat(load(0, "orders -y --from-message 502", array)).contains("Imported 599 of 599");

        assertThat(bodies("orders"))
                .extracting(body -> Integer.valueOf(body.replace("é", "")))
                .isEqualTo(IntStream.rangeClosed(502, 1_100).boxed().toList());
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void theOutputOfTheAwsCliKeepsItsAttributesAndGroups(Kind kind) throws IOException {
        try (ArchivingQueue _ = use(new ArchivingQueue(kind))) {
            String name = kind == Kind.SQS_FIFO ? "orders.fifo" : "orders";

            assertThat(load(0, name + " -y --raw-bodies", received()))
                    .contains("Imported 3 of 3", "a repeat of an earlier message in the file: 1 message");

            List<JsonNode> messages = exported(name);
            assertThat(messages)
                    .extracting(each -> each.get("body").asString() + " in "
                            + each.path(kind.api().equals("OCI") ? "channel" : "messageGroup")
                                    .asString())
                    .containsExactly("{\"name\": \"Zoë\"} in a", "same in b", "same in b");
            assertThat(messages.getFirst().get("attributes").findValuesAsString("value"))
                    .containsExactlyInAnyOrder("red", "1.5", "AAE=");
            if (kind == Kind.SQS) {
                Message first = client.receive(client.urlOf(name), 1).getFirst();
                assertThat(first.messageAttributes().get("key").binaryValue().asByteArray())
                        .containsExactly(0, 1);
                assertThat(first.attributesAsStrings()).containsKey("AWSTraceHeader");
            }
        }
    }

    @Test
    void aMessageThatWasReceivedAgainMuchLaterIsSentOnce() throws IOException {
        client.createQueue("orders");
        String edited = received().replace("same", "edited");

        assertThat(load(0, "orders -y", received() + GOOD.repeat(500) + edited))
                .contains("Imported 505 of 505", "in the file: 3 messages");

        assertThat(bodies("orders"))
                .filteredOn(body -> !body.equals("good"))
                .containsExactly("{\"name\": \"Zoë\"}", "same", "same", "edited", "edited");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO", "MNS_FIFO"})
    void freshFifoDeadLettersReturnToTheirSource(Kind kind) {
        try (ArchivingQueue queue = use(ArchivingQueue.withOneAttempt(kind))) {
            String name = kind == Kind.SQS_FIFO ? "orders.fifo" : "orders";
            String id = kind == Kind.MNS_FIFO ? "" : ", \"deduplicationId\": \"order-1\"";
            load(0, name + " -y --raw-bodies", "{\"body\": \"poison\", \"messageGroup\": \"g\"" + id + "}");
            queue.receive().getFirst().hide().accept(0);
            assertThat(queue.receive()).isEmpty();
            String deadLetters = await().until(
                            () -> client.change("GET", queue.deadLetters("/export"), "")
                                    .body(),
                            text -> text.contains("poison"));

            assertThat(load(0, name + " -y", deadLetters)).contains("Imported 1 of 1");
            if (kind != Kind.MNS_FIFO) { // which does not deduplicate
                assertThat(load(1, name + " -y", deadLetters)).contains("Imported 0 of 1", "duplicate");
            }

            assertThat(queue.consume()).containsExactly("poison");
        }
    }

    @Test
    void aFifoQueueAsksForAGroup() {
        client.createFifoQueue("orders.fifo");

        assertThat(load(1, "orders.fifo --dry-run", GOOD.repeat(9)))
                .isEqualToIgnoringNewLines("Line 1 has no message group, which a FIFO queue needs."
                        + "Nothing was imported. Add --message-group.");
        load(0, "orders.fifo -y --message-group g", GOOD);
    }

    @Test
    void bodiesEnterAndLeaveMnsOnlyAsTheUserChooses() {
        client.declare("{sqs: {queues: [{name: sqs}]}, mns: {queues: [{name: mns}, {name: copy}]}}");
        String fromSqs = "{\"api\": \"SQS\", \"body\": \"good\"}";

        for (String text : List.of(GOOD, fromSqs, "{\"Body\": \"good\"}")) {
            assertThat(load(1, "mns --dry-run", text)).contains("into MNS", "Add --base64 or --raw-bodies");
        }
        load(2, "mns -y --base64 --raw-bodies", GOOD);
        load(0, "mns -y --base64", GOOD + fromSqs);
        load(0, "mns -y --raw-bodies", GOOD);
        assertThat(bodies("mns")).containsExactly("Z29vZA==", "Z29vZA==", "good");

        String export = run(null, "export mns").out();
        assertThat(load(1, "sqs -y", export)).contains("out of MNS");
        assertThat(load(0, "sqs -y --base64", export)).contains("not Base64-encoded text: 1 message");
        load(0, "sqs -y --raw-bodies", export);
        assertThat(bodies("sqs")).containsExactly("good", "good", "good", "Z29vZA==", "Z29vZA==", "good");

        load(0, "copy -y", export);
        assertThat(bodies("copy")).isEqualTo(bodies("mns"));
    }

    @Test
    void aMessageThatNoGroupWouldGetIsRefusedUnlessOneIsChosen() {
        client.declare("""
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: false}]
                      consumerGroups: [{displayName: billing, filter: ':kind'}]""");
        String matching = "{\"body\": \"bill\", \"attributes\": [{\"name\": \"kind\", \"value\": \"a\"}]}\n";

        assertThat(load(1, "orders -y", matching + GOOD)).startsWith("Line 2: The message matches no");
        load(0, "orders -y", matching);
        load(0, "orders -y --group billing", GOOD);

        assertThat(bodies("orders --group billing")).containsExactly("bill", "good");
    }

    @Test
    void whatWasCheckedIsSentEvenIfTheFileChangesDuringTheQuestion() {
        client.createQueue("orders");
        UnaryOperator<String> editor = _ -> {
            file("nonsense");
            return "y";
        };

        run(editor, "import orders " + file(GOOD)).expect(0);

        assertThat(bodies("orders")).containsExactly("good");
    }

    @Test
    void anEmptyExportIsNoFailureButAnIncompleteOneSendsNothing() {
        client.createQueue("orders");

        assertThat(load(0, "orders -y", "")).startsWith("Found 0 messages");
        assertThat(load(1, "orders -y", GOOD + "{\"error\":\"This file is incomplete because of us\"}\n"))
                .startsWith("Line 2: This file is incomplete");

        assertThat(bodies("orders")).isEmpty();
    }

    @Test
    void aDeadLettersAttemptsAndCauseAreIgnored() {
        client.createQueue("orders");

        load(0, "orders -y", "{\"body\": \"a\", \"attempts\": [{\"number\": 1}], \"cause\": {\"kind\": \"released\"}}");

        assertThat(bodies("orders")).containsExactly("a");
    }

    @Test
    void aFileThatCannotBeReadIsRefused() throws IOException {
        client.createQueue("orders");
        Path latin = Files.writeString(folder.resolve("latin"), GOOD.repeat(5_000) + "é", StandardCharsets.ISO_8859_1);

        Map.of(
                        latin,
                        "is not valid UTF-8",
                        file(GOOD + "{\"body\": \"" + "x".repeat(17 << 20)),
                        "What follows line 1 is longer than any message",
                        folder,
                        "Cannot read",
                        folder.resolve("none"),
                        "There is no file")
                .forEach((path, reason) -> assertThat(
                                run(null, "import orders -y " + path).expect(1))
                        .contains(reason));
        assertThat(bodies("orders")).isEmpty();
    }
}
