package dev.polyqueue.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Polyqueue's PostgreSQL, or its Citus cluster.
 *
 * @param url for JDBC, with user and password
 */
record Database(String url) {

    /** A process of each node that lasts, unlike the backends that answer. */
    private static final String CHECKPOINTER = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'";

    /** The database that a server has started. */
    static Database bundledWith(ProcessHandle server) throws IOException {
        ProcessHandle postmaster = server.descendants()
                .filter(Procfs::isPostgres)
                .filter(process -> process.children().findAny().isPresent())
                .findAny()
                .orElseThrow(() -> new IllegalStateException("The server has no bundled PostgreSQL; give --database"));
        Path data = Procfs.workingDirectory(postmaster);
        String port = Files.readAllLines(data.resolve("postmaster.pid")).get(3);
        String password = Files.readString(data.resolveSibling("password"));
        return of("jdbc:postgresql://127.0.0.1:" + port + "/polyqueue", "polyqueue", password);
    }

    static Database of(String url, String user, String password) {
        return new Database(url + "?user=" + user + "&password=" + password);
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    /** The main processes of those nodes that run on this machine, outside of containers. */
    List<ProcessHandle> postmasters() throws SQLException {
        try (Connection connection = connect();
                Statement sql = connection.createStatement()) {
            List<Long> pids = numbers(sql, "SELECT pg_backend_pid()");
            if (hasCitus(sql)) {
                pids.addAll(numbers(sql, "SELECT result FROM run_command_on_workers($$" + CHECKPOINTER + "$$)"));
            }
            return pids.stream()
                    .flatMap(pid -> ProcessHandle.of(pid).stream())
                    .filter(Procfs::isPostgres)
                    .flatMap(process -> process.parent().stream())
                    .toList();
        }
    }

    /** The group IDs of the Citus workers that store messages; none on plain PostgreSQL. */
    List<Long> workers() throws SQLException {
        try (Connection connection = connect();
                Statement sql = connection.createStatement()) {
            return hasCitus(sql) ? numbers(sql, """
                    SELECT DISTINCT groupid FROM pg_dist_placement JOIN pg_dist_shard USING (shardid)
                    WHERE logicalrelid = 'delivery'::regclass
                    """) : List.of();
        }
    }

    /** The group ID of the Citus worker that stores a queue's messages. */
    Long workerOf(String queueName) throws SQLException {
        try (Connection connection = connect();
                Statement sql = connection.createStatement()) {
            return numbers(sql, """
                    SELECT groupid FROM queue
                    JOIN pg_dist_placement ON shardid = get_shard_id_for_distribution_column('delivery', id)
                    WHERE name = %s
                    """.formatted(sql.enquoteLiteral(queueName))).get(0);
        }
    }

    private static boolean hasCitus(Statement sql) throws SQLException {
        return !numbers(sql, "SELECT oid FROM pg_extension WHERE extname = 'citus'")
                .isEmpty();
    }

    private static List<Long> numbers(Statement sql, String query) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }
}
