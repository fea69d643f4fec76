package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.PolyqueueApplication;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What only a command's own process can show. */
@Extended
@EnabledOnOs(OS.LINUX)
class CommandProcessIT {

    private static final int HEAP_MEGABYTES = 24;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @TempDir
    Path folder;

    private Process start(String... arguments) throws IOException {
        return start(Redirect.to(folder.resolve("out").toFile()), arguments);
    }

    private Process start(Redirect out, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + HEAP_MEGABYTES + "m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:file=" + folder.resolve("classes"),
                "-cp",
                System.getProperty("java.class.path"),
                PolyqueueApplication.class.getName()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--url", TestServer.shared().url(), "--account", client.account));
        return TestEnvironment.process(command)
                .redirectOutput(out)
                .redirectError(folder.resolve("err").toFile())
                .start();
    }

    /** Returns its standard error. */
    private String end(Process process, int status) throws IOException {
        try {
            await().until(() -> !process.isAlive());
        } finally {
            process.destroyForcibly();
        }
        String err = Files.readString(folder.resolve("err"));
        assertThat(process.exitValue()).as(err).isEqualTo(status);
        return err;
    }

    /** A process in the background inherits that Ctrl+C's signal is ignored. Java treats this one alike. */
    private String interrupt(Process process) throws IOException {
        process.destroy();
        return end(process, 143);
    }

    private JsonNode task() {
        return client.get("/orders").at("/tasks/0");
    }

    @Test
    void anInterruptedTaskGoesOnUntilThePrintedCommandStopsIt() throws IOException {
        client.createQueue("orders");
        client.sendMany("orders", 200);
        Process process = start("delete", "orders", "--rate", "1", "--yes");
        await().until(() -> task().path("done").asInt(0) > 0);

        String said = interrupt(process);

        assertThat(said).contains("Interrupted. The task goes on.");
        assertThat(task().get("status").asString()).isEqualTo("running");
        Object[] stop = said.split("java -jar polyqueue.jar ")[1].strip().split(" ");
        assertThat(CommandRun.of(stop).expect(0)).startsWith("Stopped. Deleted ");
        assertThat(task().get("status").asString()).isEqualTo("cancelled");
        assertThat(Files.readString(folder.resolve("classes")))
                .doesNotContain("org.springframework.context.support", "ch.qos.logback");
    }

    @Test
    void aFileLargerThanTheHeapIsImportedFromAPipeAcrossAnInterruptionAndExported() throws IOException {
        client.createQueue("orders");
        int lines = 10 * HEAP_MEGABYTES;
        Path file = Files.write(
                folder.resolve("lines"), Collections.nCopies(lines, "{\"body\":\"" + "x".repeat(150_000) + "\"}"));
        Process first = start("import", "orders", "-", "--yes");
        try (OutputStream pipe = first.getOutputStream()) {
            Files.copy(file, pipe);
        }
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> !client.bodies("orders").isEmpty() || !first.isAlive());

        String next =
                interrupt(first).split("To continue, add --from-message ")[1].strip();
        end(start("import", "orders", file.toString(), "--yes", "--from-message", next), 0);

        assertThat(end(start("export", "orders"), 0)).startsWith("Exported " + lines + " messages");
        assertThat(Files.size(folder.resolve("out"))).isGreaterThan(Files.size(file));

        Process cut = start(Redirect.PIPE, "export", "orders");
        try (BufferedReader out = cut.inputReader()) {
            out.readLine(); // the full pipe now holds the export back
            cut.toHandle().destroy();
            await().until(() -> Files.readString(folder.resolve("err")).contains("Interrupted"));
            List<String> rest = out.lines().toList();
            assertThat(rest).allMatch(each -> each.endsWith("}"));
            assertThat(rest.getLast()).startsWith("{\"error\":\"This file is incomplete");
        }
        end(cut, 143);
        client.status("DELETE", "/orders");
    }

    @Test
    void aResultThatCannotBeWrittenIsAFailure() throws IOException {
        assertThat(end(start(Redirect.to(new File("/dev/full")), "find", "--json"), 1))
                .contains("cannot write to standard output");
    }
}
