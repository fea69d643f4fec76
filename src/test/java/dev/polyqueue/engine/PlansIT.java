package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineSql.ALL_SHARDS;
import static dev.polyqueue.engine.EngineSql.STATEMENTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.polyqueue.engine.transaction.TransactionExecutor;
import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * How PostgreSQL executes the statements on messages. A request must cost the same however many messages there are, so
 * hot statements find their rows by the primary key, and none reads a whole table.
 */
@Slow
class PlansIT {

    private static TestServer server;
    private static Connection explaining;

    /** As they are most of the time: PostgreSQL has counted the rows when there were no messages. */
    @BeforeAll
    static void analyzeEmptyTables() throws SQLException {
        server = TestServer.start();
        try (Connection connection = server.database().connect();
                Statement analyze = connection.createStatement()) {
            analyze.execute("VACUUM ANALYZE");
        }
        explaining = connect();
    }

    @AfterAll
    static void stop() throws SQLException {
        explaining.close();
        server.close();
    }

    private static final Pattern PARAMETER = Pattern.compile("(?<!:|\\[\\[):([a-zA-Z]+)");

    /** Statements that are asked to count or list everything. */
    private static final Set<String> READ_ALL = Set.of("PushRepository.COUNT", "FifoTopicRepository.SEQUENCES");

    /** A node of a plan, with its conditions. */
    private static final Pattern SCAN_OF_MESSAGES = Pattern.compile(
            "Scan.* on " + EngineSql.DISTRIBUTED_TABLE + ".*" + "(\\n *(Disabled|Index Cond|TID Cond|Filter): .*)*");

    private static final Pattern DISTRIBUTION_COLUMN = Pattern.compile("\\b(queue_id|topic_id) = \\$\\d");

