package dev.polyqueue.store.queue;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.GroupDefinition;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.queue.QueueStore;
import dev.polyqueue.store.cluster.ChangeCounter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** Reads {@code queue} and {@code consumer_group}. */
@Transactional
abstract class QueueRows implements QueueStore {

    private static final String FIND = """
            SELECT queue.id, queue.dialect, queue.account, queue.region, queue.name, queue.kind, queue.delay_ms,
              queue.visibility_timeout_ms, queue.retention_ms, queue.receive_wait_ms, queue.maximum_message_size,
              queue.dead_letter_queue, queue.max_receive_count, queue.deduplication_scope, queue.bucketing,
              queue.attributes, queue.tags, queue.created_at, queue.modified_at, queue.version,
              consumer_group.group_id, consumer_group.name AS group_name, consumer_group.is_primary,
              consumer_group.dead_letters_of, consumer_group.enabled, consumer_group.filter,
              consumer_group.max_receive_count AS group_max_receive_count,
              consumer_group.attributes AS group_attributes, consumer_group.tags AS group_tags,
              consumer_group.created_at AS group_created_at, consumer_group.modified_at AS group_modified_at
            FROM queue
            JOIN consumer_group ON consumer_group.queue_id = queue.id
            WHERE queue.dialect = :dialect AND queue.account = :account AND queue.region = :region
              AND queue.name = :name
            ORDER BY consumer_group.is_primary DESC, consumer_group.name
            """;

    /** The queues of an account, or of all. */
    private static final String EACH = """
            SELECT queue.id, queue.dialect, queue.account, queue.region, queue.name, queue.kind, queue.delay_ms,
              queue.visibility_timeout_ms, queue.retention_ms, queue.receive_wait_ms, queue.maximum_message_size,
              queue.dead_letter_queue, queue.max_receive_count, queue.deduplication_scope, queue.bucketing,
              queue.attributes, queue.tags, queue.created_at, queue.modified_at, queue.version,
              consumer_group.group_id, consumer_group.name AS group_name, consumer_group.is_primary,
              consumer_group.dead_letters_of, consumer_group.enabled, consumer_group.filter,
              consumer_group.max_receive_count AS group_max_receive_count,
              consumer_group.attributes AS group_attributes, consumer_group.tags AS group_tags,
              consumer_group.created_at AS group_created_at, consumer_group.modified_at AS group_modified_at
            FROM queue
            JOIN consumer_group ON consumer_group.queue_id = queue.id
            WHERE CAST(:account AS text) IS NULL OR queue.account = :account
            ORDER BY queue.id, consumer_group.is_primary DESC, consumer_group.name
            """;

    private static final String LIST = """
            WITH page AS (
              SELECT id FROM queue
              WHERE dialect = :dialect AND account = :account AND region = :region
                AND name > :after AND name LIKE :pattern
                AND (CAST(:deadLetterQueue AS text) IS NULL OR dead_letter_queue = :deadLetterQueue)
              ORDER BY name
              LIMIT :limit)
            SELECT queue.id, queue.dialect, queue.account, queue.region, queue.name, queue.kind, queue.delay_ms,
              queue.visibility_timeout_ms, queue.retention_ms, queue.receive_wait_ms, queue.maximum_message_size,
              queue.dead_letter_queue, queue.max_receive_count, queue.deduplication_scope, queue.bucketing,
              queue.attributes, queue.tags, queue.created_at, queue.modified_at, queue.version,
              consumer_group.group_id, consumer_group.name AS group_name, consumer_group.is_primary,
              consumer_group.dead_letters_of, consumer_group.enabled, consumer_group.filter,
              consumer_group.max_receive_count AS group_max_receive_count,
              consumer_group.attributes AS group_attributes, consumer_group.tags AS group_tags,
              consumer_group.created_at AS group_created_at, consumer_group.modified_at AS group_modified_at
            FROM page
            JOIN queue ON queue.id = page.id
            JOIN consumer_group ON consumer_group.queue_id = queue.id
            ORDER BY queue.name, consumer_group.is_primary DESC, consumer_group.name
            """;

    private static final String REGIONS = "SELECT DISTINCT region FROM queue WHERE dialect = :dialect ORDER BY region";

    final JdbcClient jdbc;
    private final ChangeCounter changes;

