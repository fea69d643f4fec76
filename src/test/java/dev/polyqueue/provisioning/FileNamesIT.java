package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.SnsClient;

/** Declarations belong to a name. Without one, a start removes nothing that could be another application's. */
class FileNamesIT extends RestartFixture {

    /** An application that subscribes its own queue to a shared topic. */
    private static final String SNS = """
            sqs: {queues: [{name: %1$s}]}
            sns: {topics: [{name: t, subscriptions: [{queue: %1$s}]}]}
            """;

    private static final String TRIGGER = """
            sqs: {queues: [{name: %1$s}]}
            lambda: {functions: [{name: %2$s, triggers: [{queue: %1$s}]}]}
            """;

    private static final String MAIN =
            "sqs: {queues: [{name: a}]}\nsns: {topics: [{name: t, subscriptions: [{queue: a}]}]}\n";

    private static final String BRANCH = """
            sqs: {queues: [{name: a, DelaySeconds: 5}, {name: b}]}
            sns: {topics: [{name: t, subscriptions: [{queue: a}, {queue: b}]}]}
            lambda: {functions: [{name: f, triggers: [{queue: b}]}]}
            """;

    private void unsubscribe(String queue) {
        try (SnsClient sns = Sns.client(server.url(), "x", "x", "us-east-1")) {
            sns.listSubscriptions().subscriptions().stream()
                    .filter(each -> each.endpoint().endsWith(":" + queue))
                    .forEach(each -> sns.unsubscribe(request -> request.subscriptionArn(each.subscriptionArn())));
        }
    }

