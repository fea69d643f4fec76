package dev.polyqueue.platform.postgres;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of the bundled server. As command-line options they override its configuration file. */
final class ServerOptions {

    private static final long GIB = 1L << 30;

    private ServerOptions() {}

    /** No option has a space or a quote, because on Windows they pass through a shell. */
    static List<String> of(Disk disk, int port, boolean durable) {
        return Stream.concat(
                        settings(disk, port, durable).stream(),
                        syncMethod(System.getProperty("os.name"), durable).stream())
                .flatMap(setting -> Stream.of("-c", setting))
                .toList();
    }

    /** @param system as in the property {@code os.name} */
    static Optional<String> syncMethod(String system, boolean durable) {
        if (system.equals("Linux")) {
            // makes recovery after a crash flush all files with one system call: file by file it takes seconds
            return Optional.of("recovery_init_sync_method=syncfs");
        }
        // Elsewhere, the default can leave a commit in the drive's cache. See "Reliability" in PostgreSQL's manual
        if (durable && system.startsWith("Mac")) {
            return Optional.of("wal_sync_method=fsync_writethrough");
        }
        return durable && system.startsWith("Windows") ? Optional.of("wal_sync_method=fsync") : Optional.empty();
    }

    private static List<String> settings(Disk disk, int port, boolean durable) {
        return List.of(
                // reachable from this machine only
                "listen_addresses=127.0.0.1",
                "port=" + port,
                "unix_socket_directories=",
                "max_connections=150",
                "max_logical_replication_workers=0",
                // without the first two, commits still survive a crash of PostgreSQL, but not one of the machine
                "fsync=" + (durable ? "on" : "off"),
                "full_page_writes=" + (durable ? "on" : "off"),
                "synchronous_commit=on",
                // infrequent checkpoints write fewer full-page images, and recycling saves creating WAL segments
                "wal_recycle=on",
                "wal_buffers=16MB",
                "min_wal_size=" + (disk.minWalSize() >> 20) + "MB",
                "max_wal_size=" + (disk.maxWalSize() >> 20) + "MB",
                "checkpoint_timeout=15min",
                "wal_compression=off",
                "log_checkpoints=off",
                // queues run short statements on an index whose first entries are constantly deleted
                "shared_buffers=" + sharedBuffers(totalMemory()),
                "jit=off",
                "random_page_cost=1.1",
                "autovacuum_naptime=5s",
                "idle_in_transaction_session_timeout=30s",
                // keeps message bodies out of the log
                "log_min_error_statement=panic",
                "log_timezone=UTC",
                "timezone=UTC");
    }

    /** A small cache is enough for both ends of an index and recent pages; the system caches the rest. */
    static String sharedBuffers(long totalMemory) {
        if (totalMemory >= 8 * GIB) {
            return "192MB";
        }
        return totalMemory >= GIB ? "128MB" : "48MB";
    }

    private static long totalMemory() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }
}
