package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesServerPair;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.SnsClient;

/** Queue files on servers that share a database. */
@Slow
@UsesServerPair
@ResourceLock(value = Resources.SYSTEM_OUT, mode = ResourceAccessMode.READ) // others read what their starts log
class RolloutIT {

    private final TestServer first = ServerPair.first();
    private final TestServer second = ServerPair.second();

    /** Begins every name, because the pair serves other tests too. */
    private final String prefix = "r" + UUID.randomUUID().toString().substring(0, 8);

    @TempDir
    private Path folder;

    @AfterEach
    void emptyServers() {
        first.database().jdbc().update("DELETE FROM applied_file");
        Path empty = QueueFileFixture.file(folder, "empty.yaml", "{}");
        List.of(first, second).forEach(server -> QueueFileFixture.restart(server, empty.toString()));
        Http.send(Http.request(first.url() + "/_polyqueue/accounts/default")
                .header("Content-Type", "application/json")
                .DELETE());
    }

    /** Subscribes the queues to a topic. */
    private Path file(boolean isNamed, String... queues) {
        String text = (isNamed ? "name: shop\n" : "")
                + "sqs: {queues: [%s]}\nsns: {topics: [{name: %s, subscriptions: [%s]}]}"
                        .formatted(each("name", queues), prefix, each("queue", queues));
        return QueueFileFixture.file(folder, "queues.yaml", text);
    }

    private String each(String key, String... queues) {
        return Stream.of(queues)
                .map(queue -> "{" + key + ": " + prefix + queue + "}")
                .collect(Collectors.joining(", "));
    }

    private String topic() {
        return "arn:aws:sns:us-east-1:000000000000:" + prefix;
    }

