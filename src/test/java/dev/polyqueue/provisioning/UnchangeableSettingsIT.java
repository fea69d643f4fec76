package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The warnings about declared values that an existing object cannot take. */
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Slow
class UnchangeableSettingsIT {

    private static final String DIFFERS = "differs from its declaration";

    @TempDir
    private Path folder;

    private Path file(String name, String text) {
        return QueueFileFixture.file(folder, name, text);
    }

    /** Applies a file, and returns what that has logged. */
    private String apply(String text, CapturedOutput output) {
        TestServer server = SharedServer.EXCLUSIVE.get();
        int before = output.length();
        QueueFileFixture.apply(server, file("q.yaml", text));
        return output.toString().substring(before);
    }

    @Test
    @UsesExclusiveServer
    void anOciQueueKeepsItsTypeAndFifoSettingsWithAWarning(CapturedOutput output) {
        String fifo = DocumentedExamples.ociFifo();
        String plain = "oci: {queues: [{displayName: %s, compartmentId: shop%s}]}";
        assertThat(apply(fifo, output)).contains("1 created");
        assertThat(apply(fifo.replace("true", "'TRUE'"), output) + apply(plain.formatted("orders", ""), output))
                .doesNotContain(DIFFERS, "Changed");

        assertThat(apply(fifo.replace("true", "FALSE").replace("600", "60") + "      timeoutInSeconds: 1", output))
                .contains("isContentBasedDedupEnabled is TRUE and cannot be changed to FALSE; delete the queue")
                .contains("deduplicationWindowSeconds is 600 and cannot be changed to 60;", "q.yaml:7:19")
                .contains("Changed OCI queue orders: timeoutInSeconds");
        assertThat(apply(plain.formatted("orders", ", queueType: STANDARD"), output))
                .contains("queueType is FIFO and cannot be changed to STANDARD;");
        assertThat(apply(fifo, output)).doesNotContain(DIFFERS);

        apply(plain.formatted("mails", ""), output);
        assertThat(apply(fifo.replace("orders", "mails"), output))
                .containsOnlyOnce(DIFFERS)
                .contains("queueType is STANDARD and cannot be changed to FIFO;");
    }

    @Test
    @UsesExclusiveServer
    void ignoredChangesToAPrimaryGroupGetAWarning(CapturedOutput output) {
        String file = "oci: {compartmentId: c, queues: [{displayName: q, capabilities: [{type: CONSUMER_GROUPS%s}]}]}";
        String primary = ", isPrimaryConsumerGroupEnabled: %s, primaryConsumerGroupDisplayName: %s,"
                + " primaryConsumerGroupDeadLetterQueueDeliveryCount: %s";
        String first = file.formatted(primary.formatted(true, "main", 2));
        assertThat(apply(first, output) + apply(first, output)).doesNotContain(DIFFERS);

        assertThat(apply(file.formatted(primary.formatted(false, "chief", 3)), output))
                .contains(
                        "OCI queue q " + DIFFERS + ": isPrimaryConsumerGroupEnabled is true, not false",
                        "primaryConsumerGroupDisplayName is main, not chief",
                        "primaryConsumerGroupDeadLetterQueueDeliveryCount is 2, not 3",
                        "UpdateConsumerGroup");
    }
}
