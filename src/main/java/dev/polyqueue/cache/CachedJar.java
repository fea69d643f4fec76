package dev.polyqueue.cache;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The server's executable jar, with two cache entries that speed up its startup: the extracted jar, and a class archive
 * (Java's AOT cache). See "Efficient Deployments" in Spring Boot's documentation.
 *
 * <p>A plain {@code java -jar} does not use these entries. It would have to restart itself as a child process, which
 * complicates signals, the process ID and JVM options.
 */
public final class CachedJar {

    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    static final String JAR = "polyqueue.jar";
    static final String ARCHIVE = "polyqueue.aot";

    private final Path jar;
    private final String checksum;
    private final @Nullable UserCache cache;

    CachedJar(Path jar, @Nullable UserCache cache) {
        this.jar = jar.toAbsolutePath();
        this.checksum = checksumOf(jar);
        this.cache = cache;
    }

    /** @throws UncheckedIOException if the file is missing or is not a jar */
    public static CachedJar of(Path jar) {
        return new CachedJar(jar, UserCache.open().orElse(null));
    }

    /**
     * If this JVM runs from an extracted jar, keeps that jar's entries in the cache until it exits. A server needs this
     * if it outlives the process that called {@link #command}.
     */
    public static void retainRunningJar() {
        File entry = new File(System.getProperty("java.class.path")).getParentFile();
        if (entry != null) {
            UserCache.open().ifPresent(cache -> cache.contains(entry.getName()));
        }
    }

    /** A checksum of the jar's content as 32 hexadecimal digits, independent of its path and timestamps. */
    public String checksum() {
        return checksum;
    }

    /**
     * Returns the command {@code java <options> -jar <file>} for this JVM's Java, as a mutable list to which the
     * server's arguments can be added. It uses the cache entries that are ready and intact, and otherwise the jar
     * itself.
     */
    public List<String> command(List<String> jvmOptions) {
        List<String> command = new ArrayList<>(List.of(JAVA));
        Optional<Path> extracted = find(extractedEntry(), JAR);
        if (extracted.isPresent()) {
            find(archiveEntry(extracted.get()), ARCHIVE).ifPresent(archive -> command.addAll(optionsToUse(archive)));
        }
        command.addAll(jvmOptions);
        command.addAll(List.of("-jar", extracted.orElse(jar).toString()));
        return command;
    }

    /**
     * Starts a low-priority process that creates the missing entries, and returns at once. That process does not
     * inherit this one's standard streams. It may outlive this one.
     *
     * <p>Call this on every run, since it also marks the entries as used. Prefer calling it once the server is ready,
     * so that the two do not compete for CPU.
     */
    public void prepareInBackground() {
        prepare(false);
    }

    /** Like {@link #prepareInBackground}, but the preparation is aborted when this process exits. */
    public void prepareUntilExit() {
        prepare(true);
    }

    /**
     * Creates the missing entries, and returns when they are complete.
     *
     * @throws IOException if they cannot be created
     */
    public void prepareAndWait() throws IOException {
        if (cache == null) {
            throw new IOException("Cannot use the cache directory. Set XDG_CACHE_HOME to a directory of your own");
        }
        if (!isPrepared(cache)) {
            Preparation.start(List.of(), jar, cache, true).onExit().join();
        }
        if (!isPrepared(cache)) {
            throw new IOException("Cannot fill the cache in " + cache.directory()
                    + ". Unless another process is doing so, the reason is in " + Preparation.logFile(cache));
        }
    }

    private boolean isPrepared(UserCache cache) {
        return cache.contains(extractedEntry())
                && cache.contains(archiveEntry(cache.path(extractedEntry()).resolve(JAR)));
    }

    private void prepare(boolean untilExit) {
        if (cache == null) {
            return;
        }
        if (isPrepared(cache)) {
            cache.removeUnused();
            return;
        }
        try {
            Preparation.start(jar, cache, untilExit);
        } catch (IOException e) {
            UserCache.failed(e);
        }
    }

    String extractedEntry() {
        return "jar-" + checksum;
    }

    /**
     * An archive works only with the Java build that created it, and only for jars with the same path and timestamp.
     */
    String archiveEntry(Path extracted) {
        File modules =
                Path.of(System.getProperty("java.home"), "lib", "modules").toFile();
        return "classes-" + checksum + "-"
                + UserCache.key(String.join(
                        "\n",
                        JAVA,
                        System.getProperty("java.vm.version"),
                        Long.toString(modules.length()),
                        extracted.toString(),
                        Long.toString(extracted.toFile().lastModified() / 1000)));
    }

    /** Reads only the jar's central directory, which lists the CRC-32 of each file. */
    static String checksumOf(Path jar) {
        StringBuilder files = new StringBuilder();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream()
                    .forEach(file -> files.append(file.getName())
                            .append(' ')
                            .append(file.getSize())
                            .append(' ')
                            .append(file.getCrc())
                            .append('\n'));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + jar + ": " + e, e);
        }
        return UserCache.key(files.toString());
    }

    private Optional<Path> find(String entry, String file) {
        return Optional.ofNullable(cache)
                .flatMap(present -> present.find(entry))
                .map(directory -> directory.resolve(file))
                .filter(Files::exists);
    }

    /** Also silences the warning that Java prints to standard output when it ignores an incompatible archive. */
    private static List<String> optionsToUse(Path archive) {
        return List.of("-XX:AOTCache=" + archive, "-Xlog:aot*=off", "-Xlog:cds*=off");
    }
}
