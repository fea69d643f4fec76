package dev.polyqueue.clients;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.clients.TestRuns.Client;
import dev.polyqueue.clients.TestRuns.Run;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.PurgeQueueInProgressException;

/** The server settings that a test run chooses. */
@Extended
@Timeout(value = 10, unit = MINUTES)
class RunSettingsIT {

    private static final String STRICT = "POLYQUEUE_SQS_STRICT";

    /** The recipe for sns-validator chooses this too, so that one server is enough. */
    private static final String CERTIFICATE_URL = "POLYQUEUE_SNS_CERTIFICATE_BASE_URL";

    private static final String AMAZON = "https://sns.us-east-1.amazonaws.com";

    private static TestRuns runs;

    @BeforeAll
    static void createUser(@TempDir Path directory) throws IOException {
        runs = new TestRuns(directory);
    }

    @AfterEach
    void endRuns() throws Exception {
        runs.endAll();
    }

    @AfterAll
    static void stopServers() throws Exception {
        runs.outputOf("stop");
    }

    @Test
    void aKeptServerHasTheSettingsAndServesOnlyRunsWithTheSameSettings() throws Exception {
        List<String> command = new ArrayList<>(Client.JUNIT.command);
        command.add(1, "-Dpolyqueue.sqs.strict=true");
        Run run =
                runs.start(command, Map.of(CERTIFICATE_URL, AMAZON, "POLYQUEUE_DATABASE_URL", "jdbc:postgresql:real"));
        Polyqueue polyqueue = Polyqueue.createAccount(URI.create(run.url()), "sqs: {queues: [{name: orders}]}");
        try (SqsClient sqs = JUnitClientIT.client(polyqueue)) {
            sqs.purgeQueue(purge -> purge.queueUrl(polyqueue.queueUrl("orders")));
            assertThatThrownBy(() -> sqs.purgeQueue(purge -> purge.queueUrl(polyqueue.queueUrl("orders"))))
                    .isInstanceOf(PurgeQueueInProgressException.class);
        }
        run.finish();

        Run same = runs.start("lease", Map.of(STRICT, "true", CERTIFICATE_URL, AMAZON));
        assertThat(same.hasStartedAServer()).isFalse();
        same.finish();
        runs.start("lease", Map.of()).awaitText("Polyqueue is starting a server");
    }

    @Test
    void theRecipeForSnsValidatorWorks() throws Exception {
        Path client = Path.of("clients", "node").toAbsolutePath();
        assumeTrue(Files.exists(client.resolve("node_modules/sns-validator")), "npm ci installs it");

        runs.start(List.of("node", client.resolve("test/sns-validator.js").toString()), Map.of(STRICT, "true"))
                .finish();
    }

    @Test
    void aMisspelledSettingEndsTheRun() throws Exception {
        Run run = runs.start("lease", Map.of("POLYQUEUE_SQS_STRIKT", "true", "CI", "true"));

        assertThat(run.exitStatus()).isOne();
        assertThat(run.output()).contains("Unknown setting POLYQUEUE_SQS_STRIKT", "Did you mean " + STRICT);
    }

    @Test
    void aRunningServerCannotTakeSettings() throws Exception {
        Run run = runs.start(
                Client.JUNIT,
                Map.of(STRICT, "true", "POLYQUEUE_URL", TestServer.shared().url()));

        assertThat(run.finish().output()).containsOnlyOnce("cannot apply " + STRICT);
    }
}
