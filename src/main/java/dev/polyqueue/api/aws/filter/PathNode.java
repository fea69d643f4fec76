package dev.polyqueue.api.aws.filter;

import dev.polyqueue.api.aws.filter.Clause.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node in the tree of a pattern's paths, which all alternatives share. Keys below an array are therefore matched in
 * the same item, and a document is read once. It changes only while the pattern is compiled.
 */
final class PathNode {

    private final @Nullable PathNode parent;
    private final String name;
    private final int index;
    private final Map<String, PathNode> children = new HashMap<>(2);
    private final List<Key> keys = new ArrayList<>(0);
    private final BitSet requiredBy = new BitSet(0);

    private PathNode(@Nullable PathNode parent, String name, int index) {
        this.parent = parent;
        this.name = name;
        this.index = index;
    }

    static PathNode root() {
        return new PathNode(null, "", 0);
    }

    /** Returns the child with this name, and adds it if it is new. */
    PathNode addChild(String childName) {
        return children.computeIfAbsent(childName, added -> new PathNode(this, added, children.size()));
    }

    /** Adds a key that ends here, once its alternatives are known. */
    void addKey(Key key) {
        if (key.alternatives().isEmpty()) {
            return; // a later key with the same path has replaced it
        }
        keys.add(key);
        if (!key.conditions().acceptsAbsence()) {
            for (PathNode node = this; node != null; node = node.parent) {
                node.requiredBy.or(key.alternatives());
            }
        }
    }

    String name() {
        return name;
    }

    /** The node's position among its parent's children, from 0. */
    int index() {
        return index;
    }

    @Nullable
    PathNode child(String childName) {
        return children.get(childName);
    }

    Set<String> childNames() {
        return children.keySet();
    }

    Collection<PathNode> children() {
        return children.values();
    }

    /** The keys that end here. No two belong to the same alternative. */
    List<Key> keys() {
        return keys;
    }

    /** The alternatives that fail if a document has nothing at this path. */
    BitSet requiredBy() {
        return requiredBy;
    }

    /** The names that lead here, from the top. */
    List<String> steps() {
        Deque<String> steps = new ArrayDeque<>();
        for (PathNode node = this; node.parent != null; node = node.parent) {
            steps.addFirst(node.name);
        }
        return List.copyOf(steps);
    }

    /** The path, with dots. */
    @Override
    public String toString() {
        return String.join(".", steps());
    }
}
