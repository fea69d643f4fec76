package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/sdk-coverage.py} with the SDKs in {@code scripts/requirements.txt}. */
@Slow
class SdkCoverageIT {

    @TempDir
    Path directory;

    @BeforeEach
    void needsThePackages() throws Exception {
        assumeTrue(run("python3 -c 'import botocore, oci, yaml'") == 0, "needs scripts/requirements.txt");
    }

    @Test
    void theDocumentsHaveEveryOperationAndRequestField() throws Exception {
        int status = run("python3 scripts/sdk-coverage.py");

        assertThat(status).as(Files.readString(directory.resolve("output"))).isZero();
    }

    @Test
    void whatTheyLackIsNamed() throws Exception {
        copyWithout("oci-queue.yaml", "maxInflightPerChannel|channelFilter|GetWorkRequest\\b");
        copyWithout("sqs.yaml", "ReceiveRequestAttemptId");

        assertThat(run("python3 scripts/sdk-coverage.py '" + directory + "'")).isOne();
        assertThat(Files.readAllLines(directory.resolve("output")))
                .contains(
                        "oci-queue.yaml lacks CreateQueue.fifoConfig.maxInflightPerChannel",
                        "oci-queue.yaml lacks GetMessages.channelFilter",
                        "oci-queue.yaml lacks GetWorkRequest",
                        "sqs.yaml lacks ReceiveMessage.ReceiveRequestAttemptId");
    }

    private void copyWithout(String document, String names) throws Exception {
        Files.writeString(
                directory.resolve(document),
                Files.readString(Path.of("openapi", document)).replaceAll(names, "other"));
    }

    private int run(String command) throws Exception {
        return TestEnvironment.process("bash", "-c", command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start()
                .waitFor();
    }
}
