package dev.polyqueue.admin.console.diagram;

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
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects all nodes and edges, and selects those to show. Nodes are built lazily, so only shown ones are counted. */
final class DiagramGraph {

    private static final int MAX_NODES = 100;

    private record Vertex(String name, Supplier<CompletableFuture<DiagramNode>> node) {}

    private final Map<String, Vertex> vertices = new LinkedHashMap<>();
    private final Set<DiagramEdge> edges = new LinkedHashSet<>();

    /** Nodes that are added earlier are preferred if not all can be shown. Of two with one ID, the first stays. */
    void addNode(String id, String name, Supplier<CompletableFuture<DiagramNode>> node) {
        vertices.putIfAbsent(id, new Vertex(name, node));
    }

    void addEdge(DiagramEdge edge) {
        edges.add(edge);
    }

    boolean hasNode(String id) {
        return vertices.containsKey(id);
    }

    boolean getsDeadLetters(String id) {
        return edges.stream()
                .anyMatch(edge -> edge.kind() == DiagramEdge.Kind.DEAD_LETTERS
                        && edge.to().equals(id));
    }

    CompletableFuture<Diagram> diagram(String search) {
        edges.removeIf(edge -> !vertices.containsKey(edge.to())); // to a queue that was deleted
        Set<String> selected = select(search.toLowerCase(Locale.ROOT));
        Set<String> shown = selected.stream().limit(MAX_NODES).collect(Collectors.toCollection(TreeSet::new));
        List<CompletableFuture<DiagramNode>> nodes = shown.stream()
                .map(id -> Objects.requireNonNull(vertices.get(id)).node().get())
                .toList();
        return CompletableFuture.allOf(nodes.toArray(CompletableFuture[]::new))
                .thenApply(counted -> new Diagram(
                        nodes.stream().map(CompletableFuture::join).toList(),
                        edges.stream()
                                .filter(edge -> shown.contains(edge.from()) && shown.contains(edge.to()))
                                .sorted(Comparator.comparing(DiagramEdge::from).thenComparing(DiagramEdge::to))
                                .toList(),
                        selected.size()));
    }

    /**
     * Returns the nodes whose name contains a text, each followed by all nodes that are connected to it. Unconnected
     * nodes come last.
     */
    private Set<String> select(String part) {
        Map<String, List<String>> neighbors = new HashMap<>();
        for (DiagramEdge edge : edges) {
            neighbors.computeIfAbsent(edge.from(), id -> new ArrayList<>()).add(edge.to());
            neighbors.computeIfAbsent(edge.to(), id -> new ArrayList<>()).add(edge.from());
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
