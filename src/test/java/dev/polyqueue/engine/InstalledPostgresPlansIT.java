package dev.polyqueue.engine;

import dev.polyqueue.resilience.InstalledPostgres;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.condition.DisabledIf;

/**
 * The plans on the operating system's PostgreSQL, which on Debian 12 is the oldest that we support. The bundled one's
 * skip scan can hide a cost.
 */
@Extended
@DisabledIf(value = "dev.polyqueue.testing.PostgresChoice#isCitus", disabledReason = "Nothing is distributed here")
class InstalledPostgresPlansIT extends PlansIT {

    private InstalledPostgres postgres;
    private int databases;

    @Override
    TestServer startServer() throws Exception {
        postgres = new InstalledPostgres();
        return TestServer.on(postgres.create("plans"));
    }

    @Override
    TestDatabase newDatabaseWithTables() throws Exception {
        return TestPostgres.withTables(postgres.create("plans_" + ++databases));
    }

    @Override
    @AfterAll
    void stop() throws Exception {
        if (postgres != null) {
            try {
                super.stop();
            } finally {
                postgres.stop();
            }
        }
    }

    /** Not a test here, because this PostgreSQL has no Citus. */
    @Override
    void citusRunsAStatementForOneQueueAsOneTask(String statement) {}

    /** Not a test here, because it needs PostgreSQL 16, and is about no plan. */
    @Override
    void noResultChangesWhenAMigrationAddsAColumn() {}
}
