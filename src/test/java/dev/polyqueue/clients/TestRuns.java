package dev.polyqueue.clients;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.ThinJar;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts test runs of one user, who has a cache directory and a temporary directory that no other test uses. */
final class TestRuns {

    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    private static final String PYTEST_TEST = """
            import sys

            def test_waits(polyqueue):
                print(f"POLYQUEUE_URL={polyqueue.endpoint}", flush=True)
                sys.stdin.read()
                polyqueue.now()
            """;

    private static final String NODE_TEST = """
            const polyqueue = require(process.argv[2]).usePolyqueue();
            require('node:test')('waits', async () => {
              console.log(`POLYQUEUE_URL=${polyqueue.endpoint}`);
              await require('node:events').once(process.stdin.resume(), 'end');
              await polyqueue.now();
            });
            """;

    /** Each runs one test that prints its server's URL, and uses the server again when its input ends. */
    enum Client {
        JUNIT(JAVA, "-XX:TieredStopAtLevel=1", WaitingSample.class.getName()),
        PYTEST("python3", "-B", "-m", "pytest", "-qs", "-p", "pytest_polyqueue", "-p", "no:cacheprovider"),
        NODE(
                "node",
                "waits.test.js",
                Path.of("clients", "node").toAbsolutePath().toString());

        @SuppressWarnings("ImmutableEnumChecker")
        final List<String> command;

        Client(String... command) {
            this.command = List.of(command);
        }
    }

    final Path project;
    final Path cache;
    final Path temporary;
    final Path jar;
    private final List<Process> started = new ArrayList<>();

    TestRuns(Path directory) throws IOException {
        project = Files.createDirectory(directory.resolve("project"));
        cache = Files.createDirectory(directory.resolve("cache"));
        temporary = Files.createDirectory(directory.resolve("tmp"));
        jar = project.resolve("polyqueue.jar");
        try (OutputStream output = Files.newOutputStream(jar)) {
            ThinJar.writeTo(output);
        }
        Files.writeString(project.resolve("test_waits.py"), PYTEST_TEST);
        Files.writeString(project.resolve("waits.test.js"), NODE_TEST);
    }

    Run start(Client client) throws IOException {
        return start(client, Map.of());
    }

    Run start(Client client, Map<String, String> variables) throws IOException {
        return start(client.command, variables);
    }

    /** Adds a file to the jar, as a new build would. */
    void changeJar() throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.createFile(content.getPath("changed"));
        }
    }

    /** Runs a command of the jar. */
    Run start(String command, Map<String, String> variables) throws IOException {
        return start(command(command), variables);
    }

    List<String> command(String command) {
        return List.of(JAVA, "-XX:TieredStopAtLevel=1", "-jar", jar.toString(), command);
    }

    String outputOf(String command) throws IOException, InterruptedException {
        return start(command, Map.of()).finish().output();
    }

    Run start(List<String> command, Map<String, String> variables) throws IOException {
        Path output = project.resolve("output-" + started.size());
        ProcessBuilder builder = TestEnvironment.process(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.remove("CI");
        environment.put("XDG_CACHE_HOME", cache.toString());
        environment.put("LOCALAPPDATA", cache.toString());
        environment.put("JDK_JAVA_OPTIONS", ThinJar.QUICK_START + " -Djava.io.tmpdir=" + temporary);
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("POLYQUEUE_JAR", jar.toString());
        environment.put("POLYQUEUE_PORT", "which the server must not inherit");
        environment.put("CLASSPATH", System.getProperty("java.class.path"));
        environment.put(
                "PYTHONPATH", Path.of("clients", "python").toAbsolutePath().toString());
        environment.put("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1");
        environment.putAll(variables);
        Process process = builder.start();
        started.add(process);
        return new Run(process, output);
    }

    /** The logs of the kept servers, for a failure message, because they are deleted with the test's directory. */
    String serverLogs() {
        try (Stream<Path> files = Files.walk(cache)) {
            return files.filter(file -> file.endsWith("log"))
                    .map(log -> contentOf(log.toFile()))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the runs that a failed test has left. */
    void endAll() throws IOException, InterruptedException {
        for (Process process : started) {
            process.getOutputStream().close();
        }
        for (Process process : started) {
            if (!process.waitFor(1, MINUTES)) {
                process.destroyForcibly();
            }
        }
    }

    record Run(Process process, Path outputFile) {

        String output() throws IOException {
            return Files.readString(outputFile);
        }

        /** Waits for a text in the output, and returns the rest of its line. */
        String awaitText(String text) throws IOException {
            Pattern line = Pattern.compile(Pattern.quote(text) + "(.*)\\R");
            await().atMost(TIMEOUT)
                    .until(() -> !process.isAlive() || line.matcher(output()).find());
            Matcher found = line.matcher(output());
            assertThat(found.find()).as("%s in %s", text, output()).isTrue();
            return found.group(1);
        }

        String url() throws IOException {
            return awaitText("POLYQUEUE_URL=");
        }

        boolean hasStartedAServer() throws IOException {
            url();
            return output().contains("Polyqueue is starting a server");
        }

        /** Lets the run end, which must succeed. */
        Run finish() throws IOException, InterruptedException {
            process.getOutputStream().close();
            assertThat(exitStatus()).as(output()).isZero();
            return this;
        }

        int exitStatus() throws IOException, InterruptedException {
            assertThat(process.waitFor(TIMEOUT.toMinutes(), MINUTES))
                    .as(output())
                    .isTrue();
            return process.exitValue();
        }

        /** Kills a client, and waits until its launcher has noticed that. */
        void kill() {
            List<ProcessHandle> launcher = process.children().toList();
            process.toHandle().destroyForcibly();
            launcher.forEach(TestRuns::awaitEnd);
        }
    }

    /** A zombie has no command. */
    static void awaitEnd(ProcessHandle process) {
        await().atMost(TIMEOUT).until(() -> process.info().command().isEmpty());
    }
}
