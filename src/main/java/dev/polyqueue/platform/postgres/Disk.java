package dev.polyqueue.platform.postgres;

import java.io.File;
import java.nio.file.Path;

/**
 * The disk of the bundled PostgreSQL, and how it is divided. All sizes are in bytes.
 *
 * @param data PostgreSQL's data directory
 * @param capacity what the database could take at its start: its own files and the free space
 * @param walSegmentSize the size of one file of the write-ahead log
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
     * The space that new messages must leave free, because PostgreSQL stops if it cannot write its log. Deleting a message
     * can log each of its pages, and one step of a purge deletes up to a thousand messages of 1 MiB.
     */
    public long reserve() {
        return Math.min(capacity / 2, 2048 * MIB);
    }

    /** A soft limit: under load, the log grows into the reserve until a checkpoint catches up. */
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