    /** The index and the columns by which each hot statement finds its rows. */
    private static final Map<String, List<String>> HOT = Map.ofEntries(
            Map.entry(
                    "DeliveryRepository.LOCK_VISIBLE",
                    List.of("delivery_pkey", "consumer_group_id = bucket = ROW(visible_at, id) >=")),
            Map.entry("DeliveryRepository.VISIBLE_CHANNELS", List.of("delivery_pkey", "consumer_group_id = bucket >")),
            Map.entry(
                    "MessageQueryRepository.COUNT_IN_FLIGHT",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at >")),
            Map.entry(
                    "FairQueueRepository.COUNT_IN_FLIGHT",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at >")),
            Map.entry(
                    "FairQueueRepository.LOCK_VISIBLE",
                    List.of("delivery_message_group", "consumer_group_id bucket = visible_at / message_group_hash >=")),
            Map.entry(
                    "DeliveryRepository.DELETE",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "DeliveryRepository.HIDE",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "DeadLetterRepository.NEXT_DUE",
                    List.of("delivery_received", "consumer_group_id = receive_count >= visible_at")),
            Map.entry(
                    "DeadLetterRepository.LOCK_DUE",
                    List.of("delivery_received", "consumer_group_id = receive_count >= visible_at")),
            Map.entry(
                    "DeadLetterRepository.LOCK_DUE_GROUPS",
                    List.of("fifo_message_group_seen", "consumer_group_id = ready_at")),
            Map.entry(
                    "DeadLetterRepository.DUE_HEADS",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "DeadLetterRepository.READ",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "DeadLetterRepository.READ_FIFO",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry("DeliveryRepository.LOCATE", List.of("moved_delivery_pkey", "consumer_group_id = id =")),
            Map.entry(
                    "MessageGroupRepository.LOCK",
                    List.of("fifo_message_group_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "MessageGroupRepository.UPDATE_HEADS",
                    List.of("fifo_message_group_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "MessageGroupRepository.LOCK_READY",
                    List.of("fifo_message_group_ready", "consumer_group_id = ready_at")),
            Map.entry(
                    "MessageGroupRepository.LOCK_CONSUMER_GROUPS",
                    List.of("active_consumer_group_pkey", "queue_id = consumer_group_id =")),
            Map.entry(
                    "FifoDeliveryRepository.ORIGINALS",
                    List.of("fifo_deduplication_pkey", "consumer_group_id = scope = deduplication =")),
            Map.entry(
                    "FifoDeliveryRepository.HEADS",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "FifoDeliveryRepository.CLAIM",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "FifoDeliveryRepository.DELETE_IN_FLIGHT",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "FifoDeliveryRepository.HIDE_IN_FLIGHT",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "FifoDeliveryRepository.REMOVE",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "FifoDeliveryRepository.EXISTING",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "ReceiveAttemptRepository.READ",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "DeliveryRepository.CLAIM",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "MovableMessageRepository.REMOVE",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "MessageSearchRepository.OLDEST_FIRST",
                    List.of("delivery_pkey", "consumer_group_id = bucket = ROW(visible_at, id) >")),
            Map.entry(
                    "MessageSearchRepository.NEWEST_FIRST",
                    List.of("delivery_pkey", "consumer_group_id = bucket = ROW(visible_at, id) <")),
            Map.entry(
                    "MessageSearchRepository.FIFO",
                    List.of("fifo_delivery_pkey", "consumer_group_id = ROW(message_group, sequence) >")),
            Map.entry(
                    "MessageSearchRepository.FIND",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "FifoTopicRepository.FIND",
                    List.of("topic_deduplication_pkey", "deduplication = scope = topic_id =")),
            Map.entry(
                    "MessageMaintenanceRepository.EXPIRED_FIFO",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence >=")),
            Map.entry("MessageMaintenanceRepository.SETTLED_PAYLOADS", List.of("delivery_shared", "id =")),
            Map.entry("PushRepository.LEASE", List.of("push_due", "topic_id = subscription_id = due_at")));

    static Set<String> statements() {
        return STATEMENTS.keySet();
    }

    @ParameterizedTest
    @MethodSource("statements")
    void noStatementReadsAWholeTable(String statement) throws Exception {
        String plan = plan(statement);
        if (!READ_ALL.contains(statement)) {
            assertThat(plan)
                    .doesNotContainPattern(
                            "Seq Scan on (delivery|moved_delivery|payload|fifo_|push|publication|topic_)");
        }
        List<String> wanted = HOT.get(statement);
        if (wanted != null) {
            String columns = Arrays.stream(wanted.get(1).split(" (?=[a-zR])"))
                    .map(Pattern::quote)
                    .reduce((first, next) -> first + ".*" + next)
                    .orElseThrow();
            assertThat(plan).containsPattern("using " + wanted.get(0) + " on .*\\n\\s*Index Cond: .*" + columns);
        }
    }

    /**
     * Citus finds the shard of each table by its own condition, and otherwise runs the statement on all shards or
     * refuses it.
     */
    @ParameterizedTest
    @MethodSource("statements")
    void everyMessageTableIsReadByItsDistributionColumn(String statement) throws Exception {
        List<String> without = SCAN_OF_MESSAGES
                .matcher(plan(statement))
                .results()
                .map(MatchResult::group)
                .filter(scan -> !DISTRIBUTION_COLUMN.matcher(scan).find())
                .toList();
        if (ALL_SHARDS.contains(statement)) {
            assertThat(without).isNotEmpty();
        } else {
            assertThat(without).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("statements")
    void citusRunsAStatementForOneQueueAsOneTask(String statement) throws SQLException {
        CitusCluster.get();
        for (String text : STATEMENTS.get(statement).split(";\n")) {
            String plan = explainForOneQueue(text);
            if (HOT.containsKey(statement)) {
                assertThat(plan).containsOnlyOnce("Task Count: ").contains("Task Count: 1\n");
            } else if (!ALL_SHARDS.contains(statement)) {
                assertThat(plan).doesNotContainPattern("Task Count: (?!1\n)");
            }
        }
    }

    @Test
    void releasedDeliveriesAreFoundWithoutReadingTheBacklog() throws Exception {
        assertThat(plan("DeliveryRepository.LOCK_VISIBLE"))
                .containsPattern("using delivery_released on .*\\n\\s*Index Cond: .*consumer_group_id.*bucket =");
    }

    @Test
    void dueFifoDeadLettersAreFoundWithoutReadingTheBacklog() throws Exception {
        assertThat(plan("DeadLetterRepository.NEXT_DUE")).contains("using fifo_message_group_seen");
    }

    /** PostgreSQL refuses a prepared statement whose columns have changed, which would break a rolling upgrade. */
    @Test
    void noResultChangesWhenAMigrationAddsAColumn() throws SQLException {
        assumeFalse(PostgresChoice.isCitus(), "Nothing is distributed here, and result_types needs PostgreSQL 16");
        TestDatabase database = TestPostgres.newDatabaseWithTables();
        Map<String, Integer> before = resultColumns(database);
        database.jdbc()
                .queryForList("SELECT tablename FROM pg_tables WHERE schemaname = 'public'", String.class)
                .forEach(table -> database.jdbc().execute("ALTER TABLE " + table + " ADD COLUMN added text"));

        assertThat(resultColumns(database)).containsAllEntriesOf(before).hasSizeGreaterThan(50);
    }

    private static Map<String, Integer> resultColumns(TestDatabase database) throws SQLException {
        Map<String, Integer> columns = new HashMap<>();
        try (Connection connection = DriverManager.getConnection(
                database.url() + (database.url().contains("?") ? "&" : "?") + "preferQueryMode=simple",
                database.user(),
                database.password())) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            STATEMENTS.forEach((name, text) -> {
                jdbc.execute("DEALLOCATE ALL; PREPARE statement AS " + numbered(text.split(";\n")[0]));
                columns.put(
                        name,
                        jdbc.queryForObject(
                                "SELECT cardinality(result_types) FROM pg_prepared_statements", Integer.class));
            });
        }
        return columns;
    }

    @Test
    void allHotStatementsExist() {
        assertThat(statements()).containsAll(HOT.keySet()).containsAll(READ_ALL).containsAll(ALL_SHARDS);
    }

    private static String plan(String statement) throws Exception {
        assumeFalse(PostgresChoice.isCitus(), "Citus makes no plan without the values of the parameters");
        StringBuilder plans = new StringBuilder();
        for (String text : STATEMENTS.get(statement).split(";\n")) {
            plans.append(explain(text));
        }
        return plans.toString();
    }

    private static String explain(String text) throws SQLException {
        return lines("EXPLAIN (GENERIC_PLAN, COSTS OFF) " + numbered(text));
    }

    /** Explains with a placeholder value of each parameter's type, and with arrays of one such element. */
    private static String explainForOneQueue(String text) throws SQLException {
        try (Statement prepare = explaining.createStatement()) {
            prepare.execute("DEALLOCATE ALL");
            prepare.execute("PREPARE statement AS " + numbered(text));
        }
        List<String> values = lines("""
                SELECT format('%L::%s', CASE WHEN type::text LIKE '%[]' THEN '{"' || value || '"}' ELSE value END, type)
                FROM pg_prepared_statements, unnest(parameter_types) AS type, coalesce(
                  CASE replace(type::text, '[]', '') WHEN 'boolean' THEN 'false' WHEN 'tid' THEN '(0,1)'
                    WHEN 'timestamp with time zone' THEN 'epoch' END, '1') AS value
                """).lines().toList();
        return lines("EXPLAIN (COSTS OFF) "
                + Pattern.compile("\\$(\\d+)")
                        .matcher(numbered(text))
                        .replaceAll(number -> values.get(Integer.parseInt(number.group(1)) - 1)));
    }

    private static String numbered(String text) {
        List<String> names = PARAMETER
                .matcher(text)
                .results()
                .map(name -> name.group(1))
                .distinct()
                .toList();
        return PARAMETER.matcher(text).replaceAll(name -> "\\$" + (names.indexOf(name.group(1)) + 1));
    }

    private static String lines(String query) throws SQLException {
        try (Statement explain = explaining.createStatement();
                ResultSet lines = explain.executeQuery(query)) {
            StringBuilder plan = new StringBuilder();
            while (lines.next()) {
                plan.append(lines.getString(1)).append('\n');
            }
            return plan.toString();
        }
    }

    /** A connection with the settings of the server's, but without its protocol, which asks for the parameters. */
    private static Connection connect() throws SQLException {
        JdbcConnectionDetails details = server.bean(JdbcConnectionDetails.class);
        String url = details.getJdbcUrl() + (details.getJdbcUrl().contains("?") ? "&" : "?") + "preferQueryMode=simple";
        Connection connection = DriverManager.getConnection(url, details.getUsername(), details.getPassword());
        List<String> settings = server.bean("shortTransactions", TransactionExecutor.class)
                .submit(() -> server.bean(JdbcClient.class)
                        .sql(
                                "SELECT format('SET %I = %L', name, setting) FROM pg_settings WHERE source = 'session' AND category LIKE 'Query Tuning%'")
                        .query(String.class)
                        .list())
                .join();
        try (Statement write = connection.createStatement()) {
            for (String setting : settings) {
                write.execute(setting);
            }
        }
        return connection;
    }
}
