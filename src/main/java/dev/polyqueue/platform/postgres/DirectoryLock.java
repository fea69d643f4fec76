package dev.polyqueue.platform.postgres;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Locks a data directory for this process. The operating system releases the lock when the process ends, so a crash
 * leaves nothing to clean up.
 */
record DirectoryLock(Path file, FileChannel channel) implements AutoCloseable {

    static DirectoryLock acquire(Path directory) {
        DirectoryLock lock = open(directory, directory.resolve("lock"));
        if (!lock.isAcquired()) {
            String owner = lock.owner();
            lock.close();
            throw new EmbeddedPostgresException(
                    "The data directory " + directory + " is in use by another Polyqueue server (process " + owner
                            + "). Stop that server, or set POLYQUEUE_DATA_DIR to another directory.");
        }
        lock.writeOwner();
        return lock;
    }

    /** Whether a process is using the directory. */
    static boolean isHeld(Path directory) {
        try (DirectoryLock lock = open(directory, directory.resolve("lock"))) {
            return !lock.isAcquired();
        }
    }

    private static DirectoryLock open(Path directory, Path file) {
        try {
            Files.createDirectories(directory);
            return new DirectoryLock(file, FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw EmbeddedPostgresException.unusable(directory, file, e);
        }
    }

    private boolean isAcquired() {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false; // this JVM holds it
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot lock " + file, e);
        }
    }

    private void writeOwner() {
        try {
            channel.truncate(0);
            channel.write(StandardCharsets.US_ASCII.encode(
                    Long.toString(ProcessHandle.current().pid())));
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot write " + file, e);
        }
    }

    private String owner() {
        try {
            return Files.readString(file);
        } catch (IOException _) {
            return "unknown"; // where locks are mandatory, they prevent reading too
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // closing only releases the lock, which the end of the process does too
        }
    }
}
