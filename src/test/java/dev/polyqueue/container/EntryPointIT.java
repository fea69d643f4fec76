package dev.polyqueue.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image's entry point, ports and init scripts as plain processes, for machines without Docker. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the entry point is for the image")
@Extended
class EntryPointIT {

    @TempDir
    private Path directory;

    @Test
    void theServerIsReadyAfterItsInitScriptsAnswersOnAllPortsAndStopsOnASignal() throws Exception {
        assumeTrue(
                TestEnvironment.process("sh", "-c", "command -v curl").start().waitFor() == 0, "needs curl");
        int additional = ServerProcess.freePort();
        int gateway = ServerProcess.freePort();
        write("etc/localstack/init/boot.d/boot.sh", "echo boot >> \"$DIRECTORY/order\"");
        write("etc/localstack/init/ready.d/0/below.sh", "echo below >> \"$DIRECTORY/order\"");
        write("etc/localstack/init/ready.d/1-queues.sh", """
                        curl -fsS "$AWS_ENDPOINT_URL/_localstack/health" | grep '"sqs": "running"' &&
                        curl -fsS "$AWS_ENDPOINT_URL/?Action=CreateQueue&QueueName=orders" &&
                        echo queues >> "$DIRECTORY/order"
                        """);
        executable("etc/localstack/init/ready.d/2-cli.sh", "#!/bin/sh\nawslocal sqs list-queues");
        write("etc/localstack/init/ready.d/3-waits.sh", "until [[ -e $DIRECTORY/go ]]; do sleep 0.05; done");
        write("etc/localstack/init/ready.d/notes.txt", "echo notes >> \"$DIRECTORY/order\"");
        write(
                "etc/localstack/init/shutdown.d/last.sh",
                "curl -fsS \"$AWS_ENDPOINT_URL/?Action=ListQueues\" > \"$DIRECTORY/last\"");
        write("etc/localstack/init/ready.d/2-same.sh", "echo replaced >> \"$DIRECTORY/order\"");
        write("etc/floci/init/ready.d/2-same.sh", """
                curl -fsS "$AWS_ENDPOINT_URL/?Action=CreateTopic&Name=news\\
                &Attributes.entry.1.key=Team&Attributes.entry.1.value=a" &&
                echo floci >> "$DIRECTORY/order"
                """);
        write("etc/floci/init/stop.d/stop.sh", "touch \"$DIRECTORY/stopped\"");
        write("opt/config/elasticmq.conf", "queues { declared {} }");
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
                        variableOfTheImage("POLYQUEUE_INIT_SCRIPTS_DIRECTORY"),
                        "POLYQUEUE_QUEUES",
                        variableOfTheImage("POLYQUEUE_QUEUES"),
                        "POLYQUEUE_AWS_LENIENT",
                        variableOfTheImage("POLYQUEUE_AWS_LENIENT"),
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
            assertThat(get(additional, "/_ministack/ready").statusCode()).isEqualTo(503);
            assertThat(get(additional, "/_floci/init").body()).contains("\"start\":true,\"ready\":false");
            assertThat(get(additional, "/_localstack/init/ready").body())
                    .contains("\"completed\": false")
                    .containsSubsequence("1-queues.sh", "SUCCESSFUL", "2-cli.sh", "ERROR", "below.sh", "UNKNOWN");
            assertThat(server.output())
                    .contains("Use the image polyqueue-awscli", "2-cli.sh failed with exit status 127")
                    .doesNotContain("Ready", "Started SQS rest server");

            write("go", "");
            await().until(() -> server.output().contains("\nReady.\n"));

            assertThat(server.output().lines())
                    .filteredOn(line -> line.matches(".*ElasticMQ server.*started.*"))
                    .singleElement()
                    .asString()
                    .contains("Started SQS rest server", "compatibility");
            assertThat(directory.resolve("order")).hasContent("boot\nqueues\nfloci\nbelow");
            assertThat(get(additional, "/_localstack/init/ready").body()).contains("\"completed\": true,");
            for (int port : List.of(URI.create(server.url()).getPort(), additional, gateway)) {
                assertThat(get(port, "/?Action=ListQueues").body())
                        .contains("http://localhost:" + port + "/queue/eu-west-1/123456789012/orders", "/declared<");
                assertThat(get(port, "/").headers().firstValue("Location")).hasValue("/console/");
            }

            server.stop();

            assertThat(directory.resolve("last")).content().contains("/orders");
            assertThat(directory.resolve("stopped")).exists();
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
        ProcessBuilder builder = TestEnvironment.process(("docker/docker-entrypoint.sh," + arguments).split(","))
                .redirectErrorStream(true);
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));

        Process process = builder.start();

        assertThat(process.inputReader().readLine()).contains(message).doesNotContain("secret");
        assertThat(process.waitFor()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"backup", "restore", "validate", "plan", "apply", "dead-letters", "erase"})
    void polyqueuesOwnCommandsArePassedOn(String command) throws Exception {
        executable("bin/java", "#!/bin/sh\necho \"$@\"");
        ProcessBuilder builder = TestEnvironment.process(
                        "docker/docker-entrypoint.sh", command, "shop.backup", "--polyqueue.data-dir=/data")
                .redirectErrorStream(true);
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));

        assertThat(builder.start().inputReader().readLine())
                .endsWith("polyqueue.jar " + command + " shop.backup --polyqueue.data-dir=/data");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOCALSTACK_HOST=localstack:4567                                  | http://localstack:4567 |
            LOCALSTACK_HOST=my_stack                                         | http://my_stack:4566   |
            LOCALSTACK_HOST=[::1] GATEWAY_LISTEN=0.0.0.0:5000,:5001          | http://[::1]:5000      |
            LOCALSTACK_HOST=a POLYQUEUE_TLS_CERTIFICATE=a.pem                | https://a:4566         |
            FLOCI_HOSTNAME=floci                                             | http://floci:4566      |
            LOCALSTACK_HOST=http://localstack:4566                           |                        |
            LOCALSTACK_HOST=localhost                                        |                        |
            LOCALSTACK_HOST=localhost:4567                                   | http://localhost:4567  |
            LOCALSTACK_HOST= SNS_CERT_URL_HOST=                              |                        |
            LOCALSTACK_HOST=a POLYQUEUE_AWS_PUBLIC_BASE_URL=http://b         |                        |
            LOCALSTACK_HOST=a POLYQUEUE_SNS_PUBLIC_BASE_URL=http://b         | http://b               |
            SNS_CERT_URL_HOST=sns.us-east-1.amazonaws.com                    |                        | https://sns.us-east-1.amazonaws.com
            LOCALSTACK_SNS_CERT_URL_HOST=a:1                                 |                        | https://a:1
            SNS_CERT_URL_HOST=a POLYQUEUE_SNS_CERTIFICATE_BASE_URL=http://b  |                        | http://b
            """)
    void snsLinksFollowOtherEmulatorsVariables(String variables, @Nullable String links, @Nullable String certificate)
            throws Exception {
        executable("bin/java", """
                #!/bin/sh
                echo "${POLYQUEUE_SNS_PUBLIC_BASE_URL-null} ${POLYQUEUE_SNS_CERTIFICATE_BASE_URL-null}"
                """);
        ProcessBuilder builder =
                TestEnvironment.process(("env " + variables + " docker/docker-entrypoint.sh").split(" ", -1));
        builder.environment().clear();
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));

        Process process = builder.start();

        assertThat(process.inputReader().readLine()).isEqualTo(links + " " + certificate);
        assertThat(process.waitFor()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A=b                                                               |                             | Inline
            POLYQUEUE_THROWAWAY=false                                         |                             | Inline
            POLYQUEUE_THROWAWAY=true                                          | --polyqueue.throwaway=false | Inline
            A=b                                                               | -XX:MaxInlineLevel=15       | Level=15
            POLYQUEUE_THROWAWAY=True                                          |                             | Level=1
            A=b                                                               | --polyqueue.throwaway=on    | Level=1
            JAVA_OPTS=-Dpolyqueue.throwaway=true                              |                             | Level=1
            POLYQUEUE_THROWAWAY=true                                          | -XX:TieredStopAtLevel=4     | Level=4
            POLYQUEUE_THROWAWAY=true JAVA_TOOL_OPTIONS=-XX:-TieredCompilation |                             |
            """)
    void aThrowawayServerUsesTheQuickCompilerUnlessTheUserChoosesAnother(
            String variables, @Nullable String argument, @Nullable String compiler) throws Exception {
        List<String> options = javaArguments(List.of(variables.split(" ", -1)), argument);

        assertThat(options)
                .contains("-Dimage.data-dir=" + variableOfTheImage("POLYQUEUE_DATA_DIR"))
                .filteredOn(option -> option.matches(".*(Tiered|Inline).*"))
                .hasSize(compiler == null ? 0 : compiler.equals("Inline") ? 3 : 1)
                .allMatch(option -> option.contains(compiler));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A=b                                                                      |                         |
            POLYQUEUE_THROWAWAY=true                                                 | -XX:TieredStopAtLevel=4 |
            POLYQUEUE_THROWAWAY=true                                                 |                         | 0.1 200m
            A=b                                                                      | -XX:TieredStopAtLevel=1 | 0.1 200m
            POLYQUEUE_THROWAWAY=true JAVA_TOOL_OPTIONS=-XX:ReservedCodeCacheSize=90m |                         | 0.1
            """)
    void theQuickCompilerStartsEarlyAndHasRoomForItsCode(
            String variables, @Nullable String argument, @Nullable String values) throws Exception {
        List<String> options = javaArguments(List.of(variables.split(" ", -1)), argument);

        assertThat(options)
                .filteredOn(option -> option.matches("-XX:(CompileThresholdScaling|ReservedCodeCacheSize)=.*"))
                .map(option -> option.replaceFirst(".*=", ""))
                .containsExactly(values == null ? new String[0] : values.split(" ", -1));
    }

    /** {@code scripts/containers.sh} shows that the image then starts under a memory limit. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A=b                                       |                           | true
            JAVA_OPTS=-Xmx256m -Xss1m                 | -Dname=-Xms               | true
            JAVA_OPTS=-XX:MaxHeapSize=256m            | -XX:MinHeapFreeRatio=10   | true
            A=b                                       | -Xms16m                   | false
            A=b                                       | -J-XX:InitialHeapSize=16m | false
            JAVA_OPTS=-Xss1m -XX:MinHeapSize=16m      |                           | false
            JAVA_TOOL_OPTIONS=-Xms16m                 |                           | false
            JDK_JAVA_OPTIONS="-Xms16m"                |                           | false
            _JAVA_OPTIONS=-XX:InitialHeapSize=16m     |                           | false
            """)
    void theHeapHasRoomForTheAotCacheUnlessTheUserSizesIt(String variable, @Nullable String argument, boolean added)
            throws Exception {
        List<String> options = javaArguments(List.of(variable), argument);

        assertThat(options.contains("-XX:MinHeapSize=32m")).as("%s", options).isEqualTo(added);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A=b                                                           |                     | true
            JAVA_TOOL_OPTIONS=-XX:-UseG1GC                                | -Dname=-XX:+UseG1GC | true
            _JAVA_OPTIONS=-XX:+UseMaximumCompactionOnSystemGC             |                     | true
            A=b                                                           | -XX:+UseG1GC        | false
            JAVA_OPTS=-Xss1m -XX:+UseShenandoahGC                         |                     | false
            JAVA_TOOL_OPTIONS=-XX:+UseG1GC                                |                     | false
            JDK_JAVA_OPTIONS=-Xss1m "-XX:+UseZGC"                         |                     | false
            _JAVA_OPTIONS=-XX:+UseParallelGC -Xss1m                       |                     | false
            """)
    void theSerialCollectorIsUsedUnlessTheUserChoosesAnother(String variable, @Nullable String argument, boolean added)
            throws Exception {
        List<String> options = javaArguments(List.of(variable), argument);

        assertThat(options.contains("-XX:+UseSerialGC")).as("%s", options).isEqualTo(added);
    }

    /** What the entry point passes to Java. */
    private List<String> javaArguments(List<String> variables, @Nullable String argument) throws IOException {
        executable("bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\"");
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(variables);
        command.add("docker/docker-entrypoint.sh");
        if (argument != null) {
            command.add(argument);
        }
        ProcessBuilder builder = TestEnvironment.process(command);
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
        return builder.start().inputReader().lines().toList();
    }

    /** The value that the Dockerfile gives a variable, with its paths moved into the test's directory. */
    private String variableOfTheImage(String name) throws IOException {
        String prefix = "ENV " + name + "=";
        return Files.readAllLines(Path.of("Dockerfile")).stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).replaceAll("/(etc|opt)/", directory + "$0"))
                .findFirst()
                .orElseThrow();
    }

    /**
     * A {@code java} that runs the compiled classes in place of the jar, and without the cache that only the image has.
     */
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

    private HttpResponse<String> get(int port, String path) {
        return Http.get("http://localhost:" + port + path);
    }
}
