package dev.polyqueue.platform.database;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * What PostgreSQL knows about its own state. Reads only its statistics, which takes a few milliseconds however large it is. The
 * columns are named like the components of the records.
 */
@Service
@Transactional(readOnly = true)
public class DatabaseStatistics {

    private static final String VERSION = """
            SELECT current_setting('server_version') AS version, pg_database_size(current_database()) AS bytes
            """;

    /** The application name of the connection on which a server listens for notifications. */
    public static final String LISTENER = Database.APPLICATION_NAME + " listener";

    private static final String SERVERS = """
            SELECT host(client_addr) AS address, extract(epoch FROM backend_start) * 1000 AS since FROM pg_stat_activity
            WHERE application_name = :listener AND datname = current_database()
            ORDER BY since
            """;

    private static final String OLDEST_TRANSACTION = """
            SELECT * FROM (
              SELECT pid AS process, usename AS owner, application_name AS client,
                extract(epoch FROM xact_start) * 1000 AS since
              FROM pg_stat_activity WHERE xact_start IS NOT NULL AND backend_type = 'client backend' AND pid <> pg_backend_pid()
              UNION ALL
              SELECT NULL, owner, gid, extract(epoch FROM prepared) * 1000 FROM pg_prepared_xacts) AS transactions
            ORDER BY since LIMIT 1
            """;

    private static final String TABLES = """
            SELECT relname AS name, n_live_tup AS live, n_dead_tup AS dead,
              extract(epoch FROM greatest(last_vacuum, last_autovacuum)) * 1000 AS vacuumed
            FROM pg_stat_user_tables
            WHERE schemaname = current_schema() AND relname IN
              ('delivery', 'payload', 'moved_delivery', 'fifo_delivery', 'fifo_message_group', 'publication', 'push')
            ORDER BY name
            """;

    private final JdbcClient jdbc;

    DatabaseStatistics(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param bytes what it takes on the disk */
    public record Version(String version, long bytes) {}

    /** The version of PostgreSQL and the size of the database. */
    public Version version() {
        return jdbc.sql(VERSION).query(Version.class).single();
    }

    /**
     * A server that uses the database.
     *
     * @param address null if it connects through a socket, or as a user whose connections are hidden from this server
     * @param since epoch milliseconds; 0 if hidden
     */
    public record Server(@Nullable String address, long since) {}

    /** The servers that share the database. None if it has a server of its own, or if servers do not listen for notifications. */
    public List<Server> servers() {
        return jdbc.sql(SERVERS)
                .param("listener", LISTENER)
                .query((row, n) -> new Server(row.getString("address"), row.getLong("since")))
                .list();
    }

    /**
     * An open transaction.
     *
     * @param process the number of its process; null if it is prepared and needs none
     * @param client the name of the program, or of the prepared transaction
     * @param since epoch milliseconds
     */
    public record Transaction(@Nullable Integer process, String owner, String client, long since) {

        /**
         * For how many seconds it has been open.
         *
         * @param now epoch milliseconds; may differ a little from the database's clock
         */
        public long age(long now) {
            return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, now - since));
        }
    }

    /** The transaction that has been open for longest. PostgreSQL keeps all rows that were deleted since it began. */
    public Optional<Transaction> oldestTransaction() {
        return jdbc.sql(OLDEST_TRANSACTION).query(Transaction.class).optional();
    }

    /**
     * A table with messages.
     *
     * @param live estimated number of rows
     * @param dead estimated number of deleted rows that still take space
     * @param vacuumed when such rows were last removed, in epoch milliseconds; null if never
     */
    public record Table(
            String name, long live, long dead, @Nullable Long vacuumed) {}

    public List<Table> tables() {
        return jdbc.sql(TABLES).query(Table.class).list();
    }
}
