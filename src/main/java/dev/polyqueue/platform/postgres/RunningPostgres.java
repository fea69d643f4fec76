package dev.polyqueue.platform.postgres;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The login for a bundled PostgreSQL that another process has started. */
public record RunningPostgres(String url, String user, String password) {

    /**
     * Returns null if no process is using the data directory. Creates no database.
     *
     * @throws EmbeddedPostgresException if the directory holds no data that the bundled PostgreSQL can read
     */
    public static @Nullable RunningPostgres find(Path directory) {
        Path home = directory.toAbsolutePath().normalize();
        Cluster cluster = new Cluster(Cluster.homeIn(home), true);
        if (Files.exists(home)) {
            Cluster.refuseOtherVersions(cluster.home());
        }
        if (Files.notExists(cluster.home())) {
            throw new EmbeddedPostgresException("There is no data in " + home
                    + ". Set POLYQUEUE_DATA_DIR or POLYQUEUE_DATABASE_URL as for the server.");
        }
        if (!DirectoryLock.isHeld(home)) {
            return null;
        }
        String password = cluster.password();
        int port = PostgresProcess.port(cluster)
                .orElseThrow(() -> new EmbeddedPostgresException(
                        "The server that uses " + home + " is starting or stopping. Try again in a moment."));
        return new RunningPostgres(EmbeddedPostgres.url(port, Cluster.DATABASE), Cluster.USER, password);
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return url;
    }
}
