package dev.polyqueue.platform.database;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.platform.database.citus.CitusRepository;
import dev.polyqueue.platform.database.citus.CitusRepository.Answer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads PostgreSQL's statistics views, which takes a few milliseconds regardless of the database's size. Column aliases
 * match the record components. On Citus, the workers' figures are included.
 */
@Service
@Transactional(readOnly = true)
public class DatabaseStatistics {

    private static final String VERSION = """
            SELECT current_setting('server_version') AS version, pg_database_size(current_database()) AS bytes
            """;

    private static final String SERVERS = """
            SELECT host(client_addr) AS address, extract(epoch FROM backend_start) * 1000 AS since FROM pg_stat_activity
            WHERE application_name = :listener AND datname = current_database()
            ORDER BY since
            """;

    /**
     * Finds the oldest transaction of another session, including prepared ones, which have no session. PostgreSQL hides
     * the start times of other roles' sessions, unless this role has {@code pg_read_all_stats}.
     */
    private static final String OLDEST_TRANSACTION = """
            SELECT * FROM (
              SELECT pid AS process, usename AS owner, application_name AS client,
                round(extract(epoch FROM xact_start) * 1000) AS since
              FROM pg_stat_activity WHERE xact_start IS NOT NULL AND backend_type = 'client backend' AND pid <> pg_backend_pid()
              UNION ALL
              SELECT NULL, owner, gid, round(extract(epoch FROM prepared) * 1000) FROM pg_prepared_xacts) AS transactions
            ORDER BY since LIMIT 1
            """;

    /**
     * Finds the session, the prepared transaction and the replication slot that hold back vacuum the most. Every role
     * can read these columns. A snapshot matters only in this database or on a standby, but a transaction ID anywhere.
     * Autovacuum's sessions have no role, and hold nothing back.
     */
    private static final String OLDEST_XMIN = """
            SELECT DISTINCT ON (kind) * FROM (
              SELECT 'session' AS kind, pid::text AS id, usename::text AS owner,
                greatest(age(backend_xid), CASE WHEN coalesce(datname = current_database(), true) THEN age(backend_xmin) END) AS age
              FROM pg_stat_activity WHERE usesysid IS NOT NULL AND pid <> pg_backend_pid()
              UNION ALL
              SELECT 'prepared transaction', gid, owner::text, age(transaction) FROM pg_prepared_xacts
              UNION ALL
              SELECT 'replication slot', slot_name::text, NULL, greatest(age(xmin), age(catalog_xmin)) FROM pg_replication_slots
            ) AS holders WHERE age IS NOT NULL ORDER BY kind, age DESC
            """;

    /**
     * Sums the statistics of each message table and its shards, which are named {@code <table>_<number>}. The schema is
     * a literal, because Citus workers get the statement as text and have their own search path.
     */
    private static final String TABLES = """
            SELECT regexp_replace(relname, '_[0-9]+$', '') AS name, sum(n_live_tup) AS live, sum(n_dead_tup) AS dead,
              round(extract(epoch FROM max(greatest(last_vacuum, last_autovacuum))) * 1000) AS vacuumed
            FROM pg_stat_user_tables
            WHERE schemaname = %s AND relname ~
              '^(delivery|payload|moved_delivery|fifo_delivery|fifo_message_group|publication|push)(_[0-9]+)?$'
            GROUP BY name
            """;

    private final JdbcClient jdbc;
    private final CitusRepository citus;
    private final Distribution distribution;
    private final String listenerName;

    DatabaseStatistics(JdbcClient jdbc, CitusRepository citus, Distribution distribution, DatabaseStart start) {
        this.jdbc = jdbc;
        this.citus = citus;
        this.distribution = distribution;
        this.listenerName = start.listenerName();
    }

    /** Runs a query on the Citus workers, and returns the rows of those that respond by host and port. */
    private <T> Map<String, List<T>> onWorkers(String query, Class<T> row) {
        if (!distribution.citus()) {
            return Map.of();
        }
        return citus.askWorkers("SELECT coalesce(json_agg(found), '[]') FROM (" + query + ") AS found").stream()
                .filter(Answer::success)
                .collect(Collectors.toMap(
                        Answer::worker,
                        answer -> JsonMapper.shared().readerForListOf(row).readValue(answer.result())));
    }

