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
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * How PostgreSQL executes the statements on messages. A request must cost the same however many messages there are, so
 * hot statements find their rows by the primary key, and none reads a whole table.
 */
@Slow
@TestInstance(Lifecycle.PER_CLASS)
class PlansIT {

    private TestServer server;
    private Connection explaining;

    /** As they are most of the time: PostgreSQL has counted the rows when there were no messages. */
    @BeforeAll
    void analyzeEmptyTables() throws Exception {
        server = startServer();
        try (Connection connection = server.database().connect();
                Statement analyze = connection.createStatement()) {
            analyze.execute("VACUUM ANALYZE");
        }
        JdbcConnectionDetails details = server.bean(JdbcConnectionDetails.class);
        explaining = connect(details.getJdbcUrl(), details.getUsername(), details.getPassword());
    }

    TestServer startServer() throws Exception {
        return TestServer.start();
    }

    TestDatabase newDatabaseWithTables() throws Exception {
        return TestPostgres.newDatabaseWithTables();
    }

    @AfterAll
    void stop() throws Exception {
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
                    "ClaimRepository.LOCK_VISIBLE",
                    List.of("delivery_pkey", "consumer_group_id = bucket = ROW(visible_at, id) >=")),
            Map.entry("ClaimRepository.VISIBLE_CHANNELS", List.of("delivery_pkey", "consumer_group_id = bucket >")),
            Map.entry(
                    "MessageQueryRepository.ONE_CHANNEL",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at >")),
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
                    List.of("fifo_message_group_seen", "consumer_group_id = ready_at, first_timeout_at) <=")),
            Map.entry(
                    "DeadLetterRepository.DUE_IN_GROUPS",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "DeadLetterRepository.READ",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "DeadLetterRepository.READ_FIFO",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "DeliveryRepository.LOCK",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "DeliveryRepository.CONFIRM",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "DeliveryRepository.FIND_UNCONFIRMED",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "DeliveryRepository.DELETE_PLACEHOLDERS",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "FifoDeliveryRepository.CONFIRM",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "AttemptRepository.READ",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "AttemptRepository.REPLACE",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "AttemptRepository.READ_FIFO",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "AttemptRepository.REPLACE_FIFO",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "DeadLetterAddressRepository.FIND",
                    List.of("dead_letter_address_pkey", "consumer_group_id = message_group = id =")),
            Map.entry("DeliveryRepository.LOCATE", List.of("moved_delivery_pkey", "consumer_group_id = id =")),
            Map.entry(
                    "MessageGroupRepository.LOCK",
                    List.of("fifo_message_group_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "MessageGroupRepository.UPDATE_HEADS",
                    List.of("fifo_message_group_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "MessageGroupRepository.LOCK_CHANNEL",
                    List.of("fifo_message_group_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "MessageQueryRepository.FIFO_CHANNELS",
                    List.of("fifo_message_group_pkey", "consumer_group_id = message_group >")),
            Map.entry(
                    "MessageQueryRepository.COUNT_FIFO_CHANNEL",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "MessageQueryRepository.SIZE_FIFO_CHANNEL",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "FifoDeliveryRepository.PURGE",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group =")),
            Map.entry(
                    "FifoDeliveryRepository.PURGE_DEDUPLICATION_IDS",
                    List.of("fifo_deduplication_pkey", "consumer_group_id = scope =")),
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
                    "FifoDeliveryRepository.DELETE_RECEIVED",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry(
                    "FifoDeliveryRepository.HIDE_RECEIVED",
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
                    "ClaimRepository.CLAIM",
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
                    "MessageSearchRepository.RECEIVED_ONCE",
                    List.of("delivery_received", "consumer_group_id = receive_count = visible_at <=")),
            Map.entry(
                    "MessageSearchRepository.MOVED_OLDEST_FIRST",
                    List.of("moved_delivery_pkey", "consumer_group_id = id >")),
            Map.entry(
                    "MessageSearchRepository.MOVED_NEWEST_FIRST",
                    List.of("moved_delivery_pkey", "consumer_group_id = id <")),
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
            Map.entry(
                    "ArchiveSearchRepository.NEWEST_FIRST",
                    List.of("archived_message_pkey", "archive_id = ROW(finished_at, id) < finished_at >=")),
            Map.entry(
                    "ArchiveSearchRepository.OLDEST_FIRST",
                    List.of("archived_message_pkey", "archive_id = ROW(finished_at, id) > finished_at <")),
            Map.entry("ArchiveRepository.OLDEST", List.of("archived_message_pkey", "archive_id = finished_at <=")),
            Map.entry("ArchiveRepository.DELETE", List.of("archived_message_pkey", "archive_id = finished_at = id =")),
            Map.entry("ArchiveOriginRepository.COPIES", List.of("archived_message_origin", "archive_id split_part")),
            Map.entry("ArchiveOriginRepository.ORIGINS", List.of("archived_message_replayed", "archive_id id =")),
            Map.entry("ArchiveOriginRepository.MARK_REMOVED", List.of("archived_message_replayed", "archive_id id =")),
            Map.entry(
                    "ReplayRepository.OVERTAKEN", List.of("replay_record_group", "consumer_group_id message_group =")),
            Map.entry(
                    "QueuedReplayRepository.REPLAYS",
                    List.of("delivery_pkey", "consumer_group_id = bucket = visible_at = id =")),
            Map.entry(
                    "QueuedReplayRepository.FIFO_REPLAYS",
                    List.of("fifo_delivery_pkey", "consumer_group_id = message_group = sequence")),
            Map.entry("PushRepository.LEASE", List.of("push_due", "topic_id = subscription_id = due_at")));

    /**
     * At the time 2000, each of 2,000 channels has 10 messages in flight and 10 behind them, and the channel 1500 is
     * free again.
     */
    private static final String BUSY_CHANNELS = """
            INSERT INTO active_consumer_group (queue_id, queue_version, consumer_group_id) VALUES (1, 1, 1);
            INSERT INTO fifo_message_group (queue_id, consumer_group_id, message_group, version, ready_at,
                                            first_timeout_at, first_sequence, last_sequence)
            SELECT 1, 1, channel, 1, timeout, timeout, 1, 10
            FROM generate_series(1, 2000) AS channel,
                 coalesce(CASE channel WHEN 1500 THEN 1500 END, 9000 + channel) AS timeout;
            INSERT INTO fifo_delivery (queue_id, consumer_group_id, message_group, sequence, id, sent_at, visible_at,
                                       receive_count, body)
            SELECT 1, 1, message_group, n, n, 1000, CASE WHEN n <= 10 THEN ready_at ELSE 1000 END, (n <= 10)::int, ''
            FROM fifo_message_group, generate_series(1, 20) AS n WHERE queue_id = 1;
            INSERT INTO fifo_deduplication (queue_id, consumer_group_id, scope, deduplication, id, sequence, expires_at)
            SELECT 1, 1, message_group, sequence, id, sequence, 9000 FROM fifo_delivery WHERE queue_id = 1
            """;

    /** Statements that must not read the other channels of {@link #BUSY_CHANNELS}. */
    private static final List<String> ON_ONE_CHANNEL = List.of(
            "MessageGroupRepository.LOCK_CHANNEL",
            "MessageGroupRepository.LOCK_READY",
            "MessageGroupRepository.HAS_OTHER_HOLDER",
            "MessageGroupRepository.UPDATE_HEADS",
            "FifoDeliveryRepository.HEADS",
            "FifoDeliveryRepository.PURGE",
            "FifoDeliveryRepository.PURGE_DEDUPLICATION_IDS",
            "DeadLetterRepository.NEXT_DUE",
            "DeadLetterRepository.LOCK_DUE_GROUPS",
            "DeadLetterRepository.DUE_IN_GROUPS",
            "MessageQueryRepository.NEXT_VISIBLE",
            "MessageQueryRepository.FIFO_CHANNELS",
            "MessageQueryRepository.COUNT_FIFO_CHANNEL",
            "MessageQueryRepository.SIZE_FIFO_CHANNEL");

    /** The parameters of those statements, by value. A parameter that is an array gets one element. */
    private static final Map<String, List<String>> ARGUMENTS = Map.of(
            "0", List.of("after", "bucket", "expiredUntil", "sentAfter", "startReadyAt", "startSequence"),
            "1",
                    List.of(
                            "consumerGroupId",
                            "firstSequence",
                            "originId",
                            "position",
                            "queueId",
                            "queueIds",
                            "receives",
                            "sequence"),
            "10", List.of("lastSequence", "limit", "maxReceives", "perGroup", "wanted"),
            "1500", List.of("channel", "last", "messageGroup"),
            "2000", List.of("now", "requestedAt"),
            "5000", List.of("lookAhead", "maxBytes", "newestId", "retention", "until"),
            "true", List.of("anyQueue"),
            "FIFO", List.of("kind"),
            "FIFO_CHANNEL", List.of("bucketing"));

    /** The index entries and rows of FIFO tables that this connection has read. Only differences mean anything. */
    private static final String ROWS_READ =
            "SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class WHERE relname LIKE 'fifo%'";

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
                            "Seq Scan on (delivery|moved_delivery|dead_letter_|payload|archived_message|archive_usage|latest_|fifo_|push|publication|topic_)");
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
        assertThat(plan("ClaimRepository.LOCK_VISIBLE"))
                .containsPattern("using delivery_released on .*\\n\\s*Index Cond: .*consumer_group_id.*bucket =");
    }

    @Test
    void dueFifoDeadLettersAreFoundWithoutReadingTheBacklog() throws Exception {
        assertThat(plan("DeadLetterRepository.NEXT_DUE")).contains("using fifo_message_group_seen");
    }

    /** PostgreSQL has counted the rows either while the tables were empty, or after they were filled. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void statementsOnAFifoChannelDoNotReadThousandsOfBusyOnes(boolean counted) throws Exception {
        assumeFalse(PostgresChoice.isCitus(), "Nothing is distributed here");
        TestDatabase database = newDatabaseWithTables();
        for (String table : List.of("fifo_delivery", "fifo_message_group", "fifo_deduplication")) {
            database.jdbc().execute("ALTER TABLE " + table + " SET (autovacuum_enabled = false)");
        }
        (counted ? List.of(BUSY_CHANNELS, "ANALYZE") : List.of("VACUUM ANALYZE", BUSY_CHANNELS))
                .forEach(database.jdbc()::execute);

        Map<String, Long> rowsRead = new TreeMap<>();
        try (Connection connection = connect(database.url(), database.user(), database.password())) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            jdbc.execute("SET plan_cache_mode = force_generic_plan");
            connection.setAutoCommit(false);
            for (String statement : ON_ONE_CHANNEL) {
                long before = jdbc.queryForObject(ROWS_READ, Long.class);
                for (String text : STATEMENTS.get(statement).split(";\n")) {
                    jdbc.execute("DEALLOCATE ALL; PREPARE statement AS " + numbered(text));
                    jdbc.execute("EXECUTE statement(" + arguments(text) + ")");
                }
                rowsRead.put(statement, jdbc.queryForObject(ROWS_READ, Long.class) - before);
                connection.rollback();
            }
        }

        assertThat(rowsRead)
                .allSatisfy((statement, rows) -> assertThat(rows).as(statement).isBetween(1L, 50L));
    }

    /** PostgreSQL 18 would skip them by itself, so only {@link InstalledPostgresPlansIT} can fail. */
    @Test
    void theSearchForVisibleChannelsDoesNotReadTheMessagesInFlight() throws Exception {
        assumeFalse(PostgresChoice.isCitus(), "Nothing is distributed here");
        TestDatabase database = newDatabaseWithTables();
        database.jdbc().execute("""
                INSERT INTO active_consumer_group (queue_id, queue_version, consumer_group_id) VALUES (1, 1, 1);
                INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at)
                SELECT 1, 1, 7 + n % 2, 9000 + n, n, 1000 FROM generate_series(1, 100000) AS n
                UNION ALL SELECT 1, 1, 9, 1000, 0, 1000
                """);
        String text = STATEMENTS.get("ClaimRepository.VISIBLE_CHANNELS");

        try (Connection connection = connect(database.url(), database.user(), database.password())) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            jdbc.execute("SET plan_cache_mode = force_generic_plan; PREPARE statement AS " + numbered(text));
            connection.setAutoCommit(false);

            assertThat(jdbc.query("EXECUTE statement(" + arguments(text) + ")", (row, n) -> row.getInt("bucket")))
                    .containsExactly(9);
            assertThat(jdbc.queryForObject(
                            "SELECT pg_stat_get_xact_blocks_fetched('delivery_pkey'::regclass)", Long.class))
                    .isBetween(1L, 50L);
        }
    }

