package dev.polyqueue.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IdleHeapTest {

    private static final List<String> SHRINKING = List.of("10", "30", "3000");
    private static final List<String> DEFAULTS = List.of("40", "70", "0");

    private final HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final IdleHeap heap = new IdleHeap();

    @AfterEach
    void restoreTheDefaults() {
        heap.adapt(false);
    }

    @Test
    void theHeapIsKeptSmallOnlyUntilTheLoadReturns() {
        heap.adapt(true);
        assertThat(options()).isEqualTo(SHRINKING);

        heap.adapt(false);
        assertThat(options()).isEqualTo(DEFAULTS);
    }

    @Test
    void anIdleServerCollectsForAWhileAndThenOnlyNowAndThen() {
        idleFor(IdleHeap.SHRINKING_CHECKS);
        assertThat(options()).isEqualTo(SHRINKING);

        idleFor(IdleHeap.CHECKS_PER_ROUND - IdleHeap.SHRINKING_CHECKS);
        assertThat(options()).isEqualTo(DEFAULTS);

        idleFor(1);
        assertThat(options()).isEqualTo(SHRINKING);
    }

    private void idleFor(int checks) {
        for (int i = 0; i < checks; i++) {
            heap.adapt(true);
        }
    }

    private List<String> options() {
        return Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio", "G1PeriodicGCInterval")
                .map(name -> jvm.getVMOption(name).getValue())
                .toList();
    }
}
