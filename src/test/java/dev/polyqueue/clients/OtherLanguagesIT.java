package dev.polyqueue.clients;

import static dev.polyqueue.junit.Events.published;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.error;
import static dev.polyqueue.junit.Requests.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs the tests of the clients for pytest and Node, and compares their texts with those of the Java client. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Order(1)
@ResourceLock(TestServer.COMMON_NAMES)
@Slow
class OtherLanguagesIT {

    static final String HAS_PYTEST =
            "python3 -c 'import sys, pytest; assert sys.version_info >= (3, 14) and pytest.version_tuple >= (8,)'";
    static final String HAS_NODE = "node --eval 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)'";

    private static final String PYTEST = "python3 -m pytest -q -p pytest_polyqueue -p no:cacheprovider";
    private static final String IMPORTS = "import alibabacloud_mns_open20220119, boto3, celery, mns, moto, oci, xdist";

    private static final String QUEUES = """
            sqs: {queues: [{name: alike}]}
            oci:
              queues:
                - {displayName: jobs, compartmentId: shop, capabilities: [{type: CONSUMER_GROUPS}], consumerGroups: [{displayName: audit}]}
            """;

    /** The same mistakes in each language. */
    private static final List<Consumer<Polyqueue>> IN_JAVA = List.of(
            p -> p.expect(sent("alike").field("order.id", 42).attribute("color", "red"), Duration.ZERO),
            p -> p.expect(sent("alike").bodyContains("a&b ü").exactly(2), Duration.ZERO),
            p -> p.expect(
                    sent("alike")
                            .field("id", "42")
                            .field("paid", false)
                            .attribute("n", 1)
                            .raw(),
                    Duration.ZERO),
            p -> p.expect(sent("alike").allowPending(), Duration.ZERO),
            p -> p.expect(sent("alkie"), Duration.ZERO),
            p -> p.expect(published("nope"), Duration.ZERO),
            p -> p.expect(request("DeleteMessage").queue("alike").failed(), Duration.ZERO),
            p -> p.awaitIdle("alkie", Duration.ZERO),
            p -> p.inject(error("DeleteMessage").queue("alike")).awaitHits(1, Duration.ZERO),
            p -> p.inject(error("Publish").topic("nope")).awaitHits(1, Duration.ZERO),
            p -> p.expect(request("Publish").topic("nope"), Duration.ZERO),
            p -> p.awaitIdle("jobs", "adit", Duration.ZERO),
            p -> p.expect(request("GetMessages").queue("jobs").consumerGroup("audit"), Duration.ZERO),
            p -> p.inject(error("GetMessages").queue("jobs").consumerGroup("audit"))
                    .awaitHits(1, Duration.ZERO),
            p -> p.inject(error("DeleteMesage")),
            p -> p.queueUrl("alkie"));

    private static final String IN_PYTHON = """
            import os, sys
            from pytest_polyqueue import Polyqueue

            with Polyqueue(os.environ["POLYQUEUE_URL"], queues=sys.argv[1]) as p:
                for mistake in (
                    lambda: p.expect("alike", "sent", fields={"order.id": 42}, attributes={"color": "red"}, wait=0),
                    lambda: p.expect("alike", "sent", body_contains="a&b ü", exactly=2, wait=0),
                    lambda: p.expect("alike", fields={"id": "42", "paid": False}, attributes={"n": 1}, raw=True, wait=0),
                    lambda: p.expect("alike", allow_pending=True, wait=0),
                    lambda: p.expect("alkie", "sent", wait=0),
                    lambda: p.expect(topic="nope", wait=0),
                    lambda: p.expect_request("DeleteMessage", queue="alike", outcome="failed", wait=0),
                    lambda: p.await_idle("alkie", wait=0),
                    lambda: p.inject("DeleteMessage", queue="alike", error=True).await_hit(wait=0),
                    lambda: p.inject("Publish", topic="nope", error=True).await_hit(wait=0),
                    lambda: p.expect_request("Publish", topic="nope", wait=0),
                    lambda: p.await_idle("jobs", consumer_group="adit", wait=0),
                    lambda: p.expect_request("GetMessages", queue="jobs", consumer_group="audit", wait=0),
                    lambda: p.inject("GetMessages", queue="jobs", consumer_group="audit", error=True).await_hit(wait=0),
                    lambda: p.inject("DeleteMesage", error=True),
                    lambda: p.queue_url("alkie"),
                ):
                    try:
                        mistake()
                    except AssertionError as error:
                        print(f"failed check: {error}")
                    except ValueError as error:
                        print(f"wrong call: {error}")
            """;

