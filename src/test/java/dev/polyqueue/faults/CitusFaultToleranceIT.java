package dev.polyqueue.faults;

import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.Slow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/** The fault test with servers on different nodes of a Citus cluster, and with the faults of its workers too. */
@Slow
@Isolated("it crashes the nodes of the cluster that all tests use")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
class CitusFaultToleranceIT {

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // the length is a setting, and every wait has its own deadline
    void noFaultBreaksARule() throws Exception {
        CitusCluster citus = CitusCluster.get();
        new FaultRuns(Fault.ON_CITUS).run(seed -> new CitusStorage(citus, seed));
    }
}
