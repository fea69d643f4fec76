package dev.polyqueue.engine.citus;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementCreatorFactory;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes a transaction on {@link AnyNode} hold each shard before it first uses it. Otherwise Citus could move a shard
 * that a worker has only read, and that worker would then write to the abandoned copy without any error.
 *
 * <p>Spring Boot builds the {@code JdbcClient} on this template, so it sees every statement that has named parameters.
 * It holds the shard even if the queue is only read, because another queue on that shard may be written later. On plain
 * PostgreSQL, it does nothing.
 */
@Component
class ShardHoldingTemplate extends NamedParameterJdbcTemplate {

    /** The parameters by which statements choose their shards. Each has a single ID. */
    private static final List<String> SHARD_KEYS = List.of("queueId", "rowQueueId", "targetQueueId", "topicId");

    /** The statements that Citus treats as writes, and which therefore hold their shard themselves. */
    private static final Pattern WRITE =
            Pattern.compile("(WITH \\w+ AS \\(\\s*)?(DELETE|UPDATE|INSERT [^)]*\\)\\s*VALUES)\\b");

    /** The queues and topics whose shards a transaction holds. */
    private record Held(Set<Object> ids) {}

    ShardHoldingTemplate(JdbcTemplate jdbc) {
        super(jdbc);
    }

    @Override
    protected PreparedStatementCreator getPreparedStatementCreator(
            String sql, SqlParameterSource parameters, @Nullable Consumer<PreparedStatementCreatorFactory> customizer) {
        if (AnyNode.isAllowed()) {
            holdShards(sql, parameters);
        }
        return super.getPreparedStatementCreator(sql, parameters, customizer);
    }

    private void holdShards(String sql, SqlParameterSource parameters) {
        List<Object> ids = SHARD_KEYS.stream()
                .filter(parameters::hasValue)
                .map(parameters::getValue)
                .toList();
        if (ids.isEmpty()) {
            throw new IllegalArgumentException("A statement in a batch needs one of " + SHARD_KEYS + ": " + sql);
        }
        boolean holdsItself = ids.size() == 1 && WRITE.matcher(sql).lookingAt();
        for (Object id : ids) {
            if (held().ids.add(id) && !holdsItself) {
                update(CitusSql.HOLD, Map.of("queueId", id));
            }
        }
    }

    private Held held() {
        if (TransactionSynchronizationManager.getResource(this) instanceof Held held) {
            return held;
        }
        Held none = new Held(new HashSet<>());
        TransactionSynchronizationManager.bindSynchronizedResource(this, none);
        return none;
    }
}
