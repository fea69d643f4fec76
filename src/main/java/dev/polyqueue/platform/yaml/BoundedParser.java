package dev.polyqueue.platform.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Limits a document's depth and what its aliases repeat, before the composer sees the events. The composer would
 * overflow the stack, copy merged keys until the heap is full, and follow a merge that refers to itself forever.
 */
final class BoundedParser extends ParserImpl {

    /** The size charged for each key and value on top of its text, because even an empty list takes memory. */
    static final int VALUE_SIZE = 100;

    /** How many characters aliases may repeat, as JSON. Nested aliases could fill the heap from a few lines. */
    private static final long MAX_REPEATED = 8_000_000;

    private static final int MAX_DEPTH = 500;

    /** The document is valid YAML, but exceeds a limit. */
    static final class LimitException extends ComposerException {

        private static final long serialVersionUID = 1L;

        LimitException(String problem, Optional<Mark> mark) {
            super(problem, mark);
        }
    }

    /** A value's size and depth, with its aliases expanded. */
    private static final class Extent {

        private final Optional<Mark> start;
        private long size;
        private int depth;
        private boolean isComplete;

        Extent(NodeEvent event, Optional<String> tag) {
            start = event.getStartMark();
            size = VALUE_SIZE + JsonSize.of(tag.orElse(""));
        }
    }

    private final Deque<Extent> openCollections = new ArrayDeque<>();
    private final Map<Anchor, Extent> anchors = new HashMap<>();
    private long repeated;

    /** @param repeated what the aliases in earlier files have used of the limit */
    BoundedParser(LoadSettings settings, String text, long repeated) {
        super(settings, new StreamReader(settings, text));
        this.repeated = repeated;
    }

    /** How many characters aliases have repeated so far. */
    long repeated() {
        return repeated;
    }

    @Override
    public Event next() {
        Event event = super.next();
        switch (event) {
            case AliasEvent alias -> repeat(alias);
            case ScalarEvent scalar -> {
                Extent value = begin(scalar, scalar.getTag());
                value.size += JsonSize.of(scalar.getValue());
                complete(value);
            }
            case CollectionStartEvent start -> {
                Extent collection = begin(start, start.getTag());
                collection.depth = 1;
                checkDepth(collection, start);
                openCollections.push(collection);
            }
            case CollectionEndEvent _ -> complete(openCollections.pop());
            default -> {}
        }
        return event;
    }

    private Extent begin(NodeEvent event, Optional<String> tag) {
        Extent value = new Extent(event, tag);
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor, value));
        return value;
    }

    private void repeat(AliasEvent alias) {
        Extent value = anchors.get(alias.getAlias());
        if (value == null) {
            return; // the composer reports it
        }
        if (!value.isComplete) {
            throw new LimitException("this alias refers to itself", value.start);
        }
        repeated += value.size;
        if (repeated > MAX_REPEATED) {
            throw new LimitException("the aliases in the file expand to too much data", alias.getStartMark());
        }
        checkDepth(value, alias);
        complete(value);
    }

    private void checkDepth(Extent value, Event event) {
        if (openCollections.size() + value.depth > MAX_DEPTH) {
            throw new LimitException(
                    "the file is nested too deeply; the limit is " + MAX_DEPTH + " levels", event.getStartMark());
        }
    }

    private void complete(Extent value) {
        value.isComplete = true;
        Extent parent = openCollections.peek();
        if (parent != null) {
            parent.size += value.size;
            parent.depth = Math.max(parent.depth, value.depth + 1);
        }
    }
}
