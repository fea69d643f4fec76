package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** The warnings about settings that stay in effect although the queue files no longer declare them. */
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Slow
class UndeclaredSettingsIT {

    private static final String WARNING = "no loaded file declares";
    private static final String DIFFERS = "differs from its declaration";

    /** Each {@code <set|cleared>} stands for a setting, and the way to remove it that the warning gives. */
    private static final String FILE = """
            sqs:
              queues:
                - {name: dead}
                - {name: jobs}
                - {name: orders<, deadLetterQueue: {name: dead, maxReceiveCount: 2}|, RedrivePolicy: "">}
            sns:
              topics:
                - name: events
                  subscriptions:
                    - queue: orders
                      <FilterPolicy: {kind: [a]}|FilterPolicy: "">
                      <deadLetterQueue: dead|RedrivePolicy: "">
            lambda:
              functions:
                - name: billing
                  endpoint: ""
                  triggers:
                    - queue: orders
                      <FilterCriteria: {Filters: [{Pattern: {body: {kind: [a]}}}]}|FilterCriteria: {}>
                    <- {queue: jobs}|- {queue: jobs, Enabled: false}>
            oci:
              compartmentId: shop
              queues:
                - displayName: bills
                  <deadLetterQueueDeliveryCount: 4|deadLetterQueueDeliveryCount: 0>
                  capabilities: [{type: CONSUMER_GROUPS}]
                  consumerGroups:
                    - displayName: audit
                      <filter: ":amount = 1"|filter: "">
                      <deadLetterQueueDeliveryCount: 2|deadLetterQueueDeliveryCount: 0>
            mns:
              queues:
                - {name: failed}
                - name: mails
                  <DlqPolicy: {DeadLetterTargetQueue: failed, MaxReceiveCount: 3}|DlqPolicy: {Enabled: false}>
              topics:
                - name: news
                  subscriptions:
                    - name: web
                      Endpoint: http://localhost:8080/news
                      <FilterTag: urgent|FilterTag: "">
                      <DlqPolicy: {DeadLetterTargetQueue: failed}|DlqPolicy: {Enabled: false}>
            """;

    private static final String SETTING = "<(.*)\\|(.*)>";

    @TempDir
    private Path folder;

    private Path file(String name, String text) {
        return QueueFileFixture.file(folder, name, text);
    }

    /** Applies a file, and returns what that has logged. */
    private String apply(String text, CapturedOutput output) {
        TestServer server = SharedServer.EXCLUSIVE.get();
        int before = output.length();
        QueueFileFixture.apply(server, file("q.yaml", text));
        return output.toString().substring(before);
    }

    private static List<String> listed(String log) {
        return log.lines()
                .filter(line -> line.contains(". To remove it, "))
                .map(line -> line.replaceAll(" \\(\\S*q.yaml:\\d+:\\d+\\)|\\. To remove it, .*", "")
                        .strip())
                .toList();
    }

    @Test
    @UsesExclusiveServer
    void anOciQueueKeepsItsTypeAndFifoSettingsWithAWarning(CapturedOutput output) {
        String fifo = DocumentedExamples.ociFifo();
        String plain = "oci: {queues: [{displayName: %s, compartmentId: shop%s}]}";
        assertThat(apply(fifo, output)).contains("1 created");
        assertThat(apply(fifo.replace("true", "'TRUE'"), output) + apply(plain.formatted("orders", ""), output))
                .doesNotContain(DIFFERS, "Changed");

        assertThat(apply(fifo.replace("true", "FALSE").replace("600", "60") + "      timeoutInSeconds: 1", output))
                .contains("isContentBasedDedupEnabled is TRUE and cannot be changed to FALSE; delete the queue")
                .contains("deduplicationWindowSeconds is 600 and cannot be changed to 60;", "q.yaml:6:19")
                .contains("Changed OCI queue orders: timeoutInSeconds");
        assertThat(apply(plain.formatted("orders", ", queueType: STANDARD"), output))
                .contains("queueType is FIFO and cannot be changed to STANDARD;");
        assertThat(apply(fifo, output)).doesNotContain(DIFFERS);

        apply(plain.formatted("mails", ""), output);
        assertThat(apply(fifo.replace("orders", "mails"), output))
                .containsOnlyOnce(DIFFERS)
                .contains("queueType is STANDARD and cannot be changed to FIFO;");
    }

    @Test
    @UsesExclusiveServer
    void removedSettingsAreKeptAndListedInOneWarningUntilTheyAreCleared(CapturedOutput output) {
        String with = FILE.replaceAll(SETTING, "$1");
        String without = FILE.replaceAll(SETTING, "");
        assertThat(apply(with, output) + apply(with, output)).doesNotContain(WARNING, DIFFERS);

        String log = apply(without, output);

        assertThat(log).containsOnlyOnce(WARNING).contains("An API call may have set them", "RedrivePolicy: \"\"");
        assertThat(listed(log))
                .containsExactlyInAnyOrder(
                        "SQS queue orders has a dead-letter policy",
                        "SNS subscription for arn:aws:sqs:us-east-1:000000000000:orders (sqs) to events has a filter",
                        "SNS subscription for arn:aws:sqs:us-east-1:000000000000:orders (sqs) to events has a"
                                + " dead-letter policy",
                        "trigger from orders to billing has a filter",
                        "SQS queue jobs has a trigger from jobs to billing",
                        "OCI queue bills has a dead-letter policy",
                        "OCI consumer group audit in bills has a filter",
                        "OCI consumer group audit in bills has a dead-letter policy",
                        "MNS queue mails has a dead-letter policy",
                        "MNS subscription web to news has a filter",
                        "MNS subscription web to news has a dead-letter policy");
        assertThat(apply(with, output)).contains("0 created, 0 changed");

        assertThat(apply(FILE.replaceAll(SETTING, "$2"), output) + apply(without, output))
                .doesNotContain(WARNING);
    }

