package dev.polyqueue.engine.message.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.testing.PlainQueue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArchiveCostEstimatorTest {

    private static final long MIB = 1 << 20;

    private final Queue queue = PlainQueue.of(1, "orders");

    private static ArchiveCostEstimator archivingFor(Duration period) {
        return new ArchiveCostEstimator(new ArchivePolicy(period, MIB, DiskSpace.UNKNOWN, null));
    }

    @Test
    void theEstimateFollowsLargerMessagesAtOnceAndSmallerOnesSlowly() {
        ArchiveCostEstimator cost = archivingFor(Duration.ofDays(1));
        assertThat(cost.ofDeleting(queue, 500)).isGreaterThan(MIB);

        cost.delivered(queue, 10, 1_000);
        assertThat(cost.ofDeleting(queue, 500)).isEqualTo(50_000);

        cost.delivered(queue, 2, 2 * MIB);
        cost.delivered(queue, 0, 0);
        assertThat(cost.ofDeleting(queue, 3)).isEqualTo(3 * MIB);

        cost.delivered(queue, 1, 100);
        assertThat(cost.ofDeleting(queue, 1)).isBetween(MIB / 2, MIB - 1);
    }

    @Test
    void aDeletionCostsNothingWithoutAnArchive() {
        ArchiveCostEstimator cost = archivingFor(Duration.ZERO);
        cost.delivered(queue, 1, MIB);

        assertThat(cost.ofDeleting(queue, 1)).isZero();
    }

    @Test
    void theEstimateCountsTowardTheBatch() {
        assertThat(new SettleJob(queue, List.of(), null, ReceiptRule.IN_FLIGHT, MIB, _ -> {}).bytes())
                .isEqualTo(MIB);
    }
}
