package dev.polyqueue.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestEnvironment;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@Extended
class EphemeralServerIT {

    @Test
    void itPrintsItsUrlAndLeavesNothingBehindWhenItsInputEnds() throws IOException, InterruptedException {
        Path temporary = Files.createDirectories(DataDirectory.fresh().resolve("tmp"));
        ProcessBuilder builder =
                TestEnvironment.process(ServerProcess.command()).redirectErrorStream(true);
        builder.command().add(1, "-Djava.io.tmpdir=" + temporary);
        builder.command().add("--polyqueue.ephemeral=true");
        Process server = builder.start();
        try (BufferedReader output = server.inputReader()) {
            String url = output.lines()
                    .filter(line -> line.startsWith("POLYQUEUE_URL="))
                    .findFirst()
                    .orElseThrow()
                    .substring("POLYQUEUE_URL=".length());
            assertThat(url).startsWith("http://127.0.0.1:").doesNotEndWith(":9324");
            assertThat(URI.create(url + "/_polyqueue/clock").toURL().openStream())
                    .asString(UTF_8)
                    .contains("now");
            assertThat(temporary).isNotEmptyDirectory();
            List<ProcessHandle> postgres = server.descendants().toList();

            server.getOutputStream().close();

            assertThat(server.waitFor(2, MINUTES)).isTrue();
            assertThat(server.exitValue()).isZero();
            assertThat(postgres).isNotEmpty().noneMatch(ProcessHandle::isAlive);
            assertThat(temporary).isEmptyDirectory();
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void itRefusesADataDirectoryInsteadOfDeletingIt() {
        Map<String, String> ephemeral = Map.of("POLYQUEUE_EPHEMERAL", "true");
        try (ServerProcess server = ServerProcess.launch(DataDirectory.fresh(), ServerProcess.freePort(), ephemeral)) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.output()).contains("polyqueue.data-dir cannot be set with polyqueue.ephemeral");
        }
    }
}
