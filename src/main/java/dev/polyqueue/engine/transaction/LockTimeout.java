package dev.polyqueue.engine.transaction;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Changes how long the current transaction waits for locks. */
@Component
public class LockTimeout {

    private final JdbcClient jdbc;

    LockTimeout(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Applies the lock timeout of a batch, if it has one of its own. */
    public void applyTo(Batch<?> batch) {
        if (batch.lockTimeout() != null) {
            // Citus would not pass set_config on to other nodes
            jdbc.sql("SET LOCAL lock_timeout = "
                            + Math.max(1, batch.lockTimeout().toMillis()))
                    .update();
        }
    }
}
