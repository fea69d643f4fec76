package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs {@code scripts/aws-cli.sh}, which uses every command of "aws sqs", on a server that checks their signatures. Skipped if the AWS CLI
 * is not installed.
 */
@Contract(
        value = {"1.8", "1.9", "2"},
        evidence = Evidence.OBSERVED)
@Order(1)
@Slow
class AwsCliIT {

    private record Outcome(int exit, String output) {}

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyCommandOfTheAwsCliWorks() throws IOException, InterruptedException {
        assumeTrue(works("bash", "-c", "aws --version"), "the AWS CLI is not installed");
        try (TestServer server =
                TestServer.start("polyqueue.aws.keys[0].id=123456789012", "polyqueue.aws.keys[0].secret=secret")) {
            Outcome outcome = run("bash", "scripts/aws-cli.sh", server.url());

            assertThat(outcome.exit()).as(outcome.output()).isZero();
            assertThat(outcome.output()).contains("checks of the AWS command line passed");
        }
    }

    /** Starting a command that is not installed throws an exception. */
    private static boolean works(String... command) throws InterruptedException {
        try {
            return run(command).exit() == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    private static Outcome run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(Arrays.asList(command))
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }
}
