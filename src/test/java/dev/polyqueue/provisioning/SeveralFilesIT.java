package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.HeldLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Which record belongs to which file, when files move, go missing, or belong to other servers. */
class SeveralFilesIT extends RestartFixture {

    private static final String WITH = """
            sqs: {queues: [{name: q, DelaySeconds: 5}]}
            sns: {topics: [{name: t, subscriptions: [{queue: q}]}]}
            lambda: {functions: [{name: f, concurrency: 2, triggers: [{queue: q}]}]}
            """;

    private static final String WITHOUT = """
            sqs: {queues: [{name: q}]}
            sns: {topics: [{name: t}]}
            lambda: {functions: [{name: f}]}
            """;

    private static final String UNRELATED = "sqs: {queues: [{name: other}]}";
    private static final String[] OPTIONAL_PARTS = {"DelaySeconds", "subscriptions", "concurrency", "triggers"};

    private void setDelay(int seconds) {
        try (SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1")) {
            sqs.setQueueAttributes(queue -> queue.queueUrl(server.url() + "/000000000000/q")
                    .attributes(Map.of(QueueAttributeName.DELAY_SECONDS, Integer.toString(seconds))));
        }
    }

    private int records() {
        return server.database().jdbc().queryForObject("SELECT count(*) FROM applied_file", Integer.class);
    }

    @Test
    void anotherServersFileRemovesNothing() {
        start(WITH);
        startWith(file("other.yaml", WITHOUT));
        startWith(file("other.yaml", WITHOUT));
        assertThat(state()).contains(OPTIONAL_PARTS);
    }

    @Test
    void anUnrelatedFileAtTheSamePathRemovesNothing() {
        for (int round = 0; round < 2; round++) {
            assertThat(start(WITH) + start(UNRELATED)).doesNotContain("Removed");
        }
        assertThat(state()).contains(OPTIONAL_PARTS);
    }

    @Test
    void whatTwoServersDeclareStaysUntilBothDropIt() {
        start(NAMED + WITH);
        startWith("other=" + file("other.yaml", WITH));

        assertThat(start(NAMED + WITHOUT))
                .contains("Kept trigger from q to f, because other", "Kept DelaySeconds of SQS");
        assertThat(state()).contains(OPTIONAL_PARTS);

        startWith("other=" + file("other.yaml", WITHOUT));
        assertThat(state()).doesNotContain(OPTIONAL_PARTS);
    }

    @Test
    void twoServersThatDisagreeDoNotTakeTurnsInChangingAValue() {
        start(WITH);
        startWith(file("other.yaml", WITH.replace("Seconds: 5", "Seconds: 6")));
        assertThat(start(WITH)).contains("0 changed", "DelaySeconds is 6 instead of 5");
    }

    @Test
    void aMissingOptionalFileRemovesNothing() throws IOException {
        Path main = file("main.yaml", UNRELATED);
        Path extra = file("extra.yaml", WITH);
        startWith(main, "optional:extra=" + extra);
        Files.delete(extra);

        startWith(main, "optional:extra=" + extra);
        assertThat(state()).contains(OPTIONAL_PARTS);

        startWith(main, "optional:extra=" + file("extra.yaml", WITHOUT));
        assertThat(state()).doesNotContain(OPTIONAL_PARTS);
    }

    @Test
    void aMissingTemplateLeavesItsPolicyOnAnotherTemplatesQueue() throws IOException {
        Path main = file("main.yaml", """
                Resources: {Q: {Type: AWS::SQS::Queue, Properties: {QueueName: q}}}
                Outputs: {Url: {Value: !Ref Q, Export: {Name: url}}}
                """);
        String policy = """
                Resources:
                  P:
                    Type: AWS::SQS::QueuePolicy
                    Properties:
                      Queues: [!ImportValue url]
                      PolicyDocument: {Statement: [{Effect: Allow, Principal: "*", Action: "sqs:*"}]}
                """;
        Path extra = file("extra.yaml", policy);
        startWith(main, "optional:extra=" + extra);
        Files.delete(extra);

        startWith(main, "optional:extra=" + extra);
        assertThat(state()).contains("Policy");

        startWith(
                main,
                "extra=" + file("extra.yaml", "Resources: {T: {Type: AWS::SNS::Topic, Properties: {TopicName: t}}}"));
        assertThat(state()).doesNotContain("Policy");
    }

    @Test
    void anEditIsAppliedWhileAnOptionalFileIsMissing() throws IOException {
        Path extra = file("extra.yaml", UNRELATED);
        startWith(file("main.yaml", NAMED + WITH), "optional:" + extra);
        Files.delete(extra);

        startWith(file("main.yaml", NAMED + WITHOUT), "optional:" + extra);

        assertThat(state()).doesNotContain(OPTIONAL_PARTS);
    }

