package dev.polyqueue.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image's entry point, ports and init scripts as plain processes, for machines without Docker. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the entry point is for the image")
@Slow
class EntryPointIT {

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @Test
    void theServerIsReadyAfterItsInitScriptsAnswersOnAllPortsAndStopsOnASignal() throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v curl").start().waitFor() == 0, "needs curl");
        int additional = ServerProcess.freePort();
        int gateway = ServerProcess.freePort();
        write("init/boot.d/boot.sh", "echo boot >> \"$DIRECTORY/order\"");
        write("init/ready.d/0/below.sh", "echo below >> \"$DIRECTORY/order\"");
        write("init/ready.d/1-queues.sh", """
                        curl -fsS "$AWS_ENDPOINT_URL/_localstack/health" | grep '"sqs": "running"' &&
                        curl -fsS "$AWS_ENDPOINT_URL/?Action=CreateQueue&QueueName=orders" &&
                        echo queues >> "$DIRECTORY/order"
                        """);
        executable("init/ready.d/2-cli.sh", "#!/bin/sh\nawslocal sqs list-queues");
        write("init/ready.d/3-waits.sh", "until [[ -e $DIRECTORY/go ]]; do sleep 0.05; done");
        write("init/ready.d/notes.txt", "echo notes >> \"$DIRECTORY/order\"");
        write("init/shutdown.d/last.sh", "curl -fsS \"$AWS_ENDPOINT_URL/?Action=ListQueues\" > \"$DIRECTORY/last\"");
        executable("bin/awslocal", Files.readString(Path.of("docker/not-installed")));
        installJava();

        try (ServerProcess server = ServerProcess.launch(
                List.of(
                        "docker/docker-entrypoint.sh",
                        "-Dpolyqueue.aws.account=123456789012",
                        "--management.server.port=0"),
                TestPostgres.newDatabase(),
                Map.of(
                        "PATH",
                        directory.resolve("bin") + ":" + System.getenv("PATH"),
                        "DIRECTORY",
                        directory.toString(),
                        "POLYQUEUE_INIT_SCRIPTS_DIRECTORY",
                        directory.resolve("init").toString(),
                        "POLYQUEUE_ADDITIONAL_PORTS",
                        String.valueOf(additional),
                        "GATEWAY_LISTEN",
                        "0.0.0.0:" + gateway + ",:" + additional,
                        "SQS_ENDPOINT_STRATEGY",
                        "path",
                        "JAVA_OPTS",
                        "-Xss1m -Dpolyqueue.aws.region=eu-west-1"))) {
            await().atMost(Duration.ofMinutes(4))
                    .failFast(() -> !server.isAlive())
                    .until(() -> server.output().contains("3-waits.sh"));

            assertThat(get(additional, "/_localstack/health").statusCode()).isEqualTo(503);
            assertThat(get(additional, "/_localstack/init/ready").body())
                    .contains("\"completed\": false")
                    .containsSubsequence("1-queues.sh", "SUCCESSFUL", "2-cli.sh", "ERROR", "below.sh", "UNKNOWN");
            assertThat(server.output())
                    .contains("Use the image polyqueue-awscli", "2-cli.sh has failed with exit status 127")
                    .doesNotContain("Ready");

            write("go", "");
            await().until(() -> server.output().contains("\nReady.\n"));

            assertThat(directory.resolve("order")).hasContent("boot\nqueues\nbelow");
            assertThat(get(additional, "/_localstack/init/ready").body()).contains("\"completed\": true,");
            for (int port : List.of(URI.create(server.url()).getPort(), additional, gateway)) {
                assertThat(get(port, "/?Action=ListQueues").body())
                        .contains("http://localhost:" + port + "/queue/eu-west-1/123456789012/orders");
                assertThat(get(port, "/").headers().firstValue("Location")).hasValue("/console/");
            }

            server.stop();

            assertThat(directory.resolve("last")).content().contains("/orders");
            assertThat(server.output().lines().toList()).last().asString().endsWith("Stopped");
            assertThat(server.output().substring(server.output().indexOf("\nReady.\n")))
                    .doesNotContain("ERROR", "WARN");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start                                             | 0 | Ignoring the command
            curl,http://polyqueue.test/?a=b                   | 0 | Ignoring the command
            java,-jar,app.jar,--polyqueue.keys-file=secret    | 1 | --polyqueue.keys-file=...
            sh,-c,java -Dpolyqueue.tls.key=secret -jar app.jar | 1 | --polyqueue.tls.key=...
            polyqueue.database.password=secret                | 1 | --polyqueue.database.password=...
            serve,--server.address=secret                     | 1 | --server.address=...
            """)
    void aCommandIsIgnoredUnlessItHasASetting(String arguments, int status, String message) throws Exception {
        executable("bin/java", "#!/bin/sh");
        ProcessBuilder builder =
                new ProcessBuilder(("docker/docker-entrypoint.sh," + arguments).split(",")).redirectErrorStream(true);
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));

        Process process = builder.start();

        assertThat(process.inputReader().readLine()).contains(message).doesNotContain("secret");
        assertThat(process.waitFor()).isEqualTo(status);
    }

    /** A {@code java} that runs the compiled classes in place of the jar, and without the cache that only the image has. */
    private void installJava() throws IOException {
        List<String> command = ServerProcess.command();
        executable("bin/java", """
                #!/bin/bash
                while [[ $1 != -jar ]]; do
                  [[ ${1,,} == *aot* ]] || options+=("$1")
                  shift
                done
                exec '%s' "${options[@]}" %s "${@:3}"
                """.formatted(
                        command.get(0), command.stream().skip(1).collect(Collectors.joining("' '", "'", "'"))));
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void executable(String name, String text) throws IOException {
        assertThat(write(name, text).toFile().setExecutable(true)).isTrue();
    }

    private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                        .build(),
                BodyHandlers.ofString());
    }
}
