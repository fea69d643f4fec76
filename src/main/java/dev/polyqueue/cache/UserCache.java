package dev.polyqueue.cache;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory {@code polyqueue} in {@code $XDG_CACHE_HOME}, {@code ~/.cache} or {@code %LOCALAPPDATA%}.
 *
 * <p>An entry is a directory under {@code entries}. It is written under a temporary name, renamed when complete, and
 * never changed. It is removed after 30 days without use, or when three other jars have been used since its own, unless
 * a process that has looked it up is still running. No method waits for another process, and none throws because of a
 * cache problem: the entry is then reported as missing.
 */
public final class UserCache {

    private static final Duration KEEP_UNUSED = Duration.ofDays(30);
    private static final int KEPT_JARS = 3;

    /** Matches the names of a {@link CachedJar}'s entries. */
    private static final Pattern JAR_ENTRY = Pattern.compile("(jar|classes)-(?<checksum>\\p{XDigit}{32}).*");

    private static final String CHECKSUMS = "checksums";
    private static final String INCOMPLETE = ".new";
    private static final int KEY_BYTES = 16;

    /** One instance per directory, because closing a second channel to a file releases all locks on it. */
    private static final Map<Path, UserCache> OPEN = new HashMap<>();

    private static volatile Level failureLevel = Level.DEBUG;

    private final Path directory;
    private final Path entries;
    private final FileChannel locks;
    private final Map<String, FileLock> inUse = new HashMap<>();

    /** Writes the files of a new entry. */
    @FunctionalInterface
    public interface Content {
        /** @param directory an empty directory, which is renamed afterwards */
        void writeTo(Path directory) throws IOException;
    }

    /** Each entry has one byte in the lock file per purpose. */
    private enum Purpose {
        USE,
        CHANGE
    }

