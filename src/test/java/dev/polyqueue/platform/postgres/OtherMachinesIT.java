package dev.polyqueue.platform.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.ThinJar;
import dev.polyqueue.testing.Walkthrough;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starts the server with the bundled PostgreSQL on imitations of machines that differ from a developer's. */
@Order(1)
@Extended
@EnabledOnOs(OS.LINUX)
class OtherMachinesIT {

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String LEASE = "env POLYQUEUE_EPHEMERAL=true \"$@\" lease";
    private static final String READY = "POLYQUEUE_URL=";

    /** Runs the rest of the line as a user who is not in /etc/passwd. */
    private static final String WITHOUT_NAME = "exec unshare --map-user=54321 --map-group=54321 ";

    /** Runs the rest of the line with {@code tmp} mounted noexec. */
    private static final String WITH_NOEXEC =
            "exec unshare -rm sh -c 'mount -t tmpfs -o noexec tmpfs \"$0/tmp\" && exec \"$@\"' \"$DIR\" ";

    @TempDir
    private Path directory;

    private Process server;

    @AfterEach
    void stop() throws InterruptedException {
        if (server != null) {
            server.destroy();
            assertThat(server.waitFor(2, MINUTES)).isTrue();
        }
    }

    @Test
    void itStartsInAPathThatIsNotUtf8() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/share/i18n/locales/en_US")), "needs the package locales");

        assertThat(start("""
                localedef -f ISO-8859-1 -i en_US "$DIR/latin1"
                name=$DIR/$(printf 'J\\366rg')
                mkdir "$name"
                export XDG_CACHE_HOME=$name LOCPATH=$DIR LC_ALL=latin1
                JDK_JAVA_OPTIONS+=" -Djava.io.tmpdir=$name"
                [ "$(locale charmap)" = ISO-8859-1 ]
                exec env POLYQUEUE_EPHEMERAL=true "$@" lease
                """)).contains(READY);
    }

    @Test
    void aTestServerAvoidsATemporaryDirectoryThatIsNoexec() throws IOException {
        assumeNamespaces();

        assertThat(start(WITH_NOEXEC + LEASE)).contains(READY);
    }

    @Test
    void aDataDirectoryThatIsNoexecIsExplained() throws IOException {
        assumeNamespaces();

        assertThat(start(WITH_NOEXEC + "\"$@\" --polyqueue.data-dir=\"$DIR/tmp\""))
                .contains("mounted noexec", "POLYQUEUE_DATA_DIR");
    }

    @Test
    void itStartsForAUserWithoutAName() throws IOException {
        assumeNamespaces();

        assertThat(start("export XDG_CACHE_HOME=$DIR\n" + WITHOUT_NAME + LEASE)).contains(READY);
    }

    /** Docker forbids user namespaces by default. Here, the server does not find the program that creates one. */
    @Test
    void aUserWithoutANameOrANamespaceIsToldWhatToDo() throws IOException {
        assumeNamespaces();

        assertThat(start(WITHOUT_NAME + "env PATH=/nowhere \"$@\" --polyqueue.data-dir=\"$DIR/data\""))
                .contains("could not look up effective user ID 54321", "-v /etc/passwd:/etc/passwd:ro");
    }

    /**
     * As on a Mac, PostgreSQL stays in the server's process group, all of which gets the signal. The shutdown script
     * keeps the server running until PostgreSQL is back.
     */
    @Test
    void withoutSetsidCtrlCLogsNoErrorButAnotherExitDoes() throws Exception {
        assertThat(start("""
                mkdir -p "$DIR/bin" "$DIR/init/shutdown.d"
                printf '#!/bin/sh\\nexec "$@"\\n' > "$DIR/bin/setsid"
                chmod +x "$DIR/bin/setsid"
                echo 'until [ $(grep -c "Restarted PostgreSQL" "$DIR/output") = 2 ]; do sleep 0.05; done' \\
                  > "$DIR/init/shutdown.d/wait.sh"
                exec setsid env --default-signal=INT PATH="$DIR/bin:$PATH" "$@" --polyqueue.ephemeral=true \\
                  --polyqueue.init-scripts.directory="$DIR/init" --logging.level.dev.polyqueue.platform.postgres=debug
                """)).contains(READY);
        ProcessHandle postgres = server.children()
                .filter(child -> child.info().command().orElse("").endsWith("/postgres"))
                .findFirst()
                .orElseThrow();

        interrupt(postgres.pid());
        await().until(() -> output().contains("Restarted PostgreSQL"));
        String before = output();
        interrupt(-server.pid());

        assertThat(server.waitFor(2, MINUTES)).isTrue();
        assertThat(before).containsPattern("ERROR.*exited unexpectedly \\(exit code 0\\)");
        assertThat(output().substring(before.length()))
                .containsPattern("DEBUG.*PostgreSQL exited")
                .containsPattern("DEBUG.*Restarted PostgreSQL")
                .doesNotContain("ERROR");
    }

    /** @param pid negative for a process group */
    private static void interrupt(long pid) throws Exception {
        assertThat(TestEnvironment.process("bash", "-c", "kill -INT -- " + pid)
                        .start()
                        .waitFor())
                .isZero();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"), ISO_8859_1);
    }

    private static void assumeNamespaces() {
        assumeTrue(Walkthrough.works("unshare -rm true"), "needs root or user namespaces");
    }

    /**
     * Runs a script that gets {@code java -jar} and the jar as arguments. Returns the output once it is ready or has
     * ended.
     */
    private String start(String script) throws IOException {
        Path output = directory.resolve("output");
        List<String> command = new ArrayList<>(List.of("bash", "-euc", script, "bash"));
        Path jar = directory.resolve("polyqueue.jar");
        try (OutputStream content = Files.newOutputStream(jar)) {
            ThinJar.writeTo(content);
        }
        command.addAll(List.of(JAVA, "-XX:TieredStopAtLevel=1", "-jar", jar.toString()));
        ProcessBuilder builder =
                TestEnvironment.process(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("POLYQUEUE_PORT", "0");
        builder.environment().put("DIR", directory.toString());
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        builder.environment().put("JDK_JAVA_OPTIONS", ThinJar.QUICK_START + " -Djava.io.tmpdir=" + temporary);
        server = builder.start();
        await().atMost(4, MINUTES).until(() -> !server.isAlive() || output().contains(READY));
        return output();
    }
}
