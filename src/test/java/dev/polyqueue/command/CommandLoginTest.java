package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which login a command sends. Its server refuses them all. */
class CommandLoginTest {

    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String host = "localhost:" + server.getAddress().getPort();

    @TempDir
    Path folder;

    CommandLoginTest() throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                String header = exchange.getRequestHeaders().getFirst("Authorization");
                logins.add(
                        header == null
                                ? "none"
                                : new String(
                                        Base64.getDecoder().decode(header.substring("Basic ".length())),
                                        StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(401, -1);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ci:hunter2@                  | false | --json               | ci:hunter2
            c%40i:hunter2+%C3%A4%2F:%25@ | false | --json               | c@i:hunter2+ä/:%
            ci:hunter2@                  | true  | --json               | ci:hunter2
            ci@                          | true  | --json               | ci:variable
            ''                           | true  | --json               | victor:variable
            ci:hunter2@                  | true  | --user=olivia        | olivia:variable
            ci:hunter2@                  | true  | --user=ci            | ci:hunter2
            ci:hunter2@                  | false | --password-file=FILE | ci:file
            ci:hunter2@                  | false | --url=http://HOST    | none
            """)
    void aLoginInTheUrlVariableIsSentButNotPrinted(String login, boolean hasVariables, String option, String sent)
            throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "file\n");
        Map<String, String> variables = new HashMap<>(Map.of("POLYQUEUE_URL", "http://" + login + host + "/"));
        if (hasVariables) {
            variables.putAll(Map.of("POLYQUEUE_USER", "victor", "POLYQUEUE_PASSWORD", "variable"));
        }
        String argument = option.replace("HOST", host).replace("FILE", file.toString());

        assertThat(CommandRun.of(variables, null, "queues", argument).expect(1))
                .startsWith("http://" + host + " ")
                .doesNotContain("hunter2");
        assertThat(logins).containsExactly(sent);
    }

    @ParameterizedTest
    @CsvSource({"http://HOST/hunter2@HOST", "http://ci:hunter2 @HOST", "http://ci:hunter2%@HOST"})
    void aLoginThatIsNotEncodedIsNeitherSentNorPrinted(String url) {
        assertThat(CommandRun.of(Map.of("POLYQUEUE_URL", url.replace("HOST", host)), null, "queues")
                        .expect(1))
                .contains("percent-encoded")
                .doesNotContain("hunter2");
        assertThat(logins).isEmpty();
    }

    @Test
    void aVariableThatJavaCouldNotDecodeIsRefusedIfItIsNeeded() {
        Map<String, String> variables =
                Map.of("POLYQUEUE_URL", "http://" + host, "POLYQUEUE_PASSWORD", "hunter2\uFFFD", "LANG", "POSIX");

        assertThat(CommandRun.of(variables, null, "queues", "--user=ci").expect(1))
                .contains("POLYQUEUE_PASSWORD", "locale POSIX")
                .doesNotContain("hunter2");
        assertThat(logins).isEmpty();
        assertThat(CommandRun.of(variables, null, "queues").expect(1)).contains("requires a login");
    }
}
