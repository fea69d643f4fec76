package dev.polyqueue.engine.citus;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Knows whether the database is a Citus cluster, and splits the rows of a batch accordingly. Citus runs a statement as
 * PostgreSQL would only if it stays within one
 * shard, so there each execution serves one queue. The text of the
 * statement is the same.
 */
public final class Distribution {

    private volatile boolean citus;
    private volatile Set<Long> unreachable = Set.of();

    public Distribution(boolean citus) {
        this.citus = citus;
    }

    /** Whether Citus distributes the message tables. Another server may distribute them while this one is running. */
    public boolean citus() {
        return citus;
    }

    public void switchToCitus() {
        citus = true;
    }

    /** Returns false if the messages of this queue or topic are on a worker that is known to be down. */
    public boolean isReachable(long id) {
        Set<Long> ids = unreachable;
        return ids.isEmpty() || !ids.contains(id);
    }

    public void setUnreachable(Set<Long> ids) {
        unreachable = ids;
    }

    /** Runs a transaction that uses only distributed tables. On Citus, it may go to {@link AnyNode}. */
    public void onAnyNode(int preferred, Runnable transaction) {
        if (citus) {
            AnyNode.run(preferred, transaction);
        } else {
            transaction.run();
        }
    }

    /**
     * Splits the rows of a batch into one partition on plain PostgreSQL, and
     * into one for each queue on Citus, ordered
     * by queue ID. Rows keep their order. Without rows, there is no partition.
     *
     * @param queueId gives the distribution column, which for publications and pushes is the topic ID
     */
    public <R> List<QueuePartition<R>> split(Collection<R> rows, ToLongFunction<? super R> queueId) {
        if (rows.isEmpty()) {
            return List.of();
        }
        long first = queueId.applyAsLong(rows.iterator().next());
        boolean several = rows.stream().anyMatch(row -> queueId.applyAsLong(row) != first);
        if (!several || !citus) {
            return List.of(new QueuePartition<>(List.copyOf(rows), first, several));
        }
        return rows.stream().collect(groupingBy(queueId::applyAsLong, TreeMap::new, toList())).entrySet().stream()
                .map(queue -> new QueuePartition<>(queue.getValue(), queue.getKey(), false))
                .toList();
    }
}
