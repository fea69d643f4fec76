package dev.polyqueue.engine.message.archive;

import dev.polyqueue.engine.transaction.DiskSpace;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Tells a lack of disk space that is worth archived messages from a dip, such as the WAL's before a checkpoint. */
final class DiskShortage {

    static final Duration GRACE = Duration.ofMinutes(1);

    private final DiskSpace disk;
    private final LongSupplier nanoTime;

    private long lastHadRoom;

    DiskShortage(DiskSpace disk, LongSupplier nanoTime) {
        this.disk = disk;
        this.nanoTime = nanoTime;
        this.lastHadRoom = nanoTime.getAsLong();
    }

    /** Whether space is short, and either sends need it now or it has been short for a while. Call it regularly. */
    synchronized boolean isSerious() {
        long now = nanoTime.getAsLong();
        if (disk.spare() >= 0) {
            lastHadRoom = now;
            return false;
        }
        return disk.isAboutToRefuse() || now - lastHadRoom >= GRACE.toNanos();
    }
}
