package dev.polyqueue.admin.console.diagram;

import dev.polyqueue.admin.console.queue.QueueCountCache.Group;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects all nodes and edges, and selects those to show. Nodes are built lazily, so only shown ones are counted. */
final class DiagramGraph {

    private static final int MAX_NODES = 100;

    /**
     * @param group the consumer group to count for the node, if any
     * @param node builds the node from the counts, which are by consumer group ID
     */
    private record Vertex(
            String name, @Nullable Group group, Function<Map<Integer, MessageCounts>, DiagramNode> node) {}

    private final Map<String, Vertex> vertices = new LinkedHashMap<>();
    private final Set<DiagramEdge> edges = new LinkedHashSet<>();
    private final QueueLookup queues;

    DiagramGraph(QueueLookup queues) {
        this.queues = queues;
    }

    /** Nodes that are added earlier are preferred if not all can be shown. Of two with one ID, the first stays. */
    void addNode(String id, String name, Supplier<DiagramNode> node) {
        vertices.putIfAbsent(id, new Vertex(name, null, _ -> node.get()));
    }

    void addGroupNode(String id, String name, Group group) {
        vertices.putIfAbsent(
                id,
                new Vertex(
                        name,
                        group,
                        counts -> DiagramNode.ofGroup(
                                id,
                                name,
                                group.queue().key(),
                                group.consumerGroup(),
                                counts.get(group.consumerGroup().id()))));
    }

    void addEdge(DiagramEdge edge) {
        edges.add(edge);
    }

    boolean hasNode(String id) {
        return vertices.containsKey(id);
    }

    /** Whether a queue exists, even if it has no node. */
    boolean exists(QueueKey queue) {
        return queues.exists(queue);
    }

    boolean getsDeadLetters(String id) {
        return edges.stream()
                .anyMatch(edge -> edge.kind() == DiagramEdge.Kind.DEAD_LETTERS
                        && edge.to().equals(id));
    }

    /** @param counter counts the messages of consumer groups, by their IDs */
    Diagram diagram(String search, Function<List<Group>, Map<Integer, MessageCounts>> counter) {
        edges.removeIf(edge -> !vertices.containsKey(edge.to())); // to an account that is not shown
        Set<String> selected = select(search.toLowerCase(Locale.ROOT));
        Set<String> shown = selected.stream().limit(MAX_NODES).collect(Collectors.toCollection(TreeSet::new));
        List<Vertex> nodes = shown.stream()
                .map(id -> Objects.requireNonNull(vertices.get(id)))
                .toList();
        Map<Integer, MessageCounts> counts = counter.apply(
                nodes.stream().map(Vertex::group).filter(Objects::nonNull).toList());
        return new Diagram(
                nodes.stream().map(vertex -> vertex.node().apply(counts)).toList(),
                edges.stream()
                        .filter(edge -> shown.contains(edge.from()) && shown.contains(edge.to()))
                        .sorted(Comparator.comparing(DiagramEdge::from).thenComparing(DiagramEdge::to))
                        .toList(),
                selected.size());
    }

    /**
     * Returns the nodes whose name contains a text, each followed by all nodes that are connected to it. Unconnected
     * nodes come last.
     */
    private Set<String> select(String part) {
        Map<String, List<String>> neighbors = new HashMap<>();
        for (DiagramEdge edge : edges) {
            neighbors.computeIfAbsent(edge.from(), _ -> new ArrayList<>()).add(edge.to());
            neighbors.computeIfAbsent(edge.to(), _ -> new ArrayList<>()).add(edge.from());
        }
        Set<String> selected = new LinkedHashSet<>();
        vertices.entrySet().stream()
                .filter(vertex ->
                        vertex.getValue().name().toLowerCase(Locale.ROOT).contains(part))
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(id -> !neighbors.containsKey(id)))
                .forEachOrdered(start -> {
                    Deque<String> next = new ArrayDeque<>(List.of(start));
                    while (!next.isEmpty()) {
                        String id = next.remove();
                        if (selected.add(id)) {
                            next.addAll(neighbors.getOrDefault(id, List.of()));
                        }
                    }
                });
        return selected;
    }
}
