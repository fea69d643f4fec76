package dev.polyqueue.engine.message.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.transaction.DiskSpace;
import org.junit.jupiter.api.Test;

class DiskShortageTest {

    private long spare = -1;
    private boolean sendsAreAtRisk;
    private long nanos;

    private final DiskShortage shortage = new DiskShortage(
            new DiskSpace() {
                @Override
                public void require(long bytes) {}

                @Override
                public long spare() {
                    return spare;
                }

                @Override
                public boolean isAboutToRefuse() {
                    return sendsAreAtRisk;
                }
            },
            () -> nanos);

    @Test
    void aShortageIsSeriousOnceItHasLastedWithoutABreak() {
        nanos += DiskShortage.GRACE.toNanos() - 1;
        assertThat(shortage.isSerious()).isFalse();
        spare = 0;
        assertThat(shortage.isSerious()).isFalse();

        spare = -1;
        nanos += DiskShortage.GRACE.toNanos() - 1;
        assertThat(shortage.isSerious()).isFalse();
        nanos++;
        assertThat(shortage.isSerious()).isTrue();
    }

    @Test
    void sendsDoNotWaitForThat() {
        sendsAreAtRisk = true;
        assertThat(shortage.isSerious()).isTrue();

        spare = 0;
        assertThat(shortage.isSerious()).isFalse();
    }
}