    @Test
    void aMissingTemplateRemovesNothingFromOneThatImportsItsValues() throws IOException {
        Path main = file("main.yaml", """
                Resources:
                  Q: {Type: AWS::SQS::Queue, Properties: {QueueName: q}}
                  S:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !ImportValue news, Protocol: sqs, Endpoint: !GetAtt Q.Arn}
                """);
        String topic = """
                Resources: {T: {Type: AWS::SNS::Topic, Properties: {TopicName: %s}}}
                Outputs: {Arn: {Value: !Ref T, Export: {Name: news}}}
                """;
        Path extra = file("extra.yaml", topic.formatted("t"));
        startWith("main=" + main, "optional:" + extra);
        Files.delete(extra);

        for (int round = 0; round < 2; round++) {
            assertThat(startWith("main=" + main, "optional:" + extra))
                    .contains(main + " declares other things while " + extra + " is missing")
                    .doesNotContain("Removed");
        }

        assertThat(startWith("main=" + main, "optional:" + file("extra.yaml", topic.formatted("t"))))
                .contains("0 created", "(sqs) to imported-news, which is no longer declared", "1 removed");
        assertThat(startWith("main=" + main, "optional:" + file("extra.yaml", topic.formatted("renamed"))))
                .contains("(sqs) to t, which is no longer declared");
    }

    @Test
    void aMovedFileKeepsItsRecordOnlyIfItHasAName() throws IOException {
        start("name: shop\n" + WITH);
        setDelay(7);
        startWith(Files.move(folder.resolve("q.yaml"), folder.resolve("new.yaml")));
        assertThat(state()).contains("DelaySeconds: 7");

        startWith(file("new.yaml", WITHOUT));
        assertThat(state()).contains(OPTIONAL_PARTS);

        startWith(file("third.yaml", "name: shop\n" + WITHOUT));
        assertThat(state()).doesNotContain(OPTIONAL_PARTS);
    }

    @Test
    void declarationsCanMoveBetweenTwoFiles() {
        startWith("a=" + file("a.yaml", WITH), "b=" + file("b.yaml", UNRELATED));
        setDelay(7);

        assertThat(startWith("a=" + file("a.yaml", UNRELATED), "b=" + file("b.yaml", WITH)))
                .contains("0 created, 0 changed")
                .doesNotContain("Removed");

        startWith("a=" + file("a.yaml", UNRELATED), "b=" + file("b.yaml", WITHOUT));
        assertThat(state()).doesNotContain(OPTIONAL_PARTS);
    }

    @Test
    void aFailedStartIsUndoneByTheOldFileAndFinishedByTheNewOne() {
        start(NAMED + WITHOUT);
        failBeforeRecording(NAMED + WITH);
        assertThat(state()).contains(OPTIONAL_PARTS);
        start(NAMED + WITHOUT);
        assertThat(state()).doesNotContain(OPTIONAL_PARTS);

        failBeforeRecording(NAMED + WITH);
        assertThat(start(NAMED + WITH)).contains("0 created, 0 changed").doesNotContain(DIFFERS);
    }

    /** Only the record of a finished start announces nothing. */
    private void failBeforeRecording(String text) {
        server.database().jdbc().execute("""
                ALTER TABLE applied_file ADD CONSTRAINT crash CHECK (content NOT LIKE '%"announced":[]%') NOT VALID
                """);
        try {
            assertThatThrownBy(() -> start(text)).hasStackTraceContaining("crash");
        } finally {
            server.database().jdbc().execute("ALTER TABLE applied_file DROP CONSTRAINT crash");
        }
    }

    @Test
    void aServerWaitsWhileAnotherAppliesItsFile() {
        start(NAMED + WITHOUT);
        CompletableFuture<String> first;
        CompletableFuture<Void> second;
        try (HeldLock lock = new HeldLock(server.database(), "SELECT 1 FROM applied_file FOR UPDATE")) {
            first = lock.block(() -> start(NAMED + WITH));
            Path old = file("q.yaml", NAMED + WITHOUT);
            assertThat(server.database()
                            .jdbc()
                            .queryForObject(
                                    "SELECT pg_try_advisory_xact_lock(7814707, hashtext(current_schema()))",
                                    Boolean.class))
                    .isFalse();
            second = Background.run(() -> QueueFileFixture.restart(server, old.toString()));
        }
        Background.result("the first start", first);
        Background.result("the second start", second);

        assertThat(state()).doesNotContain(OPTIONAL_PARTS);
        assertThat(records()).isEqualTo(1);
    }

    @Test
    void onlyNamedFilesAndTheLatestOthersAreRemembered() {
        server.database().jdbc().update("""
                INSERT INTO applied_file (id, path, content, applied_at)
                SELECT gen_random_uuid(), n, '{"declarations":{},"announced":[],"versions":[]}', n
                FROM generate_series(1, 150) AS n
                """);
        server.database().jdbc().update("UPDATE applied_file SET name = 'oldest' WHERE applied_at = 1");

        start(WITH);

        assertThat(records()).isEqualTo(102);
        assertThat(server.database()
                        .jdbc()
                        .queryForObject("SELECT min(applied_at) FROM applied_file WHERE name IS NULL", Long.class))
                .isEqualTo(51);
    }
}
