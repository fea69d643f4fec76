package dev.polyqueue;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.TagFilter.excludeTags;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import dev.polyqueue.cache.UserCache;
import dev.polyqueue.testing.SampleFilter;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Checks that the tests stay away from the user's files and settings. {@code .ci/run} sets decoys. */
class TestIsolationTest {

    @Test
    void theHomeDirectoryAndTheCacheAreInTheCheckout() throws IOException {
        Path target = Path.of("target").toRealPath();

        assertThat(Path.of(System.getProperty("user.home"))).startsWith(target);
        assertThat(Path.of(System.getenv("HOME"))).startsWith(target);
        assertThat(UserCache.open().orElseThrow().directory()).startsWith(target);
    }

    @Test
    void theUsersVariablesAreHidden() {
        assertThat(System.getenv().keySet())
                .filteredOn(name -> name.matches("(?i)(POLYQUEUE|AWS|OCI|SERVER)_.*|HTTPS?_PROXY"))
                .containsExactly("AWS_EC2_METADATA_DISABLED");
    }

    @Test
    void theUsersSystemPropertiesAreHidden() {
        assertThat(List.of("aws.profile", "http.proxyHost")).allMatch(name -> System.getProperty(name) == null);
    }

    @Test
    void requestsMayNameAnyHost() {
        assertThatNoException().isThrownBy(() -> HttpRequest.newBuilder().header("Host", "elsewhere.example"));
    }

    @Test
    void aSampleIsNotFoundEvenIfItIsNamedLikeATest() {
        LauncherDiscoveryRequest sample = request()
                .selectors(selectClass("dev.polyqueue.clients.ExtensionSamples$TriggeredForATest"))
                .build();

        assertThat(SampleFilter.launcherForSamples().discover(sample).containsTests())
                .isTrue();
        assertThat(LauncherFactory.create().discover(sample).containsTests()).isFalse();
    }

    @Test
    @Slow
    @DisabledOnOs(OS.WINDOWS)
    void theUsersVariablesAreHiddenFromChildProcesses() throws IOException {
        try (BufferedReader output = TestEnvironment.process("env").start().inputReader()) {
            assertThat(output.lines().map(line -> line.split("=", 2)[0]))
                    .filteredOn(name -> name.matches("(POLYQUEUE|AWS)_.*"))
                    .containsExactly("AWS_EC2_METADATA_DISABLED");
        }
    }

    @Test
    @Slow
    void aRunWithoutMavensOptionsIsIsolatedToo(@TempDir Path home) throws IOException, InterruptedException {
        Path output = home.resolve("output");
        ProcessBuilder builder = TestEnvironment.process(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(), PlainRun.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().removeAll(Set.of(TestEnvironment.ISOLATED, "AWS_EC2_METADATA_DISABLED"));
        variables.put("CLASSPATH", System.getProperty("java.class.path"));
        variables.put("JAVA_TOOL_OPTIONS", "-Daws.profile=decoy -Dhttp.proxyHost=decoy");
        List.of("HOME", "XDG_CACHE_HOME", "LOCALAPPDATA").forEach(name -> variables.put(name, home.toString()));
        List.of("AWS_PROFILE", "POLYQUEUE_PORT", "https_proxy").forEach(name -> variables.put(name, "decoy"));

        Process run = builder.start();
        try {
            assertThat(run.waitFor(3, MINUTES)).isTrue();
            assertThat(run.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            run.destroyForcibly();
        }
    }

    /** Runs this class's quick tests as an IDE does. */
    static final class PlainRun {

        private PlainRun() {}

        public static void main(String[] args) {
            SummaryGeneratingListener results = new SummaryGeneratingListener();
            LauncherDiscoveryRequest quick = request()
                    .selectors(selectClass(TestIsolationTest.class))
                    .filters(excludeTags("slow"))
                    .build();
            LauncherFactory.create().execute(quick, results);
            TestExecutionSummary summary = results.getSummary();
            summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
            System.exit(summary.getTestsSucceededCount() > 0 && summary.getTotalFailureCount() == 0 ? 0 : 1);
        }
    }
}
