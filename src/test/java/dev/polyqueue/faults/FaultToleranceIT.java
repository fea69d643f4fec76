package dev.polyqueue.faults;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Slow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The fault test on one PostgreSQL server. {@link FaultRuns} says how to choose its seeds and its length. */
@Order(1)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
@Slow
class FaultToleranceIT {

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // the length is a setting, and every wait has its own deadline
    void noFaultBreaksARule() throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start(DataDirectory.fresh())) {
            new FaultRuns(Fault.ON_POSTGRES)
                    .run(seed -> new PostgresStorage(postgres, "seed_" + Long.toUnsignedString(seed)));
        }
    }
}
