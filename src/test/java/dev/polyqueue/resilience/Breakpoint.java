package dev.polyqueue.resilience;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Halts a server's transaction right after it has changed a row, with all its locks, until the test lets it continue.
 */
public final class Breakpoint implements AutoCloseable {

    /** One for each node that the row may be on. */
    private final List<HeldLock> locks = new ArrayList<>();

    /** @param event as in {@code CREATE TRIGGER}, such as {@code UPDATE ON fifo_delivery} */
    public Breakpoint(TestDatabase database, String event) {
        this(database, event, "true");
    }

    /** @param condition selects the rows, such as {@code OLD.queue_id = 1} */
    public Breakpoint(TestDatabase database, String event, String condition) {
        this(database, "TRIGGER", event, condition);
    }

    /** Halts the transaction in its commit instead, which then completes even if the server has hung up. */
    public static Breakpoint atCommit(TestDatabase database, String event, String condition) {
        return new Breakpoint(database, "CONSTRAINT TRIGGER", event + " INITIALLY DEFERRED", condition);
    }

    private Breakpoint(TestDatabase database, String kind, String event, String condition) {
        // Dropping a trigger would wait for the halted transaction, so it stays. A new key makes it harmless.
        long key = UUID.randomUUID().getMostSignificantBits() >>> 1;
        Set<TestDatabase> nodes = new HashSet<>(database.messageNodes());
        nodes.add(database);
        for (TestDatabase node : nodes) {
            locks.add(new HeldLock(node, "SELECT pg_advisory_xact_lock(" + key + ")"));
        }
        database.createTriggers("""
                CREATE FUNCTION breakpoint_%1$d() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS
                $$ BEGIN PERFORM pg_advisory_xact_lock_shared(%1$d); RETURN NULL; END $$;
                CREATE %4$s breakpoint_%1$d AFTER %2$s FOR EACH ROW WHEN (%3$s) EXECUTE FUNCTION breakpoint_%1$d()
                """.formatted(key, event, condition, kind));
    }

    /** Waits until a transaction has halted, and returns the process id of its backend. */
    public int awaitHit() {
        return await("a transaction at the breakpoint")
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> locks.stream()
                                .flatMap(lock -> lock.waiter().stream())
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Lets this transaction and all later ones continue. */
    @Override
    public void close() {
        locks.forEach(HeldLock::close);
    }
}
