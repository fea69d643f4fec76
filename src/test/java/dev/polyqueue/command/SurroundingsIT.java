package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.polyqueue.PolyqueueApplication;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestCertificate;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A command in a user's surroundings: a locale, a terminal, and a private certificate. */
@Slow
@EnabledOnOs(OS.LINUX)
class SurroundingsIT {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String MESSAGE = "{\"body\":\"a\"}\n";
    private static final String LOOKUP = """
            {"candidates": [{"name": "q", "key": "q", "api": "SQS", "account": "0", "region": "r",
             "uniqueName": "q", "defaultAccount": true, "now": "2027-01-05T09:00:00Z"}]}""";

    /** The query and the login of each export. */
    private final List<String> exports = new CopyOnWriteArrayList<>();

    private final List<Runnable> cleanups = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        cleanups.forEach(Runnable::run);
    }

    /** Returns the port. */
    private int serve(HttpServer server) {
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean isExport = exchange.getRequestURI().getPath().endsWith("/export");
                if (isExport) {
                    exports.add(exchange.getRequestURI().getQuery() + " "
                            + exchange.getRequestHeaders().getFirst("Authorization"));
                }
                exchange.getResponseHeaders().add("Content-Type", LineReader.MEDIA_TYPE);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write((isExport ? MESSAGE + "\n" : LOOKUP).getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        cleanups.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    /** Runs a shell script, in which {@code polyqueue} is the jar. A file keeps its text from Java's own locale. */
    private Process start(String script, String... runner) throws IOException {
        Files.writeString(folder.resolve("run.sh"), """
                polyqueue() { "$JAVA" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 %s "$@"; }
                %s
                """.formatted(PolyqueueApplication.class.getName(), script));
        ProcessBuilder builder = TestEnvironment.process(runner)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("screen").toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> name.equals("LANG") || name.startsWith("LC_"));
        variables.put("SHELL", "/bin/sh");
        variables.put(
                "JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
        variables.put("CLASSPATH", System.getProperty("java.class.path"));
        variables.put("POLYQUEUE_URL", "http://localhost:" + serve(HttpServer.create(ANY_PORT, 0)));
        Process process = builder.start();
        cleanups.add(process::destroyForcibly);
        return process;
    }

    /** {@code script} gives its command a terminal, on which the process's input is typed. */
    private Process startOnTerminal(String script) throws IOException {
        return start(script, "script", "-qec", "exec sh run.sh", "typescript");
    }

    private String screen() throws IOException {
        return Files.readString(folder.resolve("screen"));
    }

    private String end(Process process) throws IOException {
        await().until(() -> !process.isAlive());
        return screen();
    }

    private void awaitPrompt(Process process) throws IOException {
        await().until(() -> screen().contains("Password for olivia: ") || !process.isAlive());
        assertThat(screen()).contains("Password for olivia: ");
    }

    private static void type(Process process, String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    @Test
    void anArgumentIsUsedOnlyIfTheLocaleCanDecodeIt() throws IOException {
        String export = "polyqueue export q --where body.city=Zürich; echo status $?";

        String screen = end(start(export + "\nexport LANG=C.UTF-8\n" + export, "sh", "run.sh"));

        assertThat(screen).containsSubsequence("cannot decode in the locale C ", "status 2", "Exported 1", "status 0");
        assertThat(exports).singleElement().asString().contains("body.city=Zürich");
    }

    @Test
    void anExportIntoAFileAsksForThePasswordOnTheTerminal() throws IOException {
        Process process = startOnTerminal("export LANG=C.UTF-8; polyqueue export q --user olivia > file; stty -a");
        awaitPrompt(process);

        type(process, TestUsers.PASSWORD + "\n");

        assertThat(end(process)).contains("Exported 1", " echo ").doesNotContain(TestUsers.PASSWORD);
        assertThat(folder.resolve("file")).hasContent(MESSAGE);
        assertThat(exports).singleElement().asString().endsWith(TestUsers.basic("olivia"));
    }

    @Test
    void anInterruptedPromptLeavesTheTerminalAsItWas() throws IOException {
        Process process = startOnTerminal("""
                sh -c 'echo $$ > pid; exec "$JAVA" -XX:TieredStopAtLevel=1 %s export q --user olivia' > file
                stty -a""".formatted(PolyqueueApplication.class.getName()));
        awaitPrompt(process);

        // A process in the background inherits that Ctrl+C's signal is ignored. Java treats this one alike
        ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
                .orElseThrow()
                .destroy();

        assertThat(end(process)).contains(" echo ");
        assertThat(exports).isEmpty();
    }

    @Test
    void withoutATerminalNothingIsAsked() throws IOException {
        Process process = start("polyqueue export q --user olivia; echo status $?", "setsid", "-w", "sh", "run.sh");

        assertThat(end(process))
                .contains("There is no password for olivia", "status 1")
                .doesNotContain("Password for");
    }

    @Test
    void onlyTheCertificatesInTheCaFileAreTrusted() throws Exception {
        TestCertificate certificate = TestCertificate.create(folder, "EC");
        Path own = folder.resolve("own.pem");
        Path key = folder.resolve("key.pem");
        Path other = folder.resolve("other.pem");
        TestCertificate.create(folder, "EC").write(other, key);
        certificate.write(own, key);
        Path bundle = Files.writeString(
                folder.resolve("bundle.pem"), Files.readString(key) + Files.readString(other) + Files.readString(own));
        HttpsServer server = HttpsServer.create(ANY_PORT, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.server()));
        int port = serve(server);
        String url = "--url=https://localhost:" + port;

        assertThat(CommandRun.of("export", "q", url, "--ca-file", own).expect(0))
                .startsWith(MESSAGE);
        CommandRun.of(Map.of("POLYQUEUE_CA_FILE", bundle.toString()), null, "export", "q", url)
                .expect(0);

        assertThat(CommandRun.of("export", "q", url).expect(1)).contains("Cannot connect securely", "--ca-file");
        assertThat(CommandRun.of("export", "q", url, "--ca-file", other).expect(1))
                .contains("Cannot connect securely");
        assertThat(CommandRun.of("export", "q", "--url=https://127.0.0.1:" + port, "--ca-file", own)
                        .expect(1))
                .as("a name that the certificate lacks")
                .contains("Cannot connect securely")
                .doesNotContain("--ca-file");
        assertThat(CommandRun.of("export", "q", url, "--ca-file", folder.resolve("missing"))
                        .expect(1))
                .contains("Cannot find " + folder.resolve("missing"));
        Path binary = Files.write(folder.resolve("binary"), certificate.certificate.getEncoded());
        for (Path wrong : List.of(key, binary)) {
            assertThat(CommandRun.of("export", "q", url, "--ca-file", wrong).expect(1))
                    .contains("Cannot read PEM certificates from " + wrong);
        }
        assertThat(exports).hasSize(2);
    }
}
