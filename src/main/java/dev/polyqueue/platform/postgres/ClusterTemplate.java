package dev.polyqueue.platform.postgres;

import dev.polyqueue.cache.UserCache;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An archive of a fresh cluster with its schema. Copying it replaces {@code initdb} and the migrations. It is kept in
 * the user's cache or, in the container image, next to the jar. Polyqueue has never run on it, so it holds no receipt
 * secret or signing key, and its user has no password.
 */
final class ClusterTemplate {

    private static final int BUFFER_SIZE = 1 << 16;

    private final String name;
    private final InitialSchema schema;
    private final Supplier<Optional<UserCache>> cache;

    ClusterTemplate(InitialSchema schema, Supplier<Optional<UserCache>> cache) {
        this.name = "database-" + UserCache.key(Binaries.name() + Cluster.INIT_OPTIONS + schema.source());
        this.schema = schema;
        this.cache = cache;
    }

    /**
     * Copies the template into a new cluster, which gets its own identifiers but no password yet.
     *
     * @return false if there is no template
     */
    boolean copyTo(Cluster cluster) throws IOException {
        Optional<Path> archive = Binaries.besideJar(fileName())
                .or(() -> cache.get().flatMap(present -> present.find(name)).map(entry -> entry.resolve(fileName())));
        if (archive.isEmpty()) {
            return false;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(archive.get()), BUFFER_SIZE)) {
            TarArchives.unpack(in, Files.createDirectory(cluster.data()));
        }
        Directories.makePrivate(cluster.data());
        ClusterIdentity.renew(cluster.data());
        return true;
    }

    /**
     * Saves a cluster fresh from {@code initdb} as the template, unless there is no cache or another process is already
     * doing so. As a side effect, the cluster may get the schema and lose its password.
     */
    void saveFrom(Cluster cluster, Programs programs) {
        cache.get()
                .ifPresent(present -> present.findOrCreate(name, entry -> {
                    createSchema(cluster, programs);
                    cluster.execute(programs, "ALTER ROLE " + Cluster.USER + " PASSWORD NULL");
                    Files.deleteIfExists(cluster.data().resolve("postmaster.opts")); // contains this cluster's paths
                    try (OutputStream out =
                            new BufferedOutputStream(Files.newOutputStream(entry.resolve(fileName())), BUFFER_SIZE)) {
                        TarArchives.pack(cluster.data(), out);
                    }
                }));
    }

    private void createSchema(Cluster cluster, Programs programs) {
        ServerThread server = new ServerThread(programs, cluster);
        server.startAndWait();
        try {
            schema.create(EmbeddedPostgres.url(server.port(), Cluster.DATABASE), Cluster.USER, cluster.password());
        } finally {
            server.stopServer();
        }
    }

    private String fileName() {
        return name + ".tar";
    }
}
