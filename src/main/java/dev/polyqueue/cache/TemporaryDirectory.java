package dev.polyqueue.cache;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** The directory of a server whose data is thrown away. It holds PostgreSQL's programs as well as its data. */
public final class TemporaryDirectory {

    private TemporaryDirectory() {}

    /**
     * Creates a directory in {@code java.io.tmpdir} or, if that is mounted {@code noexec}, in the user's cache. The
     * cache is only the second choice because it is private, and under root, PostgreSQL may run as another user.
     *
     * @return an absolute path
     */
    public static Path create(String prefix) throws IOException {
        Path directory = createForData(prefix);
        Optional<UserCache> cache =
                !isPosix(directory) || allowsPrograms(directory) ? Optional.empty() : UserCache.open();
        if (cache.isEmpty()) {
            return directory;
        }
        Files.delete(directory);
        return openToOthers(Files.createTempDirectory(cache.get().directory(), prefix));
    }

    /** Like {@link #create}, but always in {@code java.io.tmpdir}, because no program will run from it. */
    public static Path createForData(String prefix) throws IOException {
        return openToOthers(Files.createTempDirectory(prefix));
    }

    private static Path openToOthers(Path directory) throws IOException {
        if (isPosix(directory)) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return directory.toAbsolutePath();
    }

    private static boolean isPosix(Path directory) {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static boolean allowsPrograms(Path directory) throws IOException {
        Path probe = Files.createFile(directory.resolve("probe"));
        try {
            return Files.isExecutable(
                    Files.setPosixFilePermissions(probe, PosixFilePermissions.fromString("rwx------")));
        } finally {
            Files.delete(probe);
        }
    }
}
