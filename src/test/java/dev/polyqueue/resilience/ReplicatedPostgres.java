package dev.polyqueue.resilience;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.PostgresKill;
import dev.polyqueue.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.springframework.util.FileSystemUtils;

/** A PostgreSQL server with a standby that replicates it, asynchronously at first, and can take over. */
final class ReplicatedPostgres implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final EmbeddedPostgres primary;
    private final EmbeddedPostgres standby;

    private ReplicatedPostgres(EmbeddedPostgres primary, EmbeddedPostgres standby) {
        this.primary = primary;
        this.standby = standby;
    }

    /** Starts a server, and another on a copy of its files that were made while it was stopped. */
    static ReplicatedPostgres start() throws IOException {
        Path first = DataDirectory.fresh();
        Path second = DataDirectory.fresh();
        EmbeddedPostgres created = EmbeddedPostgres.start(first);
        created.close();
        Path data = second.resolve(first.relativize(created.data()));
        FileSystemUtils.copyRecursively(created.data().getParent(), data.getParent());
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        EmbeddedPostgres primary = EmbeddedPostgres.start(first);
        Files.createFile(data.resolve("standby.signal"));
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 port=%d user=%s password=%s'"
                        .formatted(address(primary).getPort(), primary.username(), primary.password()));
        return new ReplicatedPostgres(primary, EmbeddedPostgres.start(second));
    }

    /** The database on the server that is the primary at the time. */
    TestDatabase database() {
        String url = "jdbc:postgresql://%s,%s/polyqueue?targetServerType=primary&hostRecheckSeconds=0"
                .formatted(address(primary).getAuthority(), address(standby).getAuthority());
        return new TestDatabase("polyqueue", url, primary.username(), primary.password());
    }

    /** Both hosts with their ports, in the order that makes a client meet the standby first. */
    String standbyAndPrimary() {
        return address(standby).getAuthority() + "," + address(primary).getAuthority();
    }

    /** Lets commits wait until the standby has them on disk. */
    void replicateSynchronously() throws SQLException {
        query(primary, "ALTER SYSTEM SET synchronous_standby_names = '*'");
        query(primary, "SELECT pg_reload_conf()");
        awaitTrue(primary, "SELECT count(*) = 1 FROM pg_stat_replication WHERE sync_state = 'sync'");
    }

    /** Ends the replication once the standby has everything that was written until now. */
    void cutOff() throws SQLException {
        String written = query(primary, "SELECT pg_current_wal_insert_lsn()");
        awaitTrue(standby, "SELECT pg_last_wal_replay_lsn() >= '" + written + "'");
        query(standby, "ALTER SYSTEM SET primary_conninfo = ''");
        query(standby, "SELECT pg_reload_conf()");
        awaitTrue(standby, "SELECT count(*) = 0 FROM pg_stat_wal_receiver");
    }

    /** Stops the primary and promotes the standby. */
    void failOver() throws SQLException {
        primary.close();
        query(standby, "SELECT pg_promote()");
    }

    /** Kills the primary and promotes the standby. */
    void crashAndFailOver() throws SQLException {
        PostgresKill.now(primary.pid());
        failOver();
    }

    @Override
    public void close() {
        primary.close();
        standby.close();
    }

    private static URI address(EmbeddedPostgres server) {
        return URI.create(server.url().substring("jdbc:".length()));
    }

    private static void awaitTrue(EmbeddedPostgres server, String sql) {
        await(sql).atMost(TIMEOUT).until(() -> "t".equals(query(server, sql)));
    }

    private static String query(EmbeddedPostgres server, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.url(), server.username(), server.password());
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            try (ResultSet row = statement.getResultSet()) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