    private static final String IN_NODE = """
            const { CheckFailed, createAccount } = require(process.cwd());
            const p = createAccount({ queues: process.argv[2] });
            const wait = '0s';
            (async () => {
              for (const mistake of [
                () => p.expect('alike', 'sent', { fields: { 'order.id': 42 }, attributes: { color: 'red' }, wait }),
                () => p.expect('alike', 'sent', { bodyContains: 'a&b ü', exactly: 2, wait }),
                () => p.expect('alike', { fields: { id: '42', paid: false }, attributes: { n: 1 }, raw: true, wait }),
                () => p.expect('alike', { allowPending: true, wait }),
                () => p.expect('alkie', 'sent', { wait }),
                () => p.expect({ topic: 'nope' }, { wait }),
                () => p.expectRequest('DeleteMessage', { queue: 'alike', outcome: 'failed', wait }),
                () => p.awaitIdle('alkie', { wait }),
                async () => (await p.inject('DeleteMessage', { queue: 'alike', error: true })).awaitHit({ wait }),
                async () => (await p.inject('Publish', { topic: 'nope', error: true })).awaitHit({ wait }),
                () => p.expectRequest('Publish', { topic: 'nope', wait }),
                () => p.awaitIdle('jobs', { consumerGroup: 'adit', wait }),
                () => p.expectRequest('GetMessages', { queue: 'jobs', consumerGroup: 'audit', wait }),
                async () => (await p.inject('GetMessages', { queue: 'jobs', consumerGroup: 'audit', error: true })).awaitHit({ wait }),
                () => p.inject('DeleteMesage', { error: true }),
                async () => p.queueUrl('alkie'),
              ]) {
                await mistake().catch((error) => {
                  if (error instanceof CheckFailed) console.log(`failed check: ${error.message}`);
                  if (error instanceof TypeError) console.log(`wrong call: ${error.message}`);
                });
              }
              p.close();
            })();
            """;

    @TempDir
    Path directory;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Extended
    void thePytestPluginWorks() throws Exception {
        assumeInstalled("python", HAS_PYTEST + " && python3 -c '%s' # see scripts/requirements.txt".formatted(IMPORTS));
        output("python", PYTEST + " --ignore tests/test_clouds.py --ignore tests/test_workers.py");
    }

    /** These two tests of access are in the gate, unlike the rest of the clients' tests. */
    @Test
    void pytestReachesNoRealCloud() throws Exception {
        assumeInstalled("python", HAS_PYTEST + " && python3 -c '%s' # see scripts/requirements.txt".formatted(IMPORTS));
        output("python", PYTEST + " tests/test_clouds.py tests/test_workers.py");
    }

    @Test
    void nodeReachesNoRealCloud() throws Exception {
        assumeInstalled("node", HAS_NODE + " && test -d node_modules/jest # npm ci installs it");
        output("node", "node --test test/clouds.test.js");
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Extended
    void theNodePackageWorks() throws Exception {
        assumeInstalled("node", HAS_NODE + " && test -d node_modules/jest # npm ci installs it");
        output("node", "node --test --test-reporter=dot $(ls test/*.test.js | grep -v /clouds.test.js)");
    }

    /** pip would keep the installed client if a new wheel had its version. */
    @Test
    void aWheelsVersionChangesWithItsCode() throws Exception {
        assumeInstalled("python", HAS_PYTEST);
        Path copy = directory.resolve("python");
        String build = "python3 ../../scripts/build-wheel.py '%s' '%s'".formatted(copy, directory);
        String first = output("python", "cp -R . '%s' && %s".formatted(copy, build));
        assertThat(output("python", build)).isEqualTo(first);

        Files.writeString(copy.resolve("pytest_polyqueue/added.py"), "");

        assertThat(output("python", build)).contains(".whl").isNotEqualTo(first);
    }

    @Test
    void pythonExplainsMistakesAsJavaDoes() throws Exception {
        assumeInstalled("python", HAS_PYTEST);
        assertExplainedAsInJava("python", "python3", IN_PYTHON);
    }

    @Test
    void nodeExplainsMistakesAsJavaDoes() throws Exception {
        assumeInstalled("node", HAS_NODE);
        assertExplainedAsInJava("node", "node", IN_NODE);
    }

    private void assertExplainedAsInJava(String client, String program, String script) throws Exception {
        Path file = Files.writeString(directory.resolve("mistakes"), script);
        Path queues = Files.writeString(directory.resolve("queues.yaml"), QUEUES);

        String texts = output(client, "%s '%s' '%s'".formatted(program, file, queues));

        assertThat(withoutNumbers(texts)).isEqualTo(withoutNumbers(textsInJava()));
    }

    private static String textsInJava() {
        Polyqueue polyqueue =
                Polyqueue.createAccount(URI.create(TestServer.shared().url()), QUEUES);
        StringBuilder texts = new StringBuilder();
        try {
            for (Consumer<Polyqueue> mistake : IN_JAVA) {
                Throwable thrown = catchThrowable(() -> mistake.accept(polyqueue));
                assertThat(thrown).isInstanceOfAny(AssertionError.class, IllegalArgumentException.class);
                texts.append(thrown instanceof AssertionError ? "failed check: " : "wrong call: ");
                texts.append(thrown.getMessage()).append('\n');
            }
        } finally {
            polyqueue.deleteAccount();
        }
        return texts.toString();
    }

    /** Accounts, faults and cursors have other numbers each time. */
    private static String withoutNumbers(String text) {
        return text.replaceAll("\\d{12}|(?<=[Ff]ault |after=)\\d+", "#");
    }

    private void assumeInstalled(String client, String check) throws IOException, InterruptedException {
        assumeTrue(run(client, check) == 0, check + " fails");
    }

    /** Returns what a command prints. It must succeed. */
    private String output(String client, String command) throws IOException, InterruptedException {
        int status = run(client, command);
        String output = Files.readString(directory.resolve("output"));
        assertThat(status).as("%s, which printed %s", command, output).isZero();
        return output;
    }

    private int run(String client, String command) throws IOException, InterruptedException {
        Path project = Path.of("clients", client).toAbsolutePath();
        ProcessBuilder builder = TestEnvironment.process("bash", "-c", command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().put("POLYQUEUE_URL", TestServer.shared().url());
        builder.environment().put("PYTHONPATH", project.toString());
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        builder.environment().put("PYTHONUTF8", "1");
        builder.environment().put("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1");
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            return process.waitFor();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
