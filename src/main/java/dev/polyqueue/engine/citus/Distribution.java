package dev.polyqueue.engine.citus;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Says how many queues one statement may serve. Citus runs a statement as PostgreSQL would only if it stays within one shard, so there
 * it gets one queue at a time. The text of the statement is the same.
 */
public final class Distribution {

    private volatile boolean citus;
    private volatile Set<Long> unreachable = Set.of();

    public Distribution(boolean citus) {
        this.citus = citus;
    }

    /** Whether Citus distributes the tables of messages. Another server may bring that about while this one runs. */
    public boolean citus() {
        return citus;
    }

    public void switchToCitus() {
        citus = true;
    }

    /** False for the ID of a queue or topic whose messages are on a worker that is known not to answer. */
    public boolean isReachable(long id) {
        Set<Long> ids = unreachable;
        return ids.isEmpty() || !ids.contains(id);
    }

    public void setUnreachable(Set<Long> ids) {
        unreachable = ids;
    }

    /** Runs a transaction that uses only distributed tables. On Citus, it may go to {@link AnyNode}. */
    public void onAnyNode(Runnable transaction) {
        if (citus) {
            AnyNode.run(transaction);
        } else {
            transaction.run();
        }
    }

    /**
     * Splits the rows of a batch into those of each execution of a statement: all of them on plain PostgreSQL, and those of one queue on
     * Citus, in the order of the IDs. Rows keep their order. No rows give no part.
     *
     * @param queueId the value of the distribution column, which for publications and pushes is the ID of the topic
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