    @Test
    void aSingleServerFollowsEditsAndBranches() {
        for (int round = 0; round < 2; round++) {
            start(NAMED + MAIN);
            assertThat(state()).contains("queue: a").doesNotContain("queue: b", "DelaySeconds", "triggers");

            start(NAMED + BRANCH);
            assertThat(state()).contains("queue: a", "queue: b", "DelaySeconds: 5", "triggers");
        }
        assertThat(start(NAMED + BRANCH.replace("{queue: a}, ", "").replace("{name: b}", "{name: b}, {name: c}")))
                .contains("1 created", "1 removed");
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {NAME sqs: {queues: [{name: X}]}, sns: {topics: [{name: t, subscriptions: [{queue: X}]}]}} | queue: X
            {NAME sqs: {queues: [{name: a}, {name: b}]}, sns: {topics: [{name: t, subscriptions: [{queue: X}]}]}} | queue: X
            {NAME sns: {topics: [{name: t, subscriptions: [{Protocol: http, Endpoint: "http://localhost:9/X"}]}]}} | :9/X
            {NAME mns: {topics: [{name: t, subscriptions: [{name: X, Endpoint: "mail:X"}]}]}} | mail:X
            {NAME sqs: {queues: [{name: all}, {name: X}]}, lambda: {functions: [{name: X, triggers: [{queue: X}]}]}} | queue: X
            """)
    void twoApplicationsAtOnePathKeepEachOthersConsumers(String file, String consumer) {
        for (String name : List.of("name: X,", "")) {
            emptyServer();
            String[] both = {consumer.replace("X", "a"), consumer.replace("X", "b")};
            start(file.replace("NAME", name).replace("X", "a"));
            for (String application : List.of("b", "a", "b")) {
                assertThat(start(file.replace("NAME", name).replace("X", application)))
                        .doesNotContain("Removed");
                assertThat(state()).contains(both);
            }
            assertThat(problems()).hasSize(name.isEmpty() ? 1 : 0);
        }
    }

    @Test
    void anMnsSubscriptionOfTheSameNameIsNotTakenFromAnotherApplication() {
        String file = "mns: {topics: [{name: t, subscriptions: [{name: s, Endpoint: 'mail:%s'}]}]}";
        start(file.formatted("a"));

        List.of("b", "a", "b").forEach(application -> start(file.formatted(application)));

        assertThat(state()).contains("mail:a");
        assertThat(problems()).singleElement().asString().contains("cannot be changed to mail:b");
    }

    @Test
    void aNamedFileRemovesNothingThatAnUnnamedOneDeclaredAtItsPath() {
        start(SNS.formatted("a"));

        start(NAMED + "sns: {topics: [{name: t}]}");

        assertThat(state()).contains("queue: a");
    }

    @Test
    void whatWasLeftIsAProblemUntilItIsDeletedAndANameLetsEditsRemove() {
        String file = "sns: {topics: [{name: t, subscriptions: [%s]}]}";
        start(file.formatted("{queue: a}, {queue: c}"));
        for (int round = 0; round < 2; round++) {
            start(file.formatted("{queue: b}, {queue: c}"));
            assertThat(problems()).singleElement().asString().contains(":a (sqs) to t", "delete it", "name: shop");
        }

        unsubscribe("a");
        assertThat(problems()).isEmpty();

        start(NAMED + file.formatted("{queue: b}, {queue: c}"));
        start(NAMED + file.formatted("{queue: b}"));
        assertThat(state()).contains("queue: b").doesNotContain("queue: c");
    }

    @Test
    void aTriggerThatMayReplaceAnotherStopsTheStartUntilTheFileHasAName() {
        start(TRIGGER.formatted("q", "old"));
        String before = state();

        for (String name : List.of("", NAMED)) {
            assertThatThrownBy(() -> start(name + TRIGGER.formatted("q", "new")))
                    .hasMessageContainingAll("trigger from q to old", "another application's", "name: shop");
            assertThat(state()).isEqualTo(before);
        }

        start(NAMED + TRIGGER.formatted("q", "old"));
        assertThat(start(NAMED + TRIGGER.formatted("q", "new"))).contains("Removed trigger from q to old");
    }

    @Test
    void aSingleServersValuesFollowBranchesThatLookLikeTwoApplications() {
        String file = """
                sqs: {queues: [{name: q, DelaySeconds: %1$d}]}
                sns: {topics: [{name: t, subscriptions: [{queue: q%1$d}]}]}
                """;
        for (int delay : List.of(5, 9, 5, 9)) {
            assertThat(start(file.formatted(delay))).doesNotContain("Removed", "is outdated", DIFFERS);
            assertThat(state()).contains("DelaySeconds: " + delay);
        }
    }

    /** A process cannot change its working directory, so the record is moved to the earlier release's instead. */
    @ParameterizedTest
    @ValueSource(strings = {NAMED, ""})
    void aReleaseInANewDirectoryMovesItsTrigger(String name) throws IOException {
        Path release = Files.createTempDirectory(Path.of("target"), "release");
        for (String queue : List.of("a", "b", "a")) {
            server.database().jdbc().update("UPDATE applied_file SET path = '/releases/1' || path");

            startWith("./" + QueueFileFixture.file(release, "queues.yaml", name + TRIGGER.formatted(queue, "f")));

            assertThat(state()).containsOnlyOnce("queue: ").contains("queue: " + queue);
        }
    }

    @Test
    void anotherDirectorysFileWithTheSameRelativePathRemovesNothing() throws IOException {
        Path directory = Files.createTempDirectory(Path.of("target"), "application");
        startWith(QueueFileFixture.file(directory, "queues.yaml", SNS.formatted("a")));
        server.database().jdbc().update("UPDATE applied_file SET path = '/other' || path");

        startWith(QueueFileFixture.file(directory, "queues.yaml", "sns: {topics: [{name: t}]}"));

        assertThat(state()).contains("queue: a");
    }

    @Test
    void aValueThatCannotChangeIsAProblemUntilItIsResolved() {
        String file = "mns: {queues: [{name: q, QueueType: %s}]}";
        start(file.formatted("normal"));

        start(file.formatted("fifo"));
        assertThat(problems()).singleElement().asString().contains("QueueType is normal and cannot be changed to fifo");

        server.bean(QueueService.class).delete(new QueueKey(Provider.ALIBABA, "1234567890123456", "cn-local", "q"));
        assertThat(problems()).isEmpty();
    }

    /** The records are those that 1276bc25 wrote for {@link #BRANCH}, after {@link #MAIN}, and for another file. */
    @Test
    void theRecordsOfAnEarlierBuildRemoveNothingAndForgetNothing() throws IOException {
        String other = "mns: {topics: [{name: t, subscriptions: [{name: s, Endpoint: 'mail:x'}]}]}";
        start(other);
        start(BRANCH.replace("Seconds: 5", "Seconds: 7")); // as if by hand
        inheritRecords(folder.resolve("q.yaml"));
        String before = state();

        assertThat(start(other) + start(BRANCH) + start(NAMED + BRANCH))
                .doesNotContain("Removed", "Changed", "Created");
        assertThat(state()).isEqualTo(before);

        assertThat(start(NAMED + MAIN)).contains("1 changed", "2 removed");
        assertThat(state()).contains("mail:x");
    }

    /** Replaces the records with those of 1276bc25. */
    private void inheritRecords(Path path) throws IOException {
        forgetRecords();
        for (String content : Files.readAllLines(Path.of("src/test/resources/applied-files-1276bc25.jsonl"))) {
            server.database()
                    .jdbc()
                    .update(
                            "INSERT INTO applied_file (id, path, content, applied_at)"
                                    + " VALUES (gen_random_uuid(), ?, ?, 1)",
                            path.toString(),
                            content);
        }
    }

    @Test
    void whatApplyChangesInAnInheritedRecordStays() throws IOException {
        start(BRANCH);
        inheritRecords(folder.resolve("q.yaml"));
        apply(NAMED + BRANCH.replace("Seconds: 5", "Seconds: 9"));

        for (String old : List.of(BRANCH, MAIN)) {
            assertThat(start(old)).contains("is outdated");
        }

        assertThat(state()).contains("DelaySeconds: 9", "queue: b");
    }

    @Test
    void applyNamesAFileThatTheServerHasUnderAnotherFileName() {
        start(TRIGGER.formatted("a", "f"));
        apply("prod.yaml", NAMED + TRIGGER.formatted("a", "f")).expect(0);

        assertThat(apply("prod.yaml", NAMED + TRIGGER.formatted("b", "f")).expect(0))
                .contains("1 removed");

        assertThat(start(TRIGGER.formatted("a", "f"))).contains("is outdated");
        assertThat(state()).contains("queue: b").doesNotContain("queue: a");
    }

    @Test
    void applyLetsNoTriggerCompeteWithOneThatAnUnnamedFileKeeps() {
        String more = "mns: {queues: [{name: more}]}";
        start(TRIGGER.formatted("a", "f"));
        apply("prod.yaml", NAMED + TRIGGER.formatted("a", "f") + more).expect(0);
        String before = state();

        assertThat(apply("prod.yaml", NAMED + TRIGGER.formatted("b", "f") + more)
                        .expect(1))
                .contains("trigger from a to f", "delete that trigger");

        assertThat(state()).isEqualTo(before);
        deleteTrigger("a", "f");
        apply("prod.yaml", NAMED + TRIGGER.formatted("b", "f") + more).expect(0);
    }

    private String apply(String text) {
        return apply("q.yaml", text).expect(0);
    }

    private CommandRun apply(String fileName, String text) {
        return CommandRun.of("apply", file(fileName, text), "--yes", "--url", server.url());
    }

    @Test
    void twoFilesCannotShareANameAndOneCannotHaveTwo() {
        assertThatThrownBy(() -> startWith(file("a.yaml", NAMED), file("b.yaml", NAMED)))
                .hasMessageContaining("the name shop already belongs to");
        assertThatThrownBy(() -> startWith("other=" + file("a.yaml", NAMED))).hasMessageContaining("another name");
        assertThatThrownBy(() -> start("name: a b")).hasMessageContaining("q.yaml:1:7: name must consist of");
        assertThat(startWith(file("a=b.yaml", MAIN))).contains("3 created");
    }
}
