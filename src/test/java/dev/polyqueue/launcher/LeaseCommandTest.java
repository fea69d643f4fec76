package dev.polyqueue.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaseCommandTest {

    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";
    private static final String LOWER_THRESHOLDS = "-XX:CompileThresholdScaling=0.1";

    @Test
    void theServerCompilesSoonerUnlessItsCacheCanHoldProfiles() {
        assertThat(LeaseCommand.jvmOptions(17)).contains(QUICK_COMPILER, LOWER_THRESHOLDS);
        assertThat(LeaseCommand.jvmOptions(24)).contains(QUICK_COMPILER, LOWER_THRESHOLDS);
        assertThat(LeaseCommand.jvmOptions(25)).contains(QUICK_COMPILER).doesNotContain(LOWER_THRESHOLDS);
    }
}
