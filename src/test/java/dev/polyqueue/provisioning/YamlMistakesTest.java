package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.platform.settings.InvalidSettingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes in queue files that do not depend on the API. */
class YamlMistakesTest {

    @TempDir
    private Path folder;

    private Path file(String text) {
        return QueueFileFixture.file(folder, "q.yaml", text);
    }

    @Test
    void theDocumentedQueueFileHasNoMistakes() {
        assertThat(QueueFileFixture.mistakes(file(DocumentedExamples.yaml()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                              | no text at all
            '# nothing'                     | only a comment
            'sqs:'                          | a part without anything
            'sqs: {queues: }'               | a list without anything
            '{"sqs": {"queues": []}}'       | JSON
            """)
    void emptyQueueFilesAndSectionsAreAccepted(String text, String why) {
        assertThat(QueueFileFixture.mistakes(file(text))).as(why).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"q.yaml", "e.conf"})
    void queueFilesThatAreNestedTooDeeplyAreRefused(String name) {
        int depth = 100_000;
        Path deep = QueueFileFixture.file(folder, name, "queues: " + "[".repeat(depth) + "]".repeat(depth));
        assertThat(QueueFileFixture.mistakes(deep))
                .singleElement()
                .asString()
                .startsWith(name + ":")
                .contains(": the file is nested too deeply");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sqs: [a                       | q.yaml:1:8: not valid YAML: while parsing a flow sequence, expected ',' or ']'
            sqs:\\n\\tqueues:              | q.yaml:2:1: not valid YAML: a tab is not allowed here; use spaces
            sqs: {}\\n---\\nmns: {}        | q.yaml:3:1: a second document starts here
            sqs: {}\\nsqs: {}             | q.yaml:2:1: duplicate key "sqs", first used on line 1
            - a                           | q.yaml:1:1: the file must be a mapping, not a list
            hello                         | q.yaml:1:1: the file must be a mapping, not "hello"
            sq: {}                        | q.yaml:1:1: unknown key "sq"; did you mean "sqs"?
            rabbitmq: {}                  | q.yaml:1:1: unknown key "rabbitmq"; valid keys for the file are name, sqs, lambda, sns, oci, mns
            sqs: {queues: orders}         | q.yaml:1:15: queues must be a list, not "orders"
            sqs: {queues: [orders]}       | q.yaml:1:16: an SQS queue must be a mapping, not "orders"
            sqs: &a {queues: [*a]}        | q.yaml:1:6: this alias refers to itself
            sqs: &a {<<: *a}              | q.yaml:1:6: this alias refers to itself
            sqs: &a {<<: [{}, *a]}        | q.yaml:1:6: this alias refers to itself
            sqs: &a {queues: [{<<: *a}]}  | q.yaml:1:6: this alias refers to itself
            sqs: {<<: &a [{<<: *a}]}      | q.yaml:1:11: this alias refers to itself
            %TAG !e! !a\\n---\\nsqs: {}    | q.yaml: %TAG directives are not supported
            sqs: {[a]: b}                 | q.yaml:1:7: a key must be a single value
            """)
    void malformedQueueFilesAreReportedWithThePosition(String text, String mistake) {
        assertThat(QueueFileFixture.mistakes(file(text.replace("\\n", "\n").replace("\\t", "\t"))))
                .anySatisfy(line -> assertThat(line).startsWith(mistake));
    }

    @Test
    void mistakesInSeveralQueueFilesAreReportedInOrder() {
        Path one = QueueFileFixture.file(folder, "one.yaml", """
                sqs:
                  queues:
                    - {name: a, DelaySeconds: 901}
                    - {name: a b}
                """);
        Path two = QueueFileFixture.file(folder, "two.yaml", """
                mns:
                  queues:
                    - {name: a, PollingWaitSeconds: 31}
                sqs:
                  queues:
                    - {name: a}
                """);
        assertThat(QueueFileFixture.mistakes(one, two))
                .containsExactly(
                        "one.yaml:3:31: DelaySeconds must be a whole number of seconds from 0 to 900, not \"901\"",
                        "one.yaml:4:14: the name \"a b\" must consist of at most 80 letters, digits, hyphens and underscores",
                        "two.yaml:3:37: The value of PollingWaitSeconds should between 0 and 30 seconds",
                        "two.yaml:6:7: the queue a in this account and region is already declared at one.yaml:3:7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sqs: {queues: [&a {name: a, DelaySeconds: 1}, {<<: *a, name: b}]}",
                "sqs: &a {queues: [{name: &a a, tags: {name: *a}}]}",
                "sqs: &a {queues: [&a {name: a}, {<<: *a, name: b}]}"
            })
    void anAliasMayReferToAnyCompleteValue(String text) {
        assertThat(QueueFileFixture.mistakes(file(text))).isEmpty();
    }

    @Test
    void yamlAliasesCanRepeatValues() {
        assertThat(QueueFileFixture.mistakes(file("""
                sqs:
                  queues:
                    - {name: a, tags: &tags {team: shop}}
                    - {name: b, tags: *tags}
                """))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"16, 1", "5, 100000"})
    void aliasesThatWouldFillTheMemoryAreRefused(int levels, int length) {
        StringBuilder policy = new StringBuilder("l0: &l0 " + "x".repeat(length));
        for (int level = 1; level <= levels; level++) {
            policy.append(", l%d: &l%1$d [*l%d, *l%2$d, *l%2$d]".formatted(level, level - 1));
        }
        assertThat(QueueFileFixture.mistakes(file("sqs: {queues: [{name: a, Policy: {" + policy + "}}]}")))
                .singleElement()
                .asString()
                .endsWith(": the aliases in the file expand to too much data");
    }

    @ParameterizedTest
    @CsvSource({"'\"%s\"', \\a", "!%s a, xxxxxx"})
    void aliasesCountAtTheirSizeInJson(String value, String sixCharacters) {
        String policy = "a: &a " + value.formatted(sixCharacters.repeat(50_000)) + ", b: [" + "*a,".repeat(30) + "]";

        assertThat(QueueFileFixture.mistakes(file("sqs: {queues: [{name: a, Policy: {" + policy + "}}]}")))
                .singleElement()
                .asString()
                .endsWith(": the aliases in the file expand to too much data");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sqs: {queues: [{name: a, Policy: %s}]}",
                "sns: {topics: [{name: a, Policy: %s}]}",
                "lambda: {functions: [{name: f, endpoint: '', triggers: [{queue: a, FilterCriteria: {Filters: [{Pattern: %s}]}}]}]}"
            })
    void aMappingBecomesJsonOnlyUpToALimit(String text) {
        String mapping = "{a: &a " + "x".repeat(100_000) + ", b: [" + "*a,".repeat(20) + "]}";

        assertThat(QueueFileFixture.mistakes(file(text.formatted(mapping))))
                .singleElement()
                .asString()
                .endsWith("is too large or nested too deeply");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            q.yaml | sqs: {queues: [%s]}       | {name: LONG}
            q.yaml | sqs: {queues: [%s]}       | {name: a, LONG: b}
            q.yaml | sns: {topics: [%s]}       | {name: LONG}
            q.yaml | mns: {queues: [%s]}       | {name: a, region: LONG}
            q.yaml | oci: {queues: [%s]}       | LONG
            q.yaml | lambda: {functions: [%s]} | {name: LONG}
            q.yaml | sqs: {%s}                 | LONG: b
            e.conf | queues {%s}               | q# {delay = LONG}
            """)
    void mistakesAreShortenedAndCapped(String name, String text, String mistake) {
        String repeated = IntStream.range(0, 150)
                .mapToObj(n -> mistake.replace("#", Integer.toString(n)).replace("LONG", "x".repeat(1_010)))
                .collect(Collectors.joining(",\n "));
        Path file = QueueFileFixture.file(folder, name, text.formatted(repeated));

        List<String> mistakes = QueueFileFixture.mistakes(file);

        assertThat(mistakes).hasSize(101).allMatch(line -> line.length() < 1_020);
        assertThat(mistakes.get(100)).endsWith(": only the first 100 problems are listed");
        assertThatThrownBy(() -> QueueFileFixture.read(file.toString())).hasMessageContaining("more than 100 errors");
    }

    @Test
    void anInvalidRegionIsNotPassedOnToSubscriptions() {
        String topic = "{name: a, region: " + "x".repeat(5_000) + ", subscriptions: [{queue: a}, {function: b}]}";

        assertThat(QueueFileFixture.mistakes(file("sns: {topics: [" + topic + "]}")))
                .singleElement()
                .asString()
                .contains("region must consist of");
    }

    @Test
    void anUnparsableNumberIsAMistakeLikeAnyOther() {
        for (String number : List.of("!!int many", "9".repeat(1_000_000))) {
            String queue = "{displayName: a, compartmentId: b, timeoutInSeconds: " + number + "}";
            assertThat(QueueFileFixture.mistakes(file("oci: {queues: [" + queue + "]}")))
                    .singleElement()
                    .asString()
                    .contains("timeoutInSeconds");
        }
    }

    @Test
    void queueFilesThatAreNotInUnicodeAreRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("q.yaml"), "# für alle", StandardCharsets.ISO_8859_1);
        assertThat(QueueFileFixture.mistakes(file))
                .singleElement()
                .asString()
                .startsWith("q.yaml: the file is not valid UTF-8 or UTF-16");
    }

    @Test
    void queueFilesMustExistUnlessTheyAreOptional() {
        Path missing = folder.resolve("missing.yaml");
        assertThatThrownBy(() -> QueueFileFixture.read(missing.toString()))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageStartingWith("polyqueue.queues lists " + missing + ", but there is no such file. ")
                .hasMessageEndingWith("If the file is optional, put optional: before its name");
        assertThatThrownBy(() -> QueueFileFixture.read("optional:" + folder))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("polyqueue.queues must list files, but " + folder + " is a directory");
        assertThatThrownBy(() -> QueueFileFixture.read("optional:")).hasStackTraceContaining("must be a file path");
        Path other = file("sqs: {queues: [{name: here}]}");
        assertThat(QueueFileFixture.read("optional:" + missing + ", " + other).containsBean(QueueFiles.BEAN))
                .isTrue();
        assertThat(QueueFileFixture.read("optional:" + missing).containsBean(QueueFiles.BEAN))
                .isFalse();
        assertThat(QueueFileFixture.read("").containsBean(QueueFiles.BEAN)).isFalse();
    }

    @Test
    void aMistakeIsOnePrintableLine() {
        assertThat(QueueFileFixture.mistakes(QueueFileFixture.file(folder, "q.yaml", "\"a\\nb\\e\": 1")))
                .singleElement()
                .asString()
                .contains("unknown key \"a\\nb\\u001b\"");
    }
}