    /** All dead letters count as received. With little memory, 10,000 are too many to hash, as a million always are. */
    @Test
    void aReplayReadsTheDeadLettersOnlyOnceToLookForItsEarlierOnes() throws Exception {
        assumeFalse(PostgresChoice.isCitus(), "Nothing is distributed here");
        TestDatabase database = newDatabaseWithTables();
        database.jdbc().execute("""
                INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, receive_count)
                SELECT 1, 1, -1, n, n, 1, 1 FROM generate_series(1, 10000) AS n;
                INSERT INTO replay_record (queue_id, consumer_group_id, origin_id, replay_key, sent_at, recorded_at)
                SELECT 1, 1, 1, n, 1, 1 FROM generate_series(10000, 10020) AS n;
                ANALYZE delivery
                """);
        String text = STATEMENTS.get("ReplayRepository.ALREADY_REPLAYED");

        try (Connection connection = connect(database.url(), database.user(), database.password())) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            jdbc.execute("SET work_mem = '64kB'; SET plan_cache_mode = force_custom_plan");
            jdbc.execute("PREPARE statement AS " + numbered(text));
            connection.setAutoCommit(false);

            assertThat(jdbc.queryForList("EXECUTE statement(" + arguments(text) + ")", Long.class))
                    .containsExactly(1L);
            assertThat(jdbc.queryForObject(
                            "SELECT pg_stat_get_xact_tuples_returned('delivery_pkey'::regclass)", Long.class))
                    .isBetween(10_000L, 20_000L);
        }
    }

    private static String arguments(String text) {
        return parameters(text).stream()
                .map(name -> {
                    String value = ARGUMENTS.keySet().stream()
                            .filter(candidate -> ARGUMENTS.get(candidate).contains(name))
                            .findAny()
                            .orElseThrow(() -> new AssertionError("no value for :" + name));
                    boolean array = name.equals("queueIds")
                            || Pattern.compile(":" + name + "::\\w+\\[")
                                    .matcher(text)
                                    .find();
                    return array ? "'{" + value + "}'" : "'" + value + "'";
                })
                .collect(Collectors.joining(", "));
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

    private String plan(String statement) throws Exception {
        assumeFalse(PostgresChoice.isCitus(), "Citus makes no plan without the values of the parameters");
        StringBuilder plans = new StringBuilder();
        for (String text : STATEMENTS.get(statement).split(";\n")) {
            plans.append(explain(text));
        }
        return plans.toString();
    }

    /** {@code EXPLAIN (GENERIC_PLAN)} would need PostgreSQL 16. */
    private String explain(String text) throws SQLException {
        try (Statement prepare = explaining.createStatement()) {
            prepare.execute("DEALLOCATE ALL; SET plan_cache_mode = force_generic_plan");
            prepare.execute("PREPARE statement AS " + numbered(text));
        }
        String nulls = parameters(text).stream().map(_ -> "NULL").collect(Collectors.joining(", "));
        return lines("EXPLAIN (COSTS OFF) EXECUTE statement" + (nulls.isEmpty() ? "" : "(" + nulls + ")"));
    }

    /** Explains with a placeholder value of each parameter's type, and with arrays of one such element. */
    private String explainForOneQueue(String text) throws SQLException {
        try (Statement prepare = explaining.createStatement()) {
            prepare.execute("DEALLOCATE ALL");
            prepare.execute("PREPARE statement AS " + numbered(text));
        }
        List<String> values = lines("""
                SELECT format('%L::%s', CASE WHEN type::text LIKE '%[]' THEN '{"' || value || '"}' ELSE value END, type)
                FROM pg_prepared_statements, unnest(parameter_types) AS type, coalesce(
                  CASE replace(type::text, '[]', '') WHEN 'boolean' THEN 'false' WHEN 'tid' THEN '(0,1)'
                    WHEN 'timestamp with time zone' THEN 'epoch' WHEN 'uuid' THEN md5('') END, '1') AS value
                """).lines().toList();
        return lines("EXPLAIN (COSTS OFF) "
                + Pattern.compile("\\$(\\d+)")
                        .matcher(numbered(text))
                        .replaceAll(number -> values.get(Integer.parseInt(number.group(1)) - 1)));
    }

    private static List<String> parameters(String text) {
        return PARAMETER
                .matcher(text)
                .results()
                .map(name -> name.group(1))
                .distinct()
                .toList();
    }

    private static String numbered(String text) {
        List<String> names = parameters(text);
        return PARAMETER.matcher(text).replaceAll(name -> "\\$" + (names.indexOf(name.group(1)) + 1));
    }

    private String lines(String query) throws SQLException {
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
    private Connection connect(String url, String user, String password) throws SQLException {
        Connection connection = DriverManager.getConnection(
                url + (url.contains("?") ? "&" : "?") + "preferQueryMode=simple", user, password);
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