    private List<String> subscribed() {
        try (SnsClient sns = Sns.client(first.url(), "x", "x", "us-east-1")) {
            return sns.listSubscriptionsByTopic(request -> request.topicArn(topic())).subscriptions().stream()
                    .map(each -> each.endpoint().replaceFirst(".*" + prefix, ""))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOldServerThatRestartsDuringARolloutChangesNothing(boolean isNamed) {
        QueueFileFixture.restart(first, file(isNamed, "a").toString());
        QueueFileFixture.restart(second, file(isNamed, "a", "b").toString());

        QueueFileFixture.restart(first, file(isNamed, "a").toString());

        assertThat(subscribed()).containsExactlyInAnyOrder("a", "b");
        assertThat(QueueFileFixture.problems(first.url()))
                .singleElement()
                .asString()
                .contains("outdated", "later version");

        // Nor does it matter that no server has the later version for a while
        QueueFileFixture.restart(second, file(isNamed, "a").toString());
        assertThat(subscribed()).containsExactlyInAnyOrder("a", "b");
        assertThat(QueueFileFixture.problems(second.url())).hasSize(1);
    }

    private void restartWithoutFiles(TestServer server) {
        QueueFileFixture.restart(
                server, QueueFileFixture.file(folder, "empty.yaml", "{}").toString());
    }

    @Test
    void aRolloutIsNotUndoneWhileAllOtherServersAreDown() {
        QueueFileFixture.restart(first, file(true, "a").toString());
        QueueFileFixture.restart(second, file(true, "a", "b").toString());
        restartWithoutFiles(second);

        QueueFileFixture.restart(first, file(true, "a").toString());

        assertThat(subscribed()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void onlyAServerThatIsAloneGoesBackEvenIfItsPredecessorWasKilled() {
        QueueFileFixture.restart(first, file(true, "a").toString());
        QueueFileFixture.restart(first, file(true, "a", "b").toString());
        QueueFileFixture.restart(second, file(true, "a").toString());
        first.database()
                .jdbc()
                .update("INSERT INTO running_server (id, files, joined_at) "
                        + "SELECT gen_random_uuid(), id || ':' || (content::jsonb ->> 'current'), 1 "
                        + "FROM applied_file WHERE name = 'shop'");

        QueueFileFixture.restart(first, file(true, "a").toString());
        assertThat(subscribed()).containsExactlyInAnyOrder("a", "b");

        restartWithoutFiles(second);
        QueueFileFixture.restart(first, file(true, "a").toString());
        assertThat(subscribed()).containsExactly("a");
    }

    @Test
    void aStartDoesNotCallAServerThatHasOtherFiles() {
        String calls = "SELECT sum(asked) FROM running_server";
        restartWithoutFiles(second);
        QueueFileFixture.restart(first, file(true, "a").toString());
        Long before = first.database().jdbc().queryForObject(calls, Long.class);

        QueueFileFixture.restart(first, file(true, "a", "b").toString());
        QueueFileFixture.restart(first, file(true, "a").toString());

        assertThat(first.database().jdbc().queryForObject(calls, Long.class)).isEqualTo(before);
        assertThat(subscribed()).containsExactly("a");
    }

    @Test
    void anOldServerDoesNotBringBackALeftoverThatWasDeletedUntilItsFileHasAName() {
        QueueFileFixture.restart(first, file(false, "a").toString());
        QueueFileFixture.restart(second, file(false).toString());
        try (SnsClient sns = Sns.client(first.url(), "x", "x", "us-east-1")) {
            sns.listSubscriptionsByTopic(request -> request.topicArn(topic()))
                    .subscriptions()
                    .forEach(each -> sns.unsubscribe(request -> request.subscriptionArn(each.subscriptionArn())));
        }

        QueueFileFixture.restart(first, file(false, "a").toString());

        assertThat(subscribed()).isEmpty();
        assertThat(QueueFileFixture.problems(first.url()))
                .singleElement()
                .asString()
                .contains("is outdated", "add a name");

        QueueFileFixture.restart(first, file(true, "a").toString());
        assertThat(subscribed()).containsExactly("a");
        assertThat(QueueFileFixture.problems(first.url())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPublishersFileCountsAsAnEditThatUnsubscribesOnlyIfItHasTheSameName(boolean isNamed) {
        QueueFileFixture.restart(first, file(isNamed, "a").toString());
        QueueFileFixture.restart(first, file(isNamed).toString());

        QueueFileFixture.restart(second, file(isNamed, "a").toString());
        restartWithoutFiles(second);
        QueueFileFixture.restart(first, file(isNamed).toString());

        assertThat(subscribed()).isEqualTo(isNamed ? List.of() : List.of("a"));
    }

    @Test
    void whileAnotherServerRunsOnlyANamedFileRemovesItsSubscription() {
        QueueFileFixture.restart(first, file(false, "a").toString());

        QueueFileFixture.restart(second, file(false, "b").toString());
        QueueFileFixture.restart(second, file(false).toString()); // an application that only publishes
        assertThat(subscribed()).contains("a");

        QueueFileFixture.restart(first, file(true, "a", "b").toString());
        QueueFileFixture.restart(second, file(true).toString());
        assertThat(subscribed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnnamedFileThatMayBeAnEarlierVersionDoesNotTakeAValueBack(boolean isRollout) {
        String text = "sns: {topics: [{name: %1$s, DisplayName: %2$s, subscriptions: [{queue: %1$s%2$s}]}]}";
        BiConsumer<TestServer, String> start = (server, version) -> QueueFileFixture.restart(
                server,
                QueueFileFixture.file(folder, "queues.yaml", text.formatted(prefix, version))
                        .toString());
        start.accept(first, "a");
        if (isRollout) {
            start.accept(second, "b");
            restartWithoutFiles(second);
        } else {
            restartWithoutFiles(first);
            start.accept(second, "b");
        }

        start.accept(first, "a");

        assertThat(QueueFileFixture.problems(first.url()))
                .singleElement()
                .asString()
                .contains("is outdated");
        assertThat(subscribed()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    @Extended
    void aRealServerWithAnOldFileServesAndOneThatWasKilledHoldsNothingUp() throws Exception {
        QueueFileFixture.restart(first, file(true, "a").toString());
        QueueFileFixture.restart(second, file(true, "a", "b").toString());
        Map<String, String> settings =
                Map.of("POLYQUEUE_QUEUES", file(true, "a").toString());

        try (ServerProcess old = ServerProcess.start(first.database(), settings)) {
            assertThat(subscribed()).containsExactlyInAnyOrder("a", "b");
            assertThat(QueueFileFixture.problems(old.url()))
                    .singleElement()
                    .asString()
                    .contains("is outdated");
        }

        List<String> command = new ArrayList<>(ServerProcess.command());
        command.addAll(List.of("apply", file(true, "a").toString(), "--url", first.url(), "--yes"));
        Process apply =
                TestEnvironment.process(command).redirectErrorStream(true).start();
        assertThat(new String(apply.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("1 of the other servers did not answer", "Applied: 0 created, 0 changed, 1 removed");
        assertThat(apply.waitFor()).isZero();
        assertThat(first.database().jdbc().queryForObject("SELECT count(*) FROM running_server", Integer.class))
                .isEqualTo(2);
    }

    @Test
    void applyReturnsOnlyWhenTheOtherServerObeys() {
        String text = "name: shop\nsqs: {queues: [{name: %1$s}]}\n"
                + "lambda: {functions: [{name: %1$s, endpoint: '', triggers: [{queue: %1$s}]}]}";
        Path file = QueueFileFixture.file(folder, "queues.yaml", text.formatted(prefix));
        await().until(() ->
                first.database().jdbc().queryForObject("SELECT count(*) FROM running_server", Integer.class) == 2);
        List<CompletableFuture<CommandRun>> run = new ArrayList<>();

        second.withoutJobs(() -> {
            run.add(Background.call(() -> CommandRun.of("apply", file, "--yes", "--url", first.url())));
            await().until(() -> !first.database()
                    .jdbc()
                    .queryForList("SELECT id FROM running_server WHERE asked > answered")
                    .isEmpty());
            assertThat(run.getFirst()).isNotDone();
        });

        assertThat(Background.result("apply", run.getFirst()).expect(0)).doesNotContain("did not answer");
        assertThat(second.bean(FunctionRegistry.class).current().mappings())
                .anyMatch(mapping -> mapping.queue().name().equals(prefix));
    }

    @Test
    void twoAppliesAtOnceTakeTurns() {
        Path file = file(true, "a", "b");
        CyclicBarrier bothHavePlanned = new CyclicBarrier(2);
        UnaryOperator<String> person = question -> {
            assertThatCode(() -> bothHavePlanned.await(1, TimeUnit.MINUTES)).doesNotThrowAnyException();
            return "y";
        };

        List<CompletableFuture<CommandRun>> runs = Stream.of(first, second)
                .map(server ->
                        Background.call(() -> CommandRun.of(Map.of(), person, "apply", file, "--url", server.url())))
                .toList();

        assertThat(runs.stream()
                        .map(run -> Background.result("apply", run)
                                .expect(0)
                                .lines()
                                .toList()
                                .getLast()))
                .containsExactlyInAnyOrder(
                        "Applied: 5 created, 0 changed, 0 removed.", "Applied: 0 created, 0 changed, 0 removed.");
    }
}
