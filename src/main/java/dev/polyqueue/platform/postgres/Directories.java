package dev.polyqueue.platform.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** File system helpers for the bundled PostgreSQL. */
final class Directories {

    private Directories() {}

    /** Creates a directory that all users may enter, regardless of the umask. */
    static void create(Path directory) throws IOException {
        Files.createDirectories(directory);
        setPermissions(directory, "rwxr-xr-x");
    }

    /** Makes a directory tree accessible to its owner only. */
    static void makePrivate(Path top) throws IOException {
        for (Path path : list(top)) {
            setPermissions(path, Files.isDirectory(path) ? "rwx------" : "rw-------");
        }
    }

    /** Returns a directory and everything in it, with each directory before its content. */
    static List<Path> list(Path top) throws IOException {
        try (Stream<Path> tree = Files.walk(top)) {
            return tree.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    static void setPermissions(Path path, String permissions) throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
        }
    }
}
