package dev.polyqueue.platform.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** AWS's own verifier, sns-validator, accepts the signatures of the library and of the JDK. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads the server's libraries from /proc")
@Extended
class RsaIT {

    private static final Path CLIENT = Path.of("clients", "node").toAbsolutePath();

    @ParameterizedTest
    @CsvSource({
        "-XX:TieredStopAtLevel=1, true",
        "-XX:TieredStopAtLevel=4, false",
        "-Dcom.amazon.corretto.crypto.provider.tmpdir=/dev/null, false"
    })
    void onlyAServerWithTheQuickCompilerUsesTheLibraryAndOnlyIfItLoads(String option, boolean usesLibrary)
            throws Exception {
        assumeTrue(Files.exists(CLIENT.resolve("node_modules/sns-validator")), "npm ci installs it");
        Map<String, String> settings = Map.of(
                "POLYQUEUE_TEST_TOOLS", "true",
                "POLYQUEUE_SNS_CERTIFICATE_BASE_URL", "https://sns.us-east-1.amazonaws.com");
        try (ServerProcess server = ServerProcess.start(TestPostgres.newDatabase(), settings, option)) {
            ProcessBuilder builder = TestEnvironment.process(
                            "node", CLIENT.resolve("test/sns-validator.js").toString())
                    .redirectErrorStream(true);
            builder.environment().put("POLYQUEUE_URL", server.url());

            Process test = builder.start();

            String output = new String(test.getInputStream().readAllBytes(), UTF_8);
            assertThat(test.waitFor()).as(output).isZero();
            assertThat(Files.readString(Path.of("/proc/" + server.pid() + "/maps"))
                            .contains("libamazonCorretto"))
                    .isEqualTo(usesLibrary);
            assertThat(server.output()).doesNotContain("Corretto");
        }
    }
}
