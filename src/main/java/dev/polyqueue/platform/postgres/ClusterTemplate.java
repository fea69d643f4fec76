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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An archive of a fresh cluster with its schema, kept in the user's private cache. Copying it replaces {@code initdb}
 * and the migrations. All copies share a system identifier, so it is only for data that is thrown away. Polyqueue has
 * never run on it, so it holds no receipt secret or signing key, and each copy changes the password as it starts.
 */
final class ClusterTemplate {

    private static final Logger log = LoggerFactory.getLogger(ClusterTemplate.class);
    private static final String ARCHIVE = "cluster.tar";
    private static final int BUFFER_SIZE = 1 << 16;

    private final String name;
    private final InitialSchema schema;
    private final UserCache cache;

    ClusterTemplate(InitialSchema schema, UserCache cache) {
        this.name = "database-"
                + UserCache.key(
                        Binaries.name() + Cluster.INIT_OPTIONS + EmbeddedPostgres.DATABASE_OPTIONS + schema.source());
        this.schema = schema;
        this.cache = cache;
    }

    /**
     * Creates a cluster from the template. If there is none, runs {@code initdb} and saves the result as the template,
     * unless another process is already doing so.
     */
    void create(Cluster cluster, Programs programs) throws IOException {
        if (!copyTo(cluster)) {
            cluster.initialize(programs);
            cache.findOrCreate(name, entry -> save(cluster, programs, entry));
        }
    }

    private boolean copyTo(Cluster cluster) {
        Optional<Path> archive = cache.find(name).map(entry -> entry.resolve(ARCHIVE));
        if (archive.isEmpty()) {
            return false;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(archive.get()), BUFFER_SIZE)) {
            cluster.clear();
            TarArchives.unpack(in, cluster.home());
            Directories.makePrivate(cluster.home());
            return true;
        } catch (IOException e) {
            log.info("Cannot copy the database template, creating a new database instead: {}", e.getMessage());
            log.debug("Cannot copy the database template", e);
            return false;
        }
    }

    private void save(Cluster cluster, Programs programs, Path entry) throws IOException {
        ServerThread server = new ServerThread(programs, cluster);
        server.startAndWait();
        try {
            cluster.createDatabase(server.port());
            schema.create(EmbeddedPostgres.url(server.port(), Cluster.DATABASE), Cluster.USER, cluster.password());
        } finally {
            server.stopServer();
        }
        Files.delete(cluster.log());
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(entry.resolve(ARCHIVE)), BUFFER_SIZE)) {
            TarArchives.pack(cluster.home(), out);
        }
    }
}
