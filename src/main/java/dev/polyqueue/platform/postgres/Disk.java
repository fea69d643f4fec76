package dev.polyqueue.platform.postgres;

import java.io.File;
import java.nio.file.Path;

/**
 * The disk of the bundled PostgreSQL and the limits derived from its size. All sizes are in bytes.
 *
 * @param data PostgreSQL's data directory
 * @param capacity the size of the database's files plus the free space, measured at startup
 * @param walSegmentSize the size of one write-ahead log (WAL) file
 */
public record Disk(Path data, long capacity, long walSegmentSize) {

    private static final long MIB = 1 << 20;

    static Disk of(Path data) {
        long segment = 0;
        for (File file : children(data.resolve("pg_wal").toFile())) {
            segment = Math.max(segment, file.length());
        }
        return new Disk(data, size(data.toFile()) + data.toFile().getUsableSpace(), segment);
    }

    /** The space that is free now. */
    public long free() {
        return data.toFile().getUsableSpace();
    }

    /**
     * The space that new messages must leave free, because PostgreSQL stops if it cannot write its WAL. Deleting a
     * message can write each of its pages to the WAL, and one purge step deletes up to a thousand messages of 1 MiB.
     */
    public long reserve() {
        return Math.min(capacity / 2, 2048 * MIB);
    }

    /** A soft limit: under load, the WAL grows into the reserve until a checkpoint catches up. */
    long maxWalSize() {
        return Math.max(Math.min(capacity / 16, 4096 * MIB), 2 * walSegmentSize);
    }

    /** PostgreSQL requires at least two segments. */
    long minWalSize() {
        return Math.max(maxWalSize() / 8, 2 * walSegmentSize);
    }

    private static long size(File file) {
        long size = file.length();
        for (File child : children(file)) {
            size += size(child);
        }
        return size;
    }

    private static File[] children(File directory) {
        File[] children = directory.listFiles();
        return children == null ? new File[0] : children;
    }
}
