package dev.polyqueue.clients;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.ThinJar;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link ExtensionSamples} once, in a JVM of their own: they set system properties, start a server, and clean up
 * when the JVM exits.
 */
@Order(1)
@Extended
class JUnitExtensionIT {

    private static final Path LOG = Path.of("target", "extension-samples.log");

    @TempDir
    static Path directory;

    private static String output;

    @BeforeAll
    @Timeout(value = 11, unit = MINUTES) // a first start without a class archive, beside the fault test
    static void runSamples() throws IOException, InterruptedException {
        installServer();
        output = run(LOG, Map.of("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "true"), "all");
    }

    private static String run(Path log, Map<String, String> awsVariables, String samples)
            throws IOException, InterruptedException {
        ProcessBuilder builder = TestEnvironment.process(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Daws.accessKeyId=original",
                        ExtensionSamples.class.getName(),
                        samples)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> variables = builder.environment();
        variables.putAll(awsVariables);
        variables.put("CLASSPATH", System.getProperty("java.class.path"));
        variables.put("XDG_CACHE_HOME", directory.toString());
        variables.put("LOCALAPPDATA", directory.toString());
        variables.put("POLYQUEUE_EPHEMERAL", "true");
        variables.put("POLYQUEUE_PORT", "which the server must not inherit");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(10, MINUTES)).as("see %s", log).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(log);
    }

    /** Puts a jar where {@code scripts/install.sh} does. */
    private static void installServer() throws IOException {
        Path cache = Files.createDirectories(directory.resolve("polyqueue"));
        try (OutputStream jar = Files.newOutputStream(cache.resolve("polyqueue.jar"))) {
            ThinJar.writeTo(jar);
        }
    }

    private static List<String> lines(String prefix) {
        return output.lines().filter(line -> line.startsWith(prefix)).toList();
    }

    private static void assertPassed(String sample, int tests) {
        assertThat(lines("failed: " + sample + ".")).isEmpty();
        assertThat(lines("passed: " + sample + ".")).as(output).hasSize(tests);
    }

    private static String failure(String test) {
        return String.join("\n", lines("failed: " + test));
    }

    @Test
    void eachTestHasAnAccountThatClientsWithDefaultsUse() {
        assertPassed("OwnAccounts", 3);
    }

    @Test
    void anAccountWithTriggersIsGoneBeforeTheNextTestsKeysAreSet() {
        assertPassed("OneAfterAnother", 3);
    }

    @Test
    void theDummyKeysOutlastTheLastTest() {
        assertThat(output).contains("keys afterwards: polyqueue polyqueue");
    }

    @Test
    void aParameterizedClassSharesOneAccountOrHasOneForEachTest() {
        assertPassed("SharedByInvocations", 4);
        assertPassed("OwnInInvocations", 2);
    }

    @Test
    void aLateDeleteOfADeadLetterFailsTheTestUnlessItIsExpected() {
        assertThat(failure("SlowConsumer.deletesWhileItStops")).contains("CheckFailedError", "too late");
        assertThat(lines("passed: SlowConsumer.")).containsExactly("passed: SlowConsumer.isExpected");
    }

    @Test
    void aConsumerStopsAtOnceButOtherPollsWait() {
        assertPassed("StoppedAfterEach", 3);
        assertPassed("ClosedByJUnit", 1);
        assertPassed("ClosedBeforeTheReset", 1);
        assertPassed("StoppedAfterAll", 4);
        assertPassed("StoppedByALaterExtension", 1);
        assertPassed("StoppedBySpring", 1);
    }

    @Test
    void theEndOfATestWithoutATeardownIsOneRequest() {
        assertThat(lines("requests: "))
                .containsExactly(
                        "requests: [POST /_polyqueue/accounts, GET /_polyqueue/clock, POST /_polyqueue/finish]");
    }

    @Test
    void testsWithoutSystemPropertiesRunInParallel() {
        assertPassed("Parallel", 2);
    }

    @Test
    void anApplicationThatIsStartedOnceKeepsItsAccount() {
        assertPassed("PerClass", 3);
        assertPassed("OneInstance", 2);
        assertThat(failure("PerTestAccountWithOneInstance"))
                .contains("PER_TEST is not supported", "Use account = SHARED");
    }

    @Test
    void theDefaultAccountsCanBeUsed() {
        assertPassed("DefaultAccounts", 2);
    }

    @Test
    void aCachedSpringContextKeepsItsAccountWhateverItsProperties() {
        assertPassed("FirstInContext", 1);
        assertPassed("SecondInContext", 1);
    }

    @Test
    void aTriggerEndsWithItsTestOrClass() {
        assertPassed("TriggeredForTheClass", 2);
        assertPassed("TriggeredForATest", 2);
    }

    @Test
    void aTemplateTakesParametersAndIsReportedOnce() {
        assertPassed("FromTemplate", 2);
        assertPassed("WithOtherParameters", 1);
        assertPassed("FromSeveralFiles", 1);
        assertThat(lines("Polyqueue: Loaded 3 queues"))
                .singleElement()
                .asString()
                .contains("clients/template.yaml");
        assertThat(lines("Polyqueue warning: clients/template.yaml:"))
                .singleElement()
                .asString()
                .contains("Nightly");
    }

    @Test
    void onlySqsAndSnsAreRedirectedIfTheApplicationHasAnotherEmulator() {
        assertPassed("OtherEmulator", 2);
    }

    @Test
    void otherServicesKeepTheirEndpointsAndGetDummyKeys() {
        assertPassed("OtherServices", 1);
        assertPassed("OwnLambdaEndpoint", 1);
    }

    @Test
    void clientsAreRedirectedBeforeAnyExtensionOrInitializerRuns() {
        assertPassed("StartedByAnExtension", 1);
        assertPassed("InitializedEarly", 1);
    }

    @Test
    void otherClassesHaveTheirOwnPropertiesOnceNoApplicationCanRun() {
        assertPassed("Unrelated", 1);
    }

    @Test
    void theDummyKeysStayWhileASpringContextIsCached() {
        assertPassed("WithCachedContext", 2);
        assertThat(lines("passed: BesideCachedContext.")).as(output).hasSize(2);
        assertPassed("OwnKeysBesideCachedContext", 1);
        assertThat(lines("Polyqueue: ").stream().filter(line -> line.contains("failed with dummy")))
                .singleElement()
                .asString()
                .contains("needsRealKeys", "add @DirtiesContext");
    }

    @Test
    void anApplicationThatCannotBeRedirectedIsRefused() {
        assertThat(failure("SeparateProcess")).contains("it would call AWS");
    }

    @Test
    void sdkVersion1GetsDummyKeysOrIsRefused() throws IOException, InterruptedException {
        assertPassed("Version1", 1);
        assertThat(run(directory.resolve("version1.log"), Map.of("AWS_ACCESS_KEY_ID", "AKIADEVELOPER"), "Version1"))
                .contains("failed: Version1", "Unset that variable");
    }

    @Test
    void failuresAreExplainedOnce() {
        assertThat(failure("Failing.faultWithoutHit")).contains("CheckFailedError", "PurgeQueue");
        assertThat(failure("Failing.exception"))
                .contains("a bug", "SendMessage")
                .containsOnlyOnce("/console/");
        assertThat(failure("Failing.check")).contains("deleted").containsOnlyOnce("/console/");
        assertThat(failure("WithoutQueueFile")).contains("missing.yaml is neither on the class path nor at");
    }

    @Test
    void aWarningIsPrintedOnceForTheTestThatCausedIt() {
        assertPassed("Warned", 2);
        String start = "Polyqueue warning in Warned.lacksAPolicy: AWS would not deliver messages from topic ";
        assertThat(lines("Polyqueue warning in "))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith(start + "unwelcome1"),
                        second -> assertThat(second).startsWith(start + "unwelcome2"));
    }

    @Test
    void accountsAreDeletedWithTheirOwners() {
        assertThat(lines("left: ")).isEmpty();
        assertThat(lines("deleted: ")).hasSize(11);
    }

    @Test
    void theApplicationStopsQuietlyBeforeTheServerDoes() {
        assertThat(output.substring(output.indexOf("exiting")).lines())
                .containsExactly("exiting", "the application has stopped before the server");
        assertThat(lines("process: "))
                .isNotEmpty()
                .noneMatch(line -> ProcessHandle.of(Long.parseLong(line.substring("process: ".length())))
                        .flatMap(process -> process.info().command()) // a zombie has none
                        .isPresent());
    }
}