    /** @param bytes the database's size on disk */
    public record Version(String version, long bytes) {}

    /** The version of PostgreSQL and the size of the database. */
    public Version version() {
        Version own = jdbc.sql(VERSION).query(Version.class).single();
        long elsewhere = onWorkers(VERSION, Version.class).values().stream()
                .flatMap(List::stream)
                .mapToLong(Version::bytes)
                .sum();
        return new Version(own.version(), own.bytes() + elsewhere);
    }

    /**
     * A server that uses the database.
     *
     * @param address null if it connects through a socket, or as a user whose connections are hidden from this server
     * @param since epoch milliseconds; 0 if hidden
     */
    public record Server(@Nullable String address, long since) {}

    /**
     * Lists the servers that share the schema, by their listener connections. Empty if the servers do not use
     * notifications, as with the bundled database.
     */
    public List<Server> servers() {
        return jdbc.sql(SERVERS)
                .param("listener", listenerName)
                .query((row, _) -> new Server(row.getString("address"), row.getLong("since")))
                .list();
    }

    /**
     * An open transaction.
     *
     * @param process the backend's process ID; null for a prepared transaction
     * @param owner the database user, followed by the Citus worker if the transaction runs on one
     * @param client the application name, or the ID of the prepared transaction
     * @param since the start time in epoch milliseconds
     */
    public record Transaction(@Nullable Integer process, String owner, String client, long since) {

        /**
         * The transaction's age in seconds.
         *
         * @param now epoch milliseconds; may differ a little from the database's clock
         */
        public long age(long now) {
            return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, now - since));
        }
    }

    /** Finds the oldest open transaction. PostgreSQL cannot vacuum rows that were deleted after it began. */
    public Optional<Transaction> oldestTransaction() {
        List<Transaction> oldest = new ArrayList<>(
                jdbc.sql(OLDEST_TRANSACTION).query(Transaction.class).list());
        onWorkers(OLDEST_TRANSACTION, Transaction.class)
                .forEach((worker, found) -> found.forEach(one -> oldest.add(
                        new Transaction(one.process(), one.owner() + " on " + worker, one.client(), one.since()))));
        return oldest.stream().min(Comparator.comparingLong(Transaction::since));
    }

    /**
     * Something that keeps PostgreSQL from vacuuming deleted rows.
     *
     * @param kind "session", "prepared transaction" or "replication slot"
     * @param id the session's process ID, the transaction's ID or the slot's name
     * @param owner the database user; null for a replication slot
     * @param age how many writing transactions have begun since the oldest that it still needs
     */
    public record XminHolder(
            String kind, String id, @Nullable String owner, long age) {}

    /** Finds the oldest holder of each kind on each node, whichever role it belongs to. */
    public List<XminHolder> xminHolders() {
        List<XminHolder> holders =
                new ArrayList<>(jdbc.sql(OLDEST_XMIN).query(XminHolder.class).list());
        onWorkers(OLDEST_XMIN, XminHolder.class)
                .forEach((worker, found) -> found.forEach(one ->
                        holders.add(new XminHolder(one.kind(), one.id() + " on " + worker, one.owner(), one.age()))));
        return holders;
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
        String schema = jdbc.sql("SELECT quote_literal(current_schema())")
                .query(String.class)
                .single();
        String query = TABLES.formatted(schema);
        Map<String, Table> tables = new TreeMap<>();
        Stream.concat(
                        jdbc.sql(query).query(Table.class).list().stream(),
                        onWorkers(query, Table.class).values().stream().flatMap(List::stream))
                .forEach(table -> tables.merge(table.name(), table, DatabaseStatistics::sum));
        return List.copyOf(tables.values());
    }

    private static Table sum(Table a, Table b) {
        Long vacuumed = Stream.of(a, b)
                .map(Table::vacuumed)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
        return new Table(a.name(), a.live() + b.live(), a.dead() + b.dead(), vacuumed);
    }
}
