package dev.polyqueue.api.aws.filter;

import dev.polyqueue.api.aws.filter.Clause.Key;
import java.util.BitSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Matches what a document has under one path, for all of a pattern's alternatives at once. It keeps nothing of the
 * document, so its memory depends only on the pattern. Not thread-safe.
 */
final class PathMatcher implements Visitor {

    /**
     * Sets of alternatives. One that is in neither matches only through {@code "exists": false}. The difference matters
     * in arrays: one item is enough for a value to match, but a key is absent only if no item has it.
     */
    private record Verdict(BitSet failed, BitSet matchedByValue) {

        Verdict() {
            this(new BitSet(0), new BitSet(0));
        }

        void add(Verdict other) {
            failed.or(other.failed);
            matchedByValue.or(other.matchedByValue);
        }
    }

    private final PathNode path;

    /** The alternatives whose key at this path has accepted a value; null if there was no value. */
    private @Nullable BitSet accepted;

    private @Nullable PathMatcher @Nullable [] members;
    private @Nullable Verdict items;

    PathMatcher(PathNode path) {
        this.path = path;
    }

    @Override
    public void value(JsonScalar value) {
        if (accepted == null) {
            accepted = new BitSet(0);
        }
        for (Key key : path.keys()) {
            if (!accepted.intersects(key.alternatives()) && key.conditions().accepts(value)) {
                accepted.or(key.alternatives());
            }
        }
    }

    @Override
    public @Nullable Visitor member(String name) {
        PathNode child = path.child(name);
        if (child == null) {
            return null;
        }
        if (members == null) {
            members = new PathMatcher[path.children().size()];
        }
        if (members[child.index()] == null) {
            members[child.index()] = new PathMatcher(child);
        }
        return members[child.index()];
    }

    @Override
    public Set<String> wantedMembers() {
        return path.childNames();
    }

    @Override
    public void item(Consumer<Visitor> itemMembers) {
        PathMatcher item = new PathMatcher(path);
        itemMembers.accept(item);
        if (items == null) {
            items = new Verdict();
        }
        items.add(item.ofMembers());
    }

    /** The number of alternatives that the object's members fail. */
    int failures() {
        return ofMembers().failed().cardinality();
    }

    /** All members must match. */
    private Verdict ofMembers() {
        Verdict verdict = new Verdict();
        for (PathNode child : path.children()) {
            PathMatcher member = members == null ? null : members[child.index()];
            if (member == null) {
                verdict.failed().or(child.requiredBy());
            } else {
                verdict.add(member.ofContent());
            }
        }
        verdict.matchedByValue().andNot(verdict.failed());
        return verdict;
    }

    /** The values must match, and so must the members or one item. */
    private Verdict ofContent() {
        Verdict verdict = ofMembers();
        if (items != null) {
            verdict.add(items);
            verdict.failed().andNot(verdict.matchedByValue());
        }
        for (Key key : path.keys()) {
            if (accepted != null && accepted.intersects(key.alternatives())) {
                verdict.matchedByValue().or(key.alternatives());
            } else if (accepted != null || !key.conditions().acceptsAbsence()) {
                verdict.failed().or(key.alternatives());
            }
        }
        return verdict;
    }
}
