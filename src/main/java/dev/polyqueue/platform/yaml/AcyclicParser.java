package dev.polyqueue.platform.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Refuses an alias inside the value that it refers to. The composer must never see one, because it would follow such a
 * merge key forever.
 */
final class AcyclicParser extends ParserImpl {

    /** Its mark is the start of the value that contains itself. */
    static final class CycleException extends ComposerException {

        private static final long serialVersionUID = 1L;

        CycleException(NodeEvent value) {
            super("this alias refers to itself", value.getStartMark());
        }
    }

    private final Deque<NodeEvent> openCollections = new ArrayDeque<>();
    private final Map<Anchor, NodeEvent> openAnchors = new HashMap<>();

    AcyclicParser(LoadSettings settings, String text) {
        super(settings, new StreamReader(settings, text));
    }

    @Override
    public Event next() {
        Event event = super.next();
        if (event instanceof AliasEvent alias) {
            NodeEvent enclosing = openAnchors.get(alias.getAlias());
            if (enclosing != null) {
                throw new CycleException(enclosing);
            }
        } else if (event instanceof CollectionStartEvent start) {
            openCollections.push(start);
            start.getAnchor().ifPresent(anchor -> openAnchors.put(anchor, start));
        } else if (event instanceof CollectionEndEvent) {
            openCollections.pop().getAnchor().ifPresent(openAnchors::remove);
        } else if (event instanceof NodeEvent scalar) {
            scalar.getAnchor().ifPresent(openAnchors::remove); // an alias refers to the latest anchor with its name
        }
        return event;
    }
}
