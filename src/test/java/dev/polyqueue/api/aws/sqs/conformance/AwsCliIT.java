package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Scripts;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs {@code scripts/aws-cli.sh}, which uses every command of "aws sqs", on a server that checks their signatures.
 * Skipped if the AWS CLI is not installed.
 */
@Contract(
        value = {"1.8", "1.9", "2"},
        evidence = Evidence.OBSERVED)
@Order(1)
@Extended
class AwsCliIT {

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyAwsCliCommandWorks() throws IOException, InterruptedException {
        Scripts.assumeAwsCli();
        try (TestServer server =
                TestServer.start("polyqueue.aws.keys[0].id=123456789012", "polyqueue.aws.keys[0].secret=secret")) {
            assertThat(Scripts.run("aws-cli.sh", server.url())).contains("AWS CLI checks passed");
        }
    }
}
