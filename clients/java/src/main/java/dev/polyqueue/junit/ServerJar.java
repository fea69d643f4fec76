package dev.polyqueue.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.JarEntry;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the server's executable jar. This library depends on an artifact that contains only that jar. Java cannot run a
 * nested jar, so it is copied to the user's cache directory once. The server deletes the copy after 30 days without
 * use, like its own cache entries.
 */
final class ServerJar {

    private static final String RESOURCE = "/polyqueue.jar";

    private ServerJar() {}

    static Path find() {
        return TestSettings.find("jar").map(ServerJar::existing).orElseGet(ServerJar::embedded);
    }

    private static Path existing(String name) {
        Path jar = Path.of(name).toAbsolutePath();
        if (!Files.isRegularFile(jar)) {
            throw new IllegalStateException("POLYQUEUE_JAR is " + jar + ", but there is no such file");
        }
        return jar;
    }

    private static Path embedded() {
        URL resource = ServerJar.class.getResource(RESOURCE);
        try {
            if (resource == null || !(resource.openConnection() instanceof JarURLConnection entry)) {
                throw new IllegalStateException("The server, dev.polyqueue:polyqueue:jar:embedded, is not on the class"
                        + " path. Do not exclude it, or set POLYQUEUE_URL, POLYQUEUE_IMAGE or POLYQUEUE_JAR");
            }
            Path jar = cached(entry);
            if (jar == null) {
                jar = Files.createTempFile("polyqueue-", ".jar");
                jar.toFile().deleteOnExit();
                copy(entry, jar);
            }
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot unpack " + resource + ": " + e, e);
        }
    }

    /** Null if the cache cannot be used, as for a user without a home directory in a container. */
    private static @Nullable Path cached(JarURLConnection entry) {
        Path entries = cacheDirectory().resolve("entries");
        if (!entries.isAbsolute()) {
            return null;
        }
        try {
            JarEntry original = entry.getJarEntry();
            Path jar = Files.createDirectories(entries)
                    .resolve("embedded-" + Long.toHexString(original.getCrc()) + ".jar");
            if (!Files.exists(jar) || checksum(jar) != original.getCrc()) {
                copyAtomically(entry, jar);
            }
            return jar.toFile().setLastModified(System.currentTimeMillis()) ? jar : null;
        } catch (IOException e) {
            return null;
        }
    }

    private static long checksum(Path file) throws IOException {
        try (CheckedInputStream content = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            content.transferTo(OutputStream.nullOutputStream());
            return content.getChecksum().getValue();
        }
    }

    private static void copy(JarURLConnection entry, Path file) throws IOException {
        try (InputStream content = entry.getInputStream();
                OutputStream copy = Files.newOutputStream(file)) {
            content.transferTo(copy);
        }
    }

    /** Copies to a temporary file and renames it, because other JVMs may be doing the same. */
    private static void copyAtomically(JarURLConnection entry, Path jar) throws IOException {
        Path incomplete = Files.createTempFile(jar.getParent(), "embedded-", ".part");
        try {
            copy(entry, incomplete);
            Files.move(incomplete, jar, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(incomplete);
        }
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
