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
            return download.get().into(downloadDirectory(cacheDirectory()), System.err::println);
        }
        return existing(
                cacheDirectory().resolve("polyqueue.jar"),
                "Run scripts/install.sh in a checkout of Polyqueue, or set POLYQUEUE_JAR, POLYQUEUE_IMAGE or"
                        + " POLYQUEUE_URL");
    }

    private static Path existing(Path file, String advice) {
        Path jar = file.toAbsolutePath();
        if (!Files.isRegularFile(jar)) {
            throw new IllegalStateException("There is no Polyqueue server at " + jar + ". " + advice);
        }
        return jar;
    }

    /** A temporary directory if the cache cannot be used, as for a user without a home directory in a container. */
    static Path downloadDirectory(Path cache) {
        Path entries = cache.resolve("entries");
        if (entries.isAbsolute()) {
            entries.toFile().mkdirs();
            if (Files.isDirectory(entries) && Files.isWritable(entries)) {
                return entries;
            }
        }
        try {
            Path temporary = Files.createTempDirectory("polyqueue-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteWithFiles(temporary.toFile())));
            return temporary;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write to " + entries + ", nor to a temporary directory", e);
        }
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
