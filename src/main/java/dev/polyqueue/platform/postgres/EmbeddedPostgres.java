package dev.polyqueue.platform.postgres;

import dev.polyqueue.cache.UserCache;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * The bundled PostgreSQL server. It runs until it is closed.
 *
 * <p>We launch it ourselves because the usual library turns {@code fsync} off, leaves processes behind when the JVM is
 * killed, and does not run as root.
 */
public final class EmbeddedPostgres implements AutoCloseable {

    /** The options of {@code CREATE DATABASE} that Polyqueue's database is created with. */
    public static final String DATABASE_OPTIONS =
            "TEMPLATE template0 ENCODING UTF8 LOCALE_PROVIDER builtin BUILTIN_LOCALE 'C.UTF-8'";

    private final DirectoryLock lock;
    private final Cluster cluster;
    private final ServerThread server;

    private EmbeddedPostgres(DirectoryLock lock, Cluster cluster, ServerThread server) {
        this.lock = lock;
        this.cluster = cluster;
        this.server = server;
    }

    /**
     * Starts a server with durable data, and returns once it accepts connections. The first start creates an empty
     * database in the directory.
     *
     * @throws EmbeddedPostgresException if the server cannot be started, with a message for the user
     */
    public static EmbeddedPostgres start(Path directory) {
        return start(directory, true, UserCache::open, Cluster::initialize);
    }

    /**
     * Like {@link #start(Path)}, but nothing is flushed to disk. The directory must be new, and must never be used
     * again, because a power failure can corrupt it.
     */
    public static EmbeddedPostgres startDisposable(Path directory) {
        return start(directory, false, UserCache::open, Cluster::initialize);
    }

    /**
     * Like {@link #startDisposable(Path)}, but copies the database from a template in the user's cache. The cache's
     * checksums detect a template that a power failure has damaged.
     *
     * @param schema the template's tables. This is only an optimization: without a usable cache, the database starts
     *     empty
     */
    public static EmbeddedPostgres startDisposable(Path directory, InitialSchema schema) {
        return UserCache.open()
                .map(cache -> startDisposable(directory, schema, cache))
                .orElseGet(() -> startDisposable(directory));
    }

    static EmbeddedPostgres startDisposable(Path directory, InitialSchema schema, UserCache cache) {
        ClusterTemplate template = new ClusterTemplate(schema, cache);
        return start(directory, false, () -> Optional.of(cache), template::create)
                .setUp(Cluster::changePassword);
    }

    /** @param cache opened only if the programs are missing */
    private static EmbeddedPostgres start(
            Path directory, boolean durable, Supplier<Optional<UserCache>> cache, Cluster.Creator creator) {
        Path home = directory.toAbsolutePath().normalize();
        DirectoryLock lock = DirectoryLock.acquire(home);
        try {
            Path data = Cluster.homeIn(home);
            Cluster.refuseOtherVersions(data);
            LaunchMode mode = LaunchMode.choose(home, data);
            if (mode.changesUser()) {
                mode.changeOwner(lock.file()); // so that this user can lock it even after a start by root
            }
            Programs programs = programs(home.resolve("bin"), mode, cache);
            Cluster cluster = Cluster.openOrCreate(data, durable, programs, creator);
            ServerThread server = new ServerThread(programs, cluster);
            server.startAndWait();
            return new EmbeddedPostgres(lock, cluster, server).setUp(Cluster::createDatabase);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Runs a step that needs the server's port, and stops the server if the step fails. */
    private EmbeddedPostgres setUp(ObjIntConsumer<Cluster> step) {
        try {
            step.accept(cluster, server.port());
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** @param bin the directory to unpack the programs into, unless usable ones are installed */
    private static Programs programs(Path bin, LaunchMode mode, Supplier<Optional<UserCache>> cache) {
        Optional<Programs> installed = Binaries.besideJar()
                .map(binaries -> new Programs(binaries, mode))
                .filter(programs -> !mode.changesUser() || programs.areAccessible());
        if (installed.isPresent()) {
            return installed.get();
        }
        Programs programs = new Programs(Binaries.unpackedIn(bin, cache), mode);
        if (!mode.changesUser()) {
            return programs;
        }
        mode.changeOwner(bin);
        programs.checkAccess();
        return programs;
    }

    /** The JDBC URL of Polyqueue's database. */
    public String url() {
        return url(Cluster.DATABASE);
    }

    /** The JDBC URL of another database on this server. */
    public String url(String database) {
        return url(server.port(), database);
    }

    static String url(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    /** The only user, a superuser. */
    public String username() {
        return Cluster.USER;
    }

    /** The user's generated password. */
    public String password() {
        return cluster.password();
    }

    public Path data() {
        return cluster.data();
    }

    /** Measures the disk that holds the data. */
    public Disk disk() {
        return Disk.of(cluster.data());
    }

    /** The server's process id, which changes when the server crashes and is restarted. */
    public long pid() {
        return server.serverPid();
    }

    /** Shuts the server down cleanly. Its clients should have disconnected before. */
    @Override
    public void close() {
        server.stopServer();
        lock.close();
    }
}
