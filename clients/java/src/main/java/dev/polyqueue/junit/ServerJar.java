package dev.polyqueue.junit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the server's executable jar: {@code POLYQUEUE_JAR}, or else the jar of this library's release. A library that
 * was built from a checkout has no release, and uses the jar that {@code scripts/install.sh} has installed.
 */
final class ServerJar {

    private ServerJar() {}

    static Path find() {
        Optional<String> configured = TestSettings.find("jar");
        if (configured.isPresent()) {
            return existing(Path.of(configured.get()), "Correct POLYQUEUE_JAR, or unset it");
        }
        Optional<ServerDownload> download = ServerDownload.ofThisRelease();
        if (download.isPresent()) {
            return owned(download.get().into(downloadDirectory(cacheDirectory()), System.err::println));
        }
        return installedIn(cacheDirectory());
    }

    static Path installedIn(Path cache) {
        Path jar = existing(
                cache.resolve("polyqueue.jar"),
                "Run scripts/install.sh in a Polyqueue checkout, or set POLYQUEUE_JAR, POLYQUEUE_IMAGE or"
                        + " POLYQUEUE_URL");
        owned(cache);
        return owned(jar);
    }

    /** The owner of a jar or of its directory decides what code runs, even after its checksum has been verified. */
    private static Path owned(Path path) {
        if (!isOwned(path)) {
            throw new IllegalStateException(path + " belongs to another user, so Polyqueue will not use it."
                    + " Set XDG_CACHE_HOME to a directory of your own, or POLYQUEUE_JAR to a jar that you trust");
        }
        return path;
    }

    /** Always true on Windows, where the user's profile is private. */
    private static boolean isOwned(Path path) {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return true;
        }
        try {
            Path probe = Files.createTempFile("polyqueue-", ".owner"); // works even if the user has no name
            try {
                return Files.getOwner(path).equals(Files.getOwner(probe));
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot check who owns " + path + ": " + e, e);
        }
    }

    private static Path existing(Path file, String advice) {
        Path jar = file.toAbsolutePath();
        if (!Files.isRegularFile(jar)) {
            throw new IllegalStateException("Cannot find the Polyqueue server jar at " + jar + ". " + advice);
        }
        return jar;
    }

    /** A temporary directory if the cache is another user's or cannot be written, as in many containers. */
    static Path downloadDirectory(Path cache) {
        Path entries = cache.resolve("entries");
        // The cache comes first, so that root creates nothing in another user's
        if (entries.isAbsolute() && createOwned(cache) && createOwned(entries) && Files.isWritable(entries)) {
            return entries;
        }
        try {
            Path temporary = Files.createTempDirectory("polyqueue-");
            Runtime.getRuntime()
                    .addShutdownHook(Thread.ofPlatform().unstarted(() -> deleteWithFiles(temporary.toFile())));
            return temporary;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write to " + entries + " or to a temporary directory", e);
        }
    }

    private static boolean createOwned(Path directory) {
        directory.toFile().mkdirs();
        return Files.isDirectory(directory) && isOwned(directory);
    }

    private static void deleteWithFiles(File directory) {
        for (File file : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
            file.delete();
        }
        directory.delete();
    }

    /** Must match the directory of the server's {@code UserCache}. */
    private static Path cacheDirectory() {
        boolean windows = System.getProperty("os.name").startsWith("Windows");
        String configured = System.getenv(windows ? "LOCALAPPDATA" : "XDG_CACHE_HOME");
        if (configured != null && !configured.isBlank()) {
            return Path.of(configured, "polyqueue");
        }
        String home = windows ? null : System.getenv("HOME");
        return Path.of(home == null || home.isBlank() ? System.getProperty("user.home") : home, ".cache", "polyqueue");
    }
}
