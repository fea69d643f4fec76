package dev.polyqueue.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.ThinJar;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another user of the machine calls the server that the test clients start. */
@Slow
@EnabledOnOs(OS.LINUX)
class OtherUsersIT {

    private static final String URL = "POLYQUEUE_URL=";

    @ParameterizedTest
    @CsvSource({", 403", "127.0.0.1, 200"})
    void anotherUserIsRefusedUnlessAnAddressIsSet(String address, int status, @TempDir Path directory)
            throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "for root only");
        Path jar = directory.resolve("polyqueue.jar");
        try (OutputStream content = Files.newOutputStream(jar)) {
            ThinJar.writeTo(content);
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder =
                TestEnvironment.process(java, "-jar", jar.toString(), "lease").redirectErrorStream(true);
        builder.environment().put("JDK_JAVA_OPTIONS", ThinJar.QUICK_START);
        builder.environment().put("POLYQUEUE_EPHEMERAL", "true");
        if (address != null) {
            builder.environment().put("SERVER_ADDRESS", address);
        }
        Process server = builder.start();
        try {
            String url = server.inputReader()
                    .lines()
                    .filter(line -> line.startsWith(URL))
                    .findFirst()
                    .orElseThrow()
                    .substring(URL.length());

            for (String path : new String[] {"/?Action=ListQueues", "/_polyqueue/events", "/console/"}) {
                assertThat(getAsAnotherUser(URI.create(url).getPort(), path)).startsWith("HTTP/1.1 " + status);
                assertThat(Http.get(url + path).statusCode()).isEqualTo(200);
            }
        } finally {
            server.destroy();
            assertThat(server.waitFor(2, MINUTES)).isTrue();
        }
    }

    private static String getAsAnotherUser(int port, String path) throws IOException {
        String script = "exec 3<>/dev/tcp/127.0.0.1/$0; printf 'GET %s HTTP/1.0\\r\\n\\r\\n' \"$1\" >&3; cat <&3";
        Process client = TestEnvironment.process("setpriv", "--reuid=54321", "bash", "-c", script, "" + port, path)
                .start();
        return new String(client.getInputStream().readAllBytes(), UTF_8);
    }
}
