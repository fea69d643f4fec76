package dev.polyqueue.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The image's training step, with a script in place of Java. {@code scripts/containers.sh} runs the real one. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the script is for the image")
@Extended
class TrainScriptIT {

    private static final Map<String, String> STRICT = Map.of("REQUIRE_TRAINING", "true");

    /** Checks a cache, or writes the files of a successful training. */
    private static final String JAVA = """
            #!/bin/sh -e
            [ "$1" != -XX:AOTMode=on ] || exec grep -q complete "${2#*=}"
            echo 'Output of the server'
            cache=$5
            programs=$XDG_CACHE_HOME/polyqueue/entries/postgres-18-archive/programs.tar
            echo complete > "$cache"
            mkdir -p "${programs%/*}"
            head -c 50000 /dev/zero > "$6/initdb"
            tar -c -f "$programs" -C "$6" initdb
            """;

    enum Fault {
        FAILED_REQUEST("exit 1"),
        KILLED("kill -KILL $$"),
        // The alarm tells timeout that the time is up
        HANG("kill -ALRM $PPID; exec tail -f /dev/null --pid=$PPID"),
        NO_CACHE("rm \"$cache\""),
        PARTIAL_CACHE("truncate -s 4 \"$cache\""),
        NO_PROGRAMS("rm -r \"${programs%/*}\""),
        PARTIAL_PROGRAMS("truncate -s 20480 \"$programs\"");

        private final String command;

        Fault(String command) {
            this.command = command;
        }
    }

    private record Result(int status, String output) {}

    @TempDir
    private Path directory;

    @TempDir
    private Path image;

    @Test
    void aSuccessfulTrainingSavesTheCacheAndThePrograms() throws IOException {
        Result result = train("", STRICT);

        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).doesNotContain("WARNING", "Output of the server");
        assertThat(image.resolve("polyqueue.aot")).hasContent("complete");
        assertThat(image.resolve("postgres-18/initdb")).hasSize(50_000);
    }

    @ParameterizedTest
    @EnumSource
    void aUsersBuildWarnsAndKeepsNothingFromAFailedTraining(Fault fault) throws IOException {
        Result result = train(fault.command, Map.of());

        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).contains("Output of the server", "WARNING: The training failed");
        assertThat(image).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource
    void aBuildThatRequiresTheTrainingFailsWithIt(Fault fault) throws IOException {
        Result result = train(fault.command, STRICT);

        assertThat(result.status()).as(result.output()).isOne();
        assertThat(result.output()).contains("Output of the server", "ERROR: The training failed");
    }

    /** Docker accepts a build argument that nothing reads, so a release could lose its cache unnoticed. */
    @Test
    void onlyOurOwnBuildsRequireTheTraining() {
        assertThat(Path.of("Dockerfile")).content().contains("ARG REQUIRE_TRAINING=false\nRUN train.sh");
        assertThat(Path.of(".github/workflows/release.yml")).content().contains("REQUIRE_TRAINING=true");
        assertThat(Path.of(".github/workflows/ci.yml")).content().contains("REQUIRE_TRAINING=true");
        assertThat(Path.of("scripts/containers.sh")).content().contains("REQUIRE_TRAINING=true");
    }

    private Result train(String fault, Map<String, String> variables) throws IOException {
        Path java = Files.writeString(directory.resolve("java"), JAVA + fault);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Path output = directory.resolve("output");
        ProcessBuilder builder = TestEnvironment.process("sh", "docker/train.sh", "polyqueue.jar", image.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().putAll(variables);
        Process script = builder.start();
        try {
            await().until(() -> !script.isAlive());
        } finally {
            script.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        return new Result(script.exitValue(), Files.readString(output));
    }
}