    private UserCache(Path directory) throws IOException {
        this.directory = directory;
        entries = Files.createDirectories(directory.resolve("entries"));
        locks = FileChannel.open(
                directory.resolve("entries.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    /** Opens or creates the cache. Empty if the user has no home, cannot write there, or does not own the directory. */
    public static Optional<UserCache> open() {
        boolean windows = System.getProperty("os.name").startsWith("Windows");
        String configured = variable(windows ? "LOCALAPPDATA" : "XDG_CACHE_HOME");
        String home = windows ? null : variable("HOME");
        try {
            Path caches = configured != null
                    ? Path.of(configured)
                    : Path.of(home != null ? home : System.getProperty("user.home"), ".cache");
            return caches.isAbsolute() ? open(caches.resolve("polyqueue")) : Optional.empty();
        } catch (InvalidPathException e) {
            return failed(e);
        }
    }

    /** Opens or creates a cache in the given directory. Empty if the user cannot write there or does not own it. */
    public static synchronized Optional<UserCache> open(Path directory) {
        try {
            Path real = Files.createDirectories(directory).toRealPath();
            UserCache cache = OPEN.get(real);
            if (cache == null || !Files.isDirectory(cache.entries)) {
                checkEncoding(real);
                makePrivate(real);
                cache = new UserCache(real);
                OPEN.put(real, cache);
            }
            return Optional.of(cache);
        } catch (IOException e) {
            return failed(e);
        }
    }

    /** Hashes a description of everything that an entry depends on into 32 hexadecimal digits for its name. */
    public static String key(String description) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(description.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, KEY_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The cache directory, accessible only to the user. The cleanup never removes files outside {@code entries}. */
    public Path directory() {
        return directory;
    }

    /** Returns an entry's directory after verifying its checksums. Empty if the entry is missing or damaged. */
    public Optional<Path> find(String name) {
        if (!contains(name)) {
            return Optional.empty();
        }
        Path entry = path(name);
        Path checksums = entry.resolve(CHECKSUMS);
        try {
            if (isIntact(entry)) {
                return Optional.of(entry);
            }
            Files.deleteIfExists(checksums);
            return Optional.empty();
        } catch (IOException e) {
            return failed(e);
        }
    }

    /**
     * Returns an entry, and creates it first if it is missing or damaged. Empty if that fails with an {@link
     * IOException}, or if another process is creating it now.
     */
    public Optional<Path> findOrCreate(String name, Content content) {
        Optional<Path> found = find(name);
        if (found.isPresent()) {
            return found;
        }
        try (FileLock change = tryLock(name, Purpose.CHANGE, false)) {
            if (change == null) {
                return Optional.empty();
            }
            if (!contains(name)) {
                removeUnused(); // first, because it may free the space that is needed
                create(name, content);
            }
            return contains(name) ? Optional.of(path(name)) : Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            return failed(e);
        }
    }

    /** Whether the entry exists and is not known to be damaged. This counts as a use, but reads none of its files. */
    synchronized boolean contains(String name) {
        try {
            if (!inUse.containsKey(name)) {
                FileLock use = tryLock(name, Purpose.USE, true);
                if (use == null) {
                    return false; // it is being removed
                }
                inUse.put(name, use);
            }
            if (!Files.exists(path(name).resolve(CHECKSUMS))) {
                return false;
            }
            Files.setLastModifiedTime(path(name), FileTime.from(Instant.now()));
            return true;
        } catch (IOException e) {
            return failed(e).isPresent();
        }
    }

    Path path(String name) {
        return entries.resolve(name);
    }

    /**
     * Removes the entries that have been unused for 30 days, and those of all but the latest jars. The leftovers of
     * interrupted attempts count as entries.
     */
    void removeUnused() {
        long limit = Instant.now().minus(KEEP_UNUSED).toEpochMilli();
        Map<Path, Long> lastUses = new HashMap<>();
        try (Stream<Path> all = Files.list(entries)) {
            all.forEach(entry -> lastUses.put(entry, entry.toFile().lastModified()));
        } catch (IOException | UncheckedIOException e) {
            failed(e);
        }
        Set<String> latestJars = new HashSet<>();
        for (Map.Entry<Path, Long> use : lastUses.entrySet().stream()
                .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                .toList()) {
            String name = use.getKey().getFileName().toString();
            Matcher ofJar = JAR_ENTRY.matcher(name);
            boolean superseded = false;
            if (ofJar.matches()) {
                name = "jar-" + ofJar.group("checksum"); // whoever uses a class archive has looked up its jar
                if (latestJars.size() < KEPT_JARS) {
                    latestJars.add(name);
                }
                superseded = !latestJars.contains(name);
            }
            if (superseded || use.getValue() < limit) {
                removeUnlessInUse(use.getKey(), name);
            }
        }
    }

    private void removeUnlessInUse(Path entry, String lockName) {
        try (FileLock unused = tryLock(lockName, Purpose.USE, false)) {
            if (unused != null) {
                FileTrees.delete(entry);
            }
        } catch (IOException e) {
            failed(e);
        }
    }

    private void create(String name, Content content) throws IOException {
        Path incomplete = path(name + INCOMPLETE);
        FileTrees.delete(incomplete);
        try {
            content.writeTo(Files.createDirectories(incomplete));
            Files.writeString(incomplete.resolve(CHECKSUMS), FileTrees.checksums(incomplete, CHECKSUMS));
            FileTrees.delete(path(name));
            Files.move(incomplete, path(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            FileTrees.delete(incomplete);
        }
    }

    private static boolean isIntact(Path entry) {
        try {
            return Files.readString(entry.resolve(CHECKSUMS)).equals(FileTrees.checksums(entry, CHECKSUMS));
        } catch (IOException e) {
            return failed(e).isPresent();
        }
    }

    /** Returns null if the lock is taken. The operating system releases it when the process exits or is killed. */
    private @Nullable FileLock tryLock(String name, Purpose purpose, boolean shared) throws IOException {
        long position = Integer.toUnsignedLong(name.hashCode()) * Purpose.values().length;
        try {
            return locks.tryLock(purpose == Purpose.USE ? position : position + 1, 1, shared);
        } catch (OverlappingFileLockException _) {
            return null; // taken by this JVM
        }
    }

    /** On Windows, Java can open any path, but a JVM's command line can hold only the code page's characters. */
    private static void checkEncoding(Path directory) throws IOException {
        String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
        if (Charset.isSupported(encoding)
                && !Charset.forName(encoding).newEncoder().canEncode(directory.toString())) {
            throw new IOException(directory + " cannot be represented in " + encoding);
        }
    }

    /**
     * The cache holds executables, so nobody else may write to it. On Windows, the user's profile is already private.
     */
    private static void makePrivate(Path directory) throws IOException {
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        // Find the current user by creating a file, which works even if the user has no name
        Path probe = directory.resolve("owner-" + ProcessHandle.current().pid() + "-" + System.nanoTime());
        Files.createFile(probe);
        try {
            if (!Files.getOwner(probe).equals(Files.getOwner(directory))) {
                throw new IOException(directory + " belongs to another user");
            }
        } finally {
            Files.delete(probe);
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }

    private static @Nullable String variable(String name) {
        String value = System.getenv(name);
        return value == null || value.isBlank() ? null : value;
    }

    /** Shows why the cache fails, for a process whose only job is to fill it. Others can do without the cache. */
    static void printFailures() {
        failureLevel = Level.WARNING;
    }

    static <T> Optional<T> failed(Exception failure) {
        System.getLogger(UserCache.class.getName()).log(failureLevel, "Cannot use the cache", failure);
        return Optional.empty();
    }
}
