package dev.polyqueue.platform.postgres;

import dev.polyqueue.cache.UserCache;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** The bundled PostgreSQL server with durable data. It runs until it is closed. */
public final class EmbeddedPostgres implements AutoCloseable {

    private final DirectoryLock lock;
    private final Cluster cluster;
    private final ServerThread server;

    private EmbeddedPostgres(DirectoryLock lock, Cluster cluster, ServerThread server) {
        this.lock = lock;
        this.cluster = cluster;
        this.server = server;
    }

    /** Like {@link #start(Path, InitialSchema)}, with an empty database. */
    public static EmbeddedPostgres start(Path directory) {
        return start(directory, InitialSchema.NONE);
    }

    /**
     * Starts the server and returns once it accepts connections. Creates its data in the directory on the first start.
     *
     * @param schema the tables of a new database. This is only an optimization: without a usable cache, the database
     *     starts empty
     * @throws EmbeddedPostgresException if the server cannot be started, with a message for the user
     */
    public static EmbeddedPostgres start(Path directory, InitialSchema schema) {
        return start(directory, schema, UserCache::open);
    }

    /** @param cache opened only if the programs or the cluster are missing */
    static EmbeddedPostgres start(Path directory, InitialSchema schema, Supplier<Optional<UserCache>> cache) {
        Path home = directory.toAbsolutePath().normalize();
        DirectoryLock lock = DirectoryLock.acquire(home);
        try {
            Path data = home.resolve("pg" + Binaries.major());
            LaunchMode mode = LaunchMode.choose(home, data);
            if (mode.changesUser()) {
                mode.changeOwner(lock.file()); // so that this user can lock it even after a start by root
            }
            Programs programs = programs(home.resolve("bin"), mode, cache);
            Cluster cluster = Cluster.openOrCreate(data, programs, schema, cache);
            ServerThread server = new ServerThread(programs, cluster);
            server.startAndWait();
            return new EmbeddedPostgres(lock, cluster, server);
        } catch (RuntimeException e) {
            lock.close();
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
