package dev.polyqueue.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.faults.Schedule.Step;
import org.junit.jupiter.api.Test;

class ScheduleTest {

    @Test
    void theSeedDeterminesTheSchedule() {
        assertThat(Schedule.of(7, Fault.ON_POSTGRES).steps())
                .isEqualTo(Schedule.of(7, Fault.ON_POSTGRES).steps())
                .isNotEqualTo(Schedule.of(8, Fault.ON_POSTGRES).steps());
    }

    @Test
    void everyScheduleHasEveryFaultAndOneToThreeServers() {
        for (long seed = 0; seed < 200; seed++) {
            Schedule schedule = Schedule.of(seed, Fault.ON_POSTGRES);
            assertThat(schedule.steps()).extracting(Step::fault).containsExactlyInAnyOrderElementsOf(Fault.ON_POSTGRES);
            int servers = 1;
            for (Step step : schedule.steps()) {
                assertThat(step.server()).isLessThan(servers);
                if (step.fault() == Fault.PAUSE_DURING_JOIN) {
                    assertThat(servers).isOne();
                }
                servers += step.fault().addedServers();
                assertThat(servers).isBetween(1, 3);
            }
        }
    }
}
