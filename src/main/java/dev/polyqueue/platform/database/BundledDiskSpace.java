package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.postgres.Disk;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.scheduling.annotation.Scheduled;

/** Refuses new messages before they fill the disk of the bundled PostgreSQL, and frees space when it is nearly full. */
final class BundledDiskSpace implements DiskSpace {

    private static final FailureLog failures = new FailureLog(BundledDiskSpace.class);
    private static final Duration VACUUM_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration RECENTLY = Duration.ofSeconds(5);
    private static final String DISK_FULL_STATE = "53100";

    private static final String VACUUM = "VACUUM delivery, fifo_delivery, payload, publication";

    /**
     * Estimates the space that deleted messages have left in these tables. PostgreSQL reuses such space, but returns it
     * to the file system only at the end of a file. The estimate is conservative: it assumes that 70 % of each file is
     * usable, that a row has 32 bytes of overhead, and that one of unknown width takes 2 kB, the size of a TOAST chunk.
     */
    private static final String REUSABLE_BYTES = """
            SELECT sum(greatest(0, 0.7 * pg_relation_size(file.oid) - file.reltuples * coalesce(width.bytes, 2048)))
                   AS reusable
            FROM pg_class message_table
            JOIN pg_class file ON file.oid IN (message_table.oid, message_table.reltoastrelid),
            LATERAL (SELECT 32 + sum(avg_width) AS bytes FROM pg_stats WHERE tablename = file.relname) width
            WHERE message_table.relname IN ('delivery', 'fifo_delivery', 'payload', 'publication')
            """;

    private final Disk disk;
    private final DatabaseStart database;
    private final DatabaseStatus status;

    /** Whether {@link #require} has found too little free space since space was last reclaimed. */
    private boolean shortOfSpace;

    private long reusableBytes;

    private volatile long selectionBytes;

    /** The {@link System#nanoTime} until which {@link #isAboutToRefuse} holds. */
    private volatile long tightUntil = System.nanoTime();

    BundledDiskSpace(Disk disk, DatabaseStart database, DatabaseStatus status) {
        this.disk = disk;
        this.database = database;
        this.status = status;
    }

    @Override
    public void require(long bytes) {
        long free = disk.free();
        if (!hasRoom(bytes, free)) {
            SQLException full = new SQLException(
                    "%d MB are free, and %d MB are reserved for receiving and deleting messages"
                            .formatted(free >> 20, disk.reserve() >> 20),
                    DISK_FULL_STATE);
            status.failed(Outage.DISK_FULL, full);
            throw new DataAccessResourceFailureException(full.getMessage(), full);
        }
    }

    /** Ends before the reserve begins, so that the archives are gone before a send is refused. */
    @Override
    public long spare() {
        return disk.free() + selectionsInReserve() - disk.reserve() / 8 * 9;
    }

    /**
     * Selections get an eighth of the reserve, and a quarter of what the archives could never use. Those need twice
     * their limit, because deleted rows take space too.
     */
    @Override
    public long roomForSelections(long archiveLimit) {
        long spareWithoutSelections = spare() + selectionBytes - selectionsInReserve();
        return lastingRoomForSelections() + Math.max(0, spareWithoutSelections / 2 - archiveLimit) / 2;
    }

    @Override
    public long lastingRoomForSelections() {
        return disk.reserve() / 8;
    }

    @Override
    public void selectionsTake(long bytes) {
        selectionBytes = bytes;
    }

    /** This space counts as free, so that neither the archives nor sends have less because of it. */
    private long selectionsInReserve() {
        return Math.min(selectionBytes, lastingRoomForSelections());
    }

    @Override
    public boolean isAboutToRefuse() {
        return System.nanoTime() - tightUntil < 0;
    }

    private synchronized boolean hasRoom(long bytes, long free) {
        long left = free + selectionsInReserve() - 2 * bytes; // written to a table and to the WAL
        if (left < disk.reserve() / 16 * 17) { // halfway between the end of the spare space and the reserve
            tightUntil = System.nanoTime() + RECENTLY.toNanos();
        }
        if (left >= disk.reserve()) {
            return true;
        }
        shortOfSpace = true;
        // The reusable space may be in a different table than the one being written, so keep most of the reserve free
        if (bytes < reusableBytes && left - selectionsInReserve() >= disk.reserve() / 8 * 7) {
            reusableBytes -= bytes;
            return true;
        }
        return false;
    }

    /**
     * Runs VACUUM and CHECKPOINT when space is short. PostgreSQL starts them itself only after more writes, which do
     * not happen while sends are refused.
     */
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void reclaim() {
        if (!needsReclaiming()) {
            return;
        }
        // Bypasses the pool, because VACUUM cannot run in a transaction
        try (Connection connection = database.database().connect("polyqueue vacuum", VACUUM_TIMEOUT)) {
            JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            jdbc.sql(VACUUM).update();
            jdbc.sql("CHECKPOINT").update();
            recordReclaimed(jdbc.sql(REUSABLE_BYTES)
                    .query((row, _) -> row.getLong("reusable"))
                    .single());
        } catch (SQLException | DataAccessException e) {
            failures.log(e, "Cannot reclaim disk space");
        }
    }

    private synchronized boolean needsReclaiming() {
        return shortOfSpace || disk.free() + selectionsInReserve() < disk.reserve();
    }

    private synchronized void recordReclaimed(long reusable) {
        shortOfSpace = false;
        reusableBytes = reusable;
    }
}