    QueueRows(DataSource dataSource, ChangeCounter changes) {
        this.changes = changes;
        this.jdbc = JdbcClient.create(dataSource);
    }

    @Override
    public Optional<Queue> find(QueueKey key) {
        return read(jdbc.sql(FIND).params(params(key))).stream().findFirst();
    }

    @Override
    public List<Queue> list(QueueListing listing) {
        return list(listing, null);
    }

    @Override
    public List<Queue> listSources(QueueListing listing, String deadLetterQueue) {
        return list(listing, deadLetterQueue);
    }

    private List<Queue> list(QueueListing listing, @Nullable String deadLetterQueue) {
        String prefix =
                listing.prefix().replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_");
        return read(jdbc.sql(LIST)
                .param("dialect", listing.dialect().name())
                .param("account", listing.account())
                .param("region", listing.region())
                .param("after", Objects.requireNonNullElse(listing.after(), ""))
                .param("pattern", prefix + "%")
                .param("deadLetterQueue", deadLetterQueue)
                .param("limit", listing.limit()));
    }

    @Override
    public List<Queue> ofAccount(String account) {
        return read(jdbc.sql(EACH).param("account", account));
    }

    @Override
    public List<Queue> all() {
        return read(jdbc.sql(EACH).param("account", null));
    }

    @Override
    public List<String> regions(Dialect dialect) {
        return jdbc.sql(REGIONS)
                .param("dialect", dialect.name())
                .query(String.class)
                .list();
    }

    @Override
    public long changeNumber() {
        return changes.read();
    }

    static Map<String, String> params(QueueKey key) {
        return Map.of(
                "dialect", key.dialect().name(),
                "account", key.account(),
                "region", key.region(),
                "name", key.name());
    }

    /** Reads rows that each have a queue and one of its groups. */
    private static List<Queue> read(JdbcClient.StatementSpec statement) {
        Map<Long, List<Queue>> rows = statement.query((row, number) -> queue(row)).list().stream()
                .collect(Collectors.groupingBy(Queue::id, LinkedHashMap::new, Collectors.toList()));
        return rows.values().stream().map(QueueRows::withAllGroups).toList();
    }

    private static Queue withAllGroups(List<Queue> rows) {
        Queue first = rows.get(0);
        return new Queue(
                first.id(),
                first.key(),
                first.kind(),
                first.definition(),
                rows.stream().map(Queue::primary).toList(),
                first.createdAt(),
                first.modifiedAt(),
                first.version());
    }

    private static Queue queue(ResultSet row) throws SQLException {
        QueueKey key = new QueueKey(
                Dialect.valueOf(row.getString("dialect")),
                row.getString("account"),
                row.getString("region"),
                row.getString("name"));
        Integer maxReceiveCount = row.getObject("max_receive_count", Integer.class);
        QueueSettings settings = new QueueSettings(
                Duration.ofMillis(row.getLong("delay_ms")),
                Duration.ofMillis(row.getLong("visibility_timeout_ms")),
                Duration.ofMillis(row.getLong("retention_ms")),
                Duration.ofMillis(row.getLong("receive_wait_ms")),
                row.getInt("maximum_message_size"),
                maxReceiveCount == null ? null : new Redrive(row.getString("dead_letter_queue"), maxReceiveCount),
                DeduplicationScope.valueOf(row.getString("deduplication_scope")),
                Bucketing.valueOf(row.getString("bucketing")));
        return new Queue(
                row.getLong("id"),
                key,
                QueueKind.valueOf(row.getString("kind")),
                new QueueDefinition(
                        settings, JsonText.read(row.getString("attributes")), JsonText.read(row.getString("tags"))),
                List.of(group(row)),
                row.getLong("created_at"),
                row.getLong("modified_at"),
                row.getLong("version"));
    }

    private static ConsumerGroup group(ResultSet row) throws SQLException {
        GroupDefinition definition = new GroupDefinition(
                row.getBoolean("enabled"),
                row.getString("filter"),
                row.getObject("group_max_receive_count", Integer.class),
                JsonText.read(row.getString("group_attributes")),
                JsonText.read(row.getString("group_tags")));
        return new ConsumerGroup(
                row.getInt("group_id"),
                row.getString("group_name"),
                row.getBoolean("is_primary"),
                row.getString("dead_letters_of"),
                definition,
                row.getLong("group_created_at"),
                row.getLong("group_modified_at"));
    }
}
