package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Runs {@code scripts/mns-node.sh}, which tests Alibaba's client for Node with signatures if npm can install it. */
@Extended
class NodeClientIT {

    private static final int NOT_AVAILABLE = 77;

    @Test
    @Contract(
            value = {"1.2", "1.3", "1.4", "1.5", "1.9", "2.5", "3.4", "3.9", "3.10", "7", "8.9", "8.16"},
            evidence = Evidence.OBSERVED)
    void theNodeClientUnderstandsEveryResponse() throws IOException, InterruptedException {
        try (TestServer server =
                TestServer.start("polyqueue.mns.keys[0].id=AKID", "polyqueue.mns.keys[0].secret=SECRET")) {
            Process script = TestEnvironment.process("bash", "scripts/mns-node.sh", server.url())
                    .redirectErrorStream(true)
                    .start();
            script.getOutputStream().close();
            String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int exit = script.waitFor();

            assumeTrue(exit != NOT_AVAILABLE, output);
            assertThat(exit).as(output).isZero();
            assertThat(output).contains("Node client checks passed");
        }
    }
}
