package dev.polyqueue.platform.database;

import dev.polyqueue.platform.postgres.Disk;
import java.util.Optional;

/** Provides a database: starts the bundled one or waits for an external one. */
interface DatabaseSource extends AutoCloseable {

    /** Blocks until the database accepts connections. */
    Database open() throws InterruptedException;

    /** The disk of the open database, if it is on this machine. */
    default Optional<Disk> disk() {
        return Optional.empty();
    }

    /** Stops the database if {@link #open} has started it. */
    @Override
    default void close() {}
}
