package dev.polyqueue.engine.citus;

import static java.util.stream.Collectors.groupingBy;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.sql.SqlArrays;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Divides work that concerns all queues or all topics by Citus shard. One statement for each queue would cost too much.
 * One statement for all shards could neither lock rows nor step through an index, and would fail whenever one node is
 * down. Plain PostgreSQL counts as one shard.
 */
@Component
public class ShardRunner {

    private static final Logger log = LoggerFactory.getLogger(ShardRunner.class);

    /** How long an unavailable node is skipped, in terms of the time that it took to notice the outage. */
    private static final Pacing BACKOFF = Pacing.times(5).atMost(Duration.ofSeconds(10));

    /**
     * Finds the shard and the node of each queue ID, on Citus only. All distributed tables are co-located, so any one
     * of them gives the answer.
     */
    private static final String LOCATE = """
            SELECT placement.groupid, placement.shardid, array_agg(wanted.id) AS ids
            FROM unnest(:ids::int8[]) AS wanted(id)
            CROSS JOIN LATERAL get_shard_id_for_distribution_column('active_consumer_group', wanted.id) AS shard(id)
            JOIN pg_dist_placement AS placement ON placement.shardid = shard.id
            GROUP BY placement.groupid, placement.shardid ORDER BY placement.shardid
            """;

    /** @param complete false if a node was left out because it is unavailable */
    public record Results<T>(List<T> values, boolean complete) {}

    private record Placement<R>(int node, Shard<R> shard) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;
    private final TransactionRunner transactions;
    private final TransactionRunner wholeQueueTransactions;

    /** For each node that has failed, the {@link System#nanoTime} at which it is tried again. */
    private final Map<Integer, Long> retryAt = new ConcurrentHashMap<>();

    ShardRunner(
            JdbcClient jdbc,
            Distribution distribution,
            TransactionRunner transactions,
            PlatformTransactionManager manager,
            DatabaseTimeouts timeouts) {
        this.jdbc = jdbc;
        this.distribution = distribution;
        this.transactions = transactions;
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setTimeout(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        this.wholeQueueTransactions = new TransactionRunner(template, timeouts);
    }

    /**
     * Splits rows by shard, for statements in the caller's transaction. The rows of a queue keep their order. No rows
     * give no shard.
     *
     * @param queueId the value of the distribution column
     */
    public <R> List<Shard<R>> split(Collection<R> rows, ToLongFunction<? super R> queueId) {
        return locate(rows, queueId).stream().map(Placement::shard).toList();
    }

    /**
     * Runs short statements for each shard, in one transaction for each node, and blocks until all have ended. Leaves
     * out the workers of Citus that are unavailable.
     *
     * @throws StoreUnavailableException if plain PostgreSQL or the coordinator is unavailable
     */
    public <R, T> Results<T> poll(
            Collection<R> rows, ToLongFunction<? super R> queueId, Function<Shard<R>, List<T>> statements) {
        return onEachNode(transactions, locate(rows, queueId), statements);
    }

    /** Like {@link #poll}, for statements that may read whole queues. */
    public <R, T> Results<T> maintain(
            Collection<R> rows, ToLongFunction<? super R> queueId, Function<Shard<R>, List<T>> statements) {
        return onEachNode(wholeQueueTransactions, locate(rows, queueId), statements);
    }

    private <R, T> Results<T> onEachNode(
            TransactionRunner transaction, List<Placement<R>> placements, Function<Shard<R>, List<T>> statements) {
        List<T> values = new ArrayList<>();
        boolean complete = true;
        Map<Integer, List<Placement<R>>> byNode = placements.stream().collect(groupingBy(Placement::node));
        for (Map.Entry<Integer, List<Placement<R>>> node : new TreeMap<>(byNode).entrySet()) {
            long startedAt = System.nanoTime();
            if (startedAt - retryAt.getOrDefault(node.getKey(), startedAt) < 0 || isKnownDown(node.getValue())) {
                complete = false;
                continue;
            }
            try {
                values.addAll(transaction.call(() -> node.getValue().stream()
                        .flatMap(placement -> statements.apply(placement.shard()).stream())
                        .toList()));
                retryAt.remove(node.getKey());
            } catch (StoreUnavailableException failure) {
                if (!distribution.citus()) {
                    throw failure;
                }
                if (Outage.of(failure) != null) { // a slow statement or a lock must not stop the other jobs
                    backOff(node.getKey(), startedAt, failure);
                }
                complete = false;
            }
        }
        return new Results<>(values, complete);
    }

    private void backOff(int node, long startedAt, StoreUnavailableException failure) {
        if (retryAt.put(node, BACKOFF.nextRunAt(startedAt, System.nanoTime())) == null) {
            log.warn(
                    "Polling and maintenance will skip the Citus worker in group {} until it responds: {}",
                    node,
                    NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
        }
    }

    private <R> boolean isKnownDown(List<Placement<R>> node) {
        return !node.stream()
                .flatMap(placement -> placement.shard().queueIds().stream())
                .allMatch(distribution::isReachable);
    }

    private <R> List<Placement<R>> locate(Collection<R> rows, ToLongFunction<? super R> queueId) {
        if (rows.isEmpty()) {
            return List.of();
        }
        if (!distribution.citus()) {
            return List.of(new Placement<>(0, Shard.whole(List.copyOf(rows))));
        }
        Map<Long, List<R>> byQueue = rows.stream().collect(groupingBy(queueId::applyAsLong));
        return transactions.call(() -> jdbc.sql(LOCATE)
                .param("ids", SqlArrays.longs(byQueue.keySet(), Long::longValue))
                .query((row, _) -> {
                    List<Long> ids = Stream.of((Long[]) row.getArray("ids").getArray())
                            .sorted()
                            .toList();
                    List<R> own = ids.stream()
                            .flatMap(id -> byQueue.getOrDefault(id, List.of()).stream())
                            .toList();
                    return new Placement<>(row.getInt("groupid"), new Shard<>(own, ids));
                })
                .list());
    }
}
