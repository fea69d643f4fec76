package dev.polyqueue.api.oci.conformance;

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

/** Runs {@code scripts/oci-node.sh}, which tests with Oracle's SDK for Node.js if npm can install it. */
@Extended
class NodeClientIT {

    private static final int SDK_UNAVAILABLE = 77;

    @Test
    @Contract(
            value = {"1.1", "1.3", "1.5", "1.6", "1.7", "2.1", "3.1", "7.8", "7.15", "7.23"},
            evidence = Evidence.OBSERVED)
    void theOciSdkForNodeUnderstandsEveryResponse() throws IOException, InterruptedException {
        Process script = TestEnvironment.process(
                        "bash", "scripts/oci-node.sh", TestServer.shared().url())
                .redirectErrorStream(true)
                .start();
        script.getOutputStream().close();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int exit = script.waitFor();

        assumeTrue(exit != SDK_UNAVAILABLE, output);
        assertThat(exit).as(output).isZero();
        assertThat(output).contains("Node client checks passed");
    }
}
