package dev.polyqueue.engine.message.archive;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class EvictionPlanTest {

    private static final Map<String, Long> SIZES = Map.of("quiet", 10L, "busy", 100L, "busiest", 200L);

    @Test
    void nothingGoesWithinTheLimit() {
        assertThat(EvictionPlan.of(SIZES, 310)).isEmpty();
    }

    @Test
    void theLargestGivesWayAloneUntilItIsNoLargerThanTheNext() {
        assertThat(EvictionPlan.of(SIZES, 210)).containsExactly(entry("busiest", 100L));
        assertThat(EvictionPlan.of(SIZES, 110)).containsExactly(entry("busiest", 150L), entry("busy", 50L));
    }

    @Test
    void everythingGoesWithoutAnyRoom() {
        assertThat(EvictionPlan.of(SIZES, 0)).isEqualTo(SIZES);
    }
}
