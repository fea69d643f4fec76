package dev.polyqueue.engine.citus;

import java.util.List;
import java.util.Map;

/**
 * Chooses the node that runs a queue's batches. The node that stores the queue forwards no statements, and commits in
 * one phase. Any other node works too, because Citus still routes each statement, so an outdated choice only costs
 * time.
 *
 * <p>A node is an index into {@code polyqueue.database.nodes}. Without that setting, there is only node 0.
 */
public final class NodeAffinity {

    /** Readiness probes use the IDs from this one to -1, which are enough to have some on every node. */
    public static final long MIN_PROBE_ID = -100;

    private final int nodes;
    private volatile List<Integer> available = List.of();
    private volatile Map<Long, Integer> byQueue = Map.of();

    public NodeAffinity(int configuredNodes) {
        this.nodes = Math.max(1, configuredNodes);
    }

    /** The number of nodes, at least 1. */
    public int nodes() {
        return nodes;
    }

    /** Returns the node that stores the queue. If that is unknown or unavailable, returns another one. */
    public int nodeOf(long queueId) {
        List<Integer> others = available;
        return others.isEmpty()
                ? Math.floorMod(queueId, nodes)
                : byQueue.getOrDefault(queueId, others.get(Math.floorMod(queueId, others.size())));
    }

    /** @param nodesByQueue for the queues that are stored on one of the available nodes */
    public void update(List<Integer> availableNodes, Map<Long, Integer> nodesByQueue) {
        byQueue = nodesByQueue;
        available = availableNodes;
    }
}
