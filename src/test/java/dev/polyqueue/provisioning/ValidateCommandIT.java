package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestEnvironment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code validate} as a process. */
@Extended
class ValidateCommandIT {

    private static final String WITH_WARNING = """
            Parameters: {Name: {Type: String}}
            Resources:
              Q: {Type: AWS::SQS::Queue, Properties: {QueueName: !Ref Name, FifoQueue: false}}
            """;
    private static final String PARAMETER = "--polyqueue.aws.template-parameters=Name=named";

    @TempDir
    private Path folder;

    private Path file(String name, String text) {
        return QueueFileFixture.file(folder, name, text);
    }

    private static List<String> validate(int status, Object... arguments) throws Exception {
        List<String> command = new ArrayList<>(ServerProcess.command());
        command.add("validate");
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        Process process =
                TestEnvironment.process(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output.lines().toList();
    }

    @Test
    void validFilesOfEveryKindPassWithTheirWarningsAndWithoutADatabase() throws Exception {
        Path queues = file("a,b.yaml", DocumentedExamples.yaml());
        Path template = file("t.yaml", WITH_WARNING);
        Path elasticMq = file("elasticmq.conf", "aws.region = us-east-1\nqueues.uploads { dealy = 1s }");
        Path data = folder.resolve("data");

        List<String> lines = validate(
                0, queues, template, elasticMq, PARAMETER, "--polyqueue.data-dir=" + data, "--polyqueue.queues=other");

        assertThat(lines)
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Warning: " + elasticMq + ":2: ignored"),
                        line -> assertThat(line).isEqualTo("Loaded 1 queue from " + template),
                        line -> assertThat(line).startsWith("Warning: " + template + ":3:76: Q has FifoQueue"),
                        line -> assertThat(line).startsWith("No errors in " + queues));
        assertThat(data).doesNotExist();
    }

    @Test
    void theErrorsInAllFilesAreListedWithTheirPositions() throws Exception {
        Path queues = file("q.yaml", "sqs: {queues: [{name: a, DelaySeconds: 1000}]}\nmns: {queus: []}");
        Path template = file("t.yaml", "Resources: {Q: {Type: AWS::SQS::queue}}");

        assertThat(validate(1, queues, template))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("3 errors in " + queues + ", " + template),
                        line -> assertThat(line).startsWith(queues + ":1:40: DelaySeconds must be"),
                        line -> assertThat(line).startsWith(queues + ":2:7: unknown key"),
                        line -> assertThat(line).startsWith(template + ":1:23: unknown resource type"));
    }

    @Test
    void onlyASubscribedQueueThatIsLikeADeclaredOneGetsAWarning() throws Exception {
        Path queues = file("q.yaml", UndeclaredQueuesIT.FILE);

        assertThat(validate(0, queues))
                .containsExactly(
                        "Warning: " + queues + ":6:11: no file declares the queue \"audti2\"; did you mean \"audit2\"?",
                        "Warning: " + queues + ":14:31: no file declares the queue \"mials\"; did you mean \"mails\"?",
                        "No errors in " + queues);
    }

    @Test
    void whatWouldStopAStartOnAnEmptyDatabaseFailsOrGetsAWarning() throws Exception {
        Path queues = file("q.yaml", """
                sqs:
                  queues:
                    - {name: a, deadLetterQueue: {name: a-daed, maxReceiveCount: 1}, copyTo: copies}
                    - {name: a-dead}
                lambda: {functions: [{name: f, endpoint: "", Timeout: 31, triggers: [{queue: a}, {queue: jobs}]}]}
                sns: {topics: [{name: t, subscriptions: [{function: g}]}]}
                mns:
                  queues: [{name: q, DlqPolicy: {DeadLetterTargetQueue: failed, MaxReceiveCount: 1}}]
                  topics: [{name: t, subscriptions: [{name: s, Endpoint: "http://localhost:9", DlqPolicy: {DeadLetterTargetQueue: lost}}]}]
                """);

        assertThat(validate(1, queues))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith("\"a-daed\", so it must already exist; did you mean \"a-dead\"?"),
                        line -> assertThat(line).endsWith("queue \"copies\", so it must already exist"),
                        line -> assertThat(line).endsWith("queue \"jobs\", so it must already exist"),
                        line -> assertThat(line).endsWith("function \"g\", so it must already exist"),
                        line -> assertThat(line).endsWith("queue \"failed\", so it must already exist"),
                        line -> assertThat(line).endsWith("queue \"lost\", so it must already exist"),
                        line -> assertThat(line).startsWith("1 error in "),
                        line -> assertThat(line).contains("Raise the VisibilityTimeout of a"));
    }

    @Test
    void aKeysFileIsCheckedWithoutShowingItsSecrets() throws Exception {
        Path valid = file("keys.yaml", "sqs: [{id: A, secret: hunter2}]\nmns: open");
        Path invalid = file("wrong.yaml", "sqs: [{id: A, secret: [hunter2]}]");
        Path mistaken = file("mistaken.yaml", "sqs: {queus: []}");

        assertThat(validate(0, valid, file("q.yaml", "name: open\nsqs: {queues: [{name: a}]}")))
                .singleElement()
                .asString()
                .startsWith("No errors");
        assertThat(String.join("\n", validate(1, mistaken, "--polyqueue.keys-file=" + invalid)))
                .contains("error", invalid + ":1:23: secret must be", mistaken + ":1:7: unknown key")
                .doesNotContain("hunter2");
    }

    @Test
    void aMissingFileDoesNotPass() throws Exception {
        Path none = folder.resolve("none.yaml");
        assertThat(validate(1, none, none + ",b.yaml", "optional:" + none, folder))
                .containsExactly(
                        none + ": there is no such file",
                        none + ",b.yaml: there is no such file. Separate files with spaces, not commas",
                        folder + ": this is a directory. Name the files in it");
        assertThat(validate(2, file("q.yaml", "sqs: {queues: [{name: a}]}"), ""))
                .singleElement()
                .asString()
                .startsWith("A file's name is empty");
    }
}
