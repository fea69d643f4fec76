package dev.polyqueue.resilience;

import dev.polyqueue.testing.TestDatabase;
import java.sql.SQLException;
import java.util.UUID;

/** Halts a server's transaction right after it has changed a row, with all its locks, until the test lets it continue. */
public final class Breakpoint implements AutoCloseable {

    private final HeldLock lock;

    /** @param event as in {@code CREATE TRIGGER}, such as {@code UPDATE ON fifo_delivery} */
    public Breakpoint(TestDatabase database, String event) throws SQLException {
        // Dropping a trigger would wait for the halted transaction, so it stays. A new key makes it harmless.
        long key = UUID.randomUUID().getMostSignificantBits() >>> 1;
        this.lock = new HeldLock(database, "SELECT pg_advisory_xact_lock(" + key + ")");
        Sql.run(database, """
                CREATE FUNCTION breakpoint_%1$d() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS
                $$ BEGIN PERFORM pg_advisory_xact_lock_shared(%1$d); RETURN NULL; END $$;
                CREATE TRIGGER breakpoint_%1$d AFTER %2$s FOR EACH ROW EXECUTE FUNCTION breakpoint_%1$d()
                """.formatted(key, event));
    }

    /** Waits until a transaction has halted, and returns the process id of its backend. */
    public int awaitHit() {
        return lock.awaitWaiter();
    }

    /** Lets this transaction and all later ones continue. */
    @Override
    public void close() throws SQLException {
        lock.close();
    }
}
