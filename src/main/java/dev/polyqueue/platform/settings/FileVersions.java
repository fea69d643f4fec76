package dev.polyqueue.platform.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to files by polling their attributes. File system notifications do not reach containers through every
 * kind of mount.
 */
public final class FileVersions {

    /**
     * @param id the file key, which changes when the file is replaced; null if the file system has none
     * @param bytes the file size, or -1 if the file does not exist
     */
    private record Version(@Nullable Object id, @Nullable FileTime modified, long bytes) {

        static Version of(Path path) {
            try {
                BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                return new Version(file.fileKey(), file.lastModifiedTime(), file.size());
            } catch (IOException _) {
                return new Version(null, null, -1);
            }
        }
    }

    private final Map<Path, Version> read = new HashMap<>();
    private Map<Path, Version> seen = Map.of();

    /** Records a file's version. Call this before reading the file. */
    public void add(Path path) {
        read.put(path, Version.of(path));
    }

    /**
     * Whether files have changed since they were read, and have been stable since the previous call. Waiting one call
     * avoids reading a half-written file.
     */
    public boolean haveChanged() {
        Map<Path, Version> now = new HashMap<>();
        read.keySet().forEach(path -> now.put(path, Version.of(path)));
        boolean stable = now.equals(seen);
        seen = now;
        return stable && !now.equals(read);
    }
}
