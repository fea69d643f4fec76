package dev.polyqueue.engine.citus;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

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
    private final Set<Integer> down = ConcurrentHashMap.newKeySet();

    /** An address is a node's host and port within the cluster, which may differ from those in the setting. */
    private final Map<String, Integer> nodesByAddress = new ConcurrentHashMap<>();

    private volatile Map<Long, String> addressesByQueue = Map.of();

    public NodeAffinity(int configuredNodes) {
        this.nodes = Math.max(1, configuredNodes);
    }

    /** The number of nodes, at least 1. */
    public int nodes() {
        return nodes;
    }

    /** Returns the node that stores the queue. If that is unknown or down, returns another one. */
    public int nodeOf(long queueId) {
        String address = addressesByQueue.getOrDefault(queueId, "");
        return firstUp(nodesByAddress.getOrDefault(address, Math.floorMod(queueId, nodes)));
    }

    /** Returns the given node, unless it is down and another one is up. */
    private int firstUp(int preferred) {
        for (int i = 0; i < nodes; i++) {
            int node = (preferred + i) % nodes;
            if (!down.contains(node)) {
                return node;
            }
        }
        return preferred;
    }

    /** Whether the node has given its address, and has not failed since. */
    public boolean isKnownUp(int node) {
        return !down.contains(node) && nodesByAddress.containsValue(node);
    }

    public void markUp(int node, String address) {
        nodesByAddress.put(address, node);
        down.remove(node);
    }

    public boolean isDown(int node) {
        return down.contains(node);
    }

    /** Returns whether the node was up until now. */
    public boolean markDown(int node) {
        return down.add(node);
    }

    /** Records the address at which each queue is stored, and those that the coordinator cannot reach. */
    public void update(Map<Long, String> placements, List<String> unreachable) {
        addressesByQueue = placements;
        unreachable.stream().map(nodesByAddress::get).filter(Objects::nonNull).forEach(this::markDown);
    }
}