    @Test
    @UsesExclusiveServer
    void aTriggerIsListedIfEitherOfItsEndsIsDeclared(CapturedOutput output) {
        String queue = "sqs: {queues: [{name: jobs}]}\n";
        String function = "lambda: {functions: [{name: work, endpoint: 'http://localhost:1'%s}]}\n";
        String topic = "sns: {topics: [{name: news%s}]}\n";
        String all = queue
                + function.formatted(", triggers: [{queue: jobs}]")
                + topic.formatted(", subscriptions: [{function: work}]");
        assertThat(apply(all, output) + apply(all, output)).doesNotContain(WARNING);

        assertThat(listed(apply(queue, output))).containsExactly("SQS queue jobs has a trigger from jobs to work");
        assertThat(listed(apply(function.formatted(""), output)))
                .containsExactly("Lambda function work has a trigger from jobs to work");
        assertThat(listed(apply(topic.formatted(""), output)))
                .containsExactly(
                        "SNS topic news has a trigger for arn:aws:lambda:us-east-1:000000000000:function:work");
        assertThat(apply("sqs: {queues: [{name: other}]}", output)).doesNotContain(WARNING);
    }

    @Test
    @UsesExclusiveServer
    void ignoredChangesToAPrimaryGroupGetAWarning(CapturedOutput output) {
        String file = "oci: {compartmentId: c, queues: [{displayName: q, capabilities: [{type: CONSUMER_GROUPS%s}]}]}";
        String primary = ", isPrimaryConsumerGroupEnabled: %s, primaryConsumerGroupDisplayName: %s,"
                + " primaryConsumerGroupDeadLetterQueueDeliveryCount: %s";
        String first = file.formatted(primary.formatted(true, "main", 2));
        assertThat(apply(first, output) + apply(first, output)).doesNotContain(WARNING, DIFFERS);

        assertThat(apply(file.formatted(primary.formatted(false, "chief", 3)), output))
                .contains(
                        "OCI queue q " + DIFFERS + ": isPrimaryConsumerGroupEnabled is true, not false",
                        "primaryConsumerGroupDisplayName is main, not chief",
                        "primaryConsumerGroupDeadLetterQueueDeliveryCount is 2, not 3",
                        "UpdateConsumerGroup");
        assertThat(listed(apply(file.formatted(""), output)))
                .containsExactly("OCI queue q has a dead-letter policy on its primary group");
    }

    @Test
    void aRestartWithFilesOfAllKindsWarnsOnlyOfWhatNoneOfThemDeclares(CapturedOutput output) {
        String template = """
                Resources:
                  Dead: {Type: AWS::SQS::Queue, Properties: {QueueName: stack-dead}}
                  Work:
                    Type: AWS::SQS::Queue
                    Properties:
                      QueueName: stack-work
                      RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 2}
                """;
        String elasticMq = "queues { old { deadLettersQueue { name = old-dead, maxReceiveCount = 3 } }, old-dead {} }";
        String others = """
                lambda: {functions: [{name: other, endpoint: "", triggers: [{queue: stack-work}, {queue: old}]}]}
                sns: {topics: [{name: events, subscriptions: [{queue: old, FilterPolicy: {kind: [b]}}]}]}
                """;
        String setting = "polyqueue.queues=%s,%s,%s,%s"
                .formatted(
                        file("q.yaml", FILE.replaceAll(SETTING, "$1")),
                        file("others.yaml", others),
                        file("template.yaml", template),
                        file("elasticmq.conf", elasticMq));
        TestDatabase database = TestPostgres.newDatabase();
        TestServer.on(database, setting).close();
        TestServer.on(database, setting).close();
        assertThat(output).contains("0 created, 0 changed").doesNotContain(WARNING, DIFFERS);

        file("template.yaml", template.replaceAll("RedrivePolicy.*", ""));
        file("elasticmq.conf", "queues { old {}, old-dead {} }");
        file("others.yaml", others.replace(", {queue: old}]", "]"));
        try (TestServer server = TestServer.on(database, setting);
                SqsClient sqs = SdkClients.sqs(server.url(), "x", "elasticmq")) {
            assertThat(SdkClients.attributes(sqs, server.url() + "/000000000000/old"))
                    .containsKey(QueueAttributeName.REDRIVE_POLICY);
        }
        assertThat(output).containsOnlyOnce(WARNING);
        assertThat(listed(output.toString()))
                .map(line -> line.replaceAll(" \\(.*\\)", ""))
                .containsExactlyInAnyOrder(
                        "SQS queue stack-work has a dead-letter policy",
                        "SQS queue old has a dead-letter policy",
                        "SQS queue old has a trigger from old to other");
    }
}
