package dev.polyqueue.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Order(1)
@Extended
class ServerProcessIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final Path directory = DataDirectory.fresh();

    @Test
    void aStandaloneServerUsesStopsAndRestartsItsOwnPostgres(@TempDir Path temporary) {
        Map<String, String> watched = Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary);
        try (ServerProcess server = ServerProcess.start(directory, watched)) {
            assertSecondServerIsRefused(server);
            assertMailAddressIsLoggedPrintably(server);
            long postgres = server.postgresPid();
            assertThat(temporary).isEmptyDirectory(); // files here now would be left behind by a kill
            server.stop();
            assertThat(ProcessHandle.of(postgres)).isEmpty();
            assertThat(server.output())
                    .containsSubsequence(
                            "Started the bundled PostgreSQL",
                            "Loading the APIs",
                            "Ready in",
                            server.url() + "/console/",
                            "/swagger-ui.html",
                            "SERVER_ADDRESS=0.0.0.0",
                            "Stopping")
                    .endsWith("Stopped" + System.lineSeparator())
                    .doesNotContain("WARN", "ERROR", "ElasticMQ");
            assertThat(server.output().lines())
                    .containsSequence(
                            "  Endpoint:   " + server.url(),
                            "  Console:    " + server.url() + "/console/",
                            "  Swagger UI: " + server.url() + "/swagger-ui.html");

            try (ServerProcess second = server.restart()) {
                long postgresOfSecond = second.postgresPid();
                second.kill9();
                await().atMost(SOON)
                        .until(() -> ProcessHandle.of(postgresOfSecond).isEmpty());

                try (ServerProcess third = second.restart()) {
                    long killed = third.postgresPid();
                    ProcessHandle.of(killed).orElseThrow().destroyForcibly();

                    await().atMost(SOON).until(() -> third.output().contains("Restarted PostgreSQL on port"));
                    await().atMost(SOON).until(third::ready);
                    assertThat(third.postgresPid()).isNotEqualTo(killed);
                }
            }
        }
    }

    private static void assertMailAddressIsLoggedPrintably(ServerProcess server) {
        Http.get(server.url() + "/?Action=CreateTopic&Name=t");
        Http.get(server.url() + "/?Action=Subscribe&Protocol=email&TopicArn=arn:aws:sns:us-east-1:000000000000:t"
                + "&Endpoint=a%C2%9B2J%E2%80%A8@example.com");

        await().until(() -> server.output().contains("@example.com"));
        assertThat(server.output()).contains("a\\u009b2J\\u2028@example.com");
    }

    private void assertSecondServerIsRefused(ServerProcess first) {
        try (ServerProcess second = ServerProcess.launch(directory, ServerProcess.freePort(), Map.of())) {
            assertThat(second.awaitExit()).isEqualTo(1);
            assertThat(second.output())
                    .containsOnlyOnce("is in use by another Polyqueue server (process " + first.pid() + ")")
                    .doesNotContain("Exception", "\tat ");
            assertThat(second.logLines()).hasSize(1);
            assertThat(first.ready()).isTrue();
        }
    }

    @Test
    void anUnreachableDatabaseAbortsStartupWithAOneLineError() {
        Map<String, String> nowhere = Map.of(
                "POLYQUEUE_DATABASE_URL",
                "postgres://me:hidden@127.0.0.1:" + ServerProcess.freePort() + "/queues",
                "POLYQUEUE_DATABASE_WAIT",
                "5s"); // longer than the first attempt takes on a busy machine
        try (ServerProcess server = ServerProcess.launch(directory, ServerProcess.freePort(), nowhere)) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.output().lines().filter(line -> line.contains("ERROR")))
                    .singleElement()
                    .asString()
                    .contains("Cannot start. The database jdbc:postgresql://127.0.0.1")
                    .contains("still cannot be reached after");
            assertThat(server.output())
                    .contains("Waiting for the database")
                    .doesNotContain("hidden", "Exception", "\tat ");
            assertThat(directory.resolve("pg18")).doesNotExist();
        }
    }

    @Test
    void aPortInUseAbortsStartupWithAOneLineError() throws IOException {
        try (ServerSocket taken = new ServerSocket(0);
                ServerProcess server = ServerProcess.launch(directory, taken.getLocalPort(), Map.of())) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.logLines())
                    .singleElement()
                    .asString()
                    .contains("Cannot start. Port " + taken.getLocalPort() + " is already in use.");
            assertThat(directory.resolve("pg18")).doesNotExist();
        }
    }

    @Test
    void anUnknownSettingAbortsStartupWithAOneLineError() {
        Map<String, String> unknown = Map.of("POLYQUEUE_AWS_REGOIN", "x");
        try (ServerProcess server = ServerProcess.launch(directory, ServerProcess.freePort(), unknown)) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.logLines())
                    .singleElement()
                    .asString()
                    .endsWith(
                            "Cannot start. Unknown setting POLYQUEUE_AWS_REGOIN (environment variable). "
                                    + "Did you mean POLYQUEUE_AWS_REGION? For all settings, see docs/operations/configuration.md.");
        }
    }

    @Test
    void anInvalidSettingAbortsStartupWithAOneLineError() {
        Map<String, String> wrong = Map.of("POLYQUEUE_SQS_STRICT", "maybe");
        try (ServerProcess server = ServerProcess.launch(directory, ServerProcess.freePort(), wrong)) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.logLines())
                    .singleElement()
                    .asString()
                    .contains("Cannot start. polyqueue.sqs.strict must be true or false, but is \"maybe\"")
                    .contains("POLYQUEUE_SQS_STRICT");
            assertThat(directory.resolve("pg18")).doesNotExist();
        }
    }
}
