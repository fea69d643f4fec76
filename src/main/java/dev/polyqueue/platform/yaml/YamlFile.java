package dev.polyqueue.platform.yaml;

import dev.polyqueue.platform.http.TreeBudget;
import dev.polyqueue.platform.yaml.Value.Entry;
import dev.polyqueue.platform.yaml.Value.Type;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads YAML 1.2, which includes JSON, and keeps the location of every value. */
public final class YamlFile {

    private static final Map<Tag, Type> TYPES = Map.of(
            Tag.STR, Type.TEXT,
            Tag.INT, Type.INTEGER,
            Tag.FLOAT, Type.DECIMAL,
            Tag.BOOL, Type.FLAG,
            Tag.NULL, Type.NOTHING);

    /**
     * The maximum number of characters that aliases may expand to, as JSON. Nested aliases could otherwise fill the
     * heap from a few lines.
     */
    private static final long MAX_REPEATED = 8_000_000;

    /** The longest file that a request may have. */
    public static final int MAX_REQUEST_CHARS = 1 << 20;

    /** Enough parser events for thousands of queues. A key or scalar is one event, and a list or mapping two. */
    private static final int MAX_REQUEST_EVENTS = 50_000;

    private static final int MAX_REQUEST_DEPTH = 500;

    /** The parser's buffers take up to twelve bytes for a character. */
    private static final int CHARS_PER_NODE = TreeBudget.NODE_BYTES / 12;

    /** The parser's node, its positions in the text, our value, and what is declared or reported for it. */
    private static final int NODES_PER_EVENT = 4;

    /** The size charged for each value on top of its text, because even an empty list takes memory. */
    private static final int VALUE_SIZE = 100;

    /** Longer numbers are read as text, because the time to parse them grows with the square of their length. */
    private static final int MAX_NUMBER_LENGTH = 1_000;

    private static final Pattern JSON_START = Pattern.compile("\\uFEFF?\\s*+\\{\\s*+\"");

    /** The parser copies such a directive's prefix, however long, into each tag that uses it. */
    private static final Pattern TAG_DIRECTIVE = Pattern.compile("(?m)^\\uFEFF*+%TAG\\s");

    /** @param size the size in characters, with aliases expanded */
    private record Converted(Value value, long size) {}

    private final String name;
    private final Problems problems;
    private final boolean secret;

    /** The converted values by YAML node, for aliases to reuse. */
    private final Map<Node, Converted> converted = new IdentityHashMap<>();

    /** The total size of the values converted so far. {@code repeated} is the part that comes from aliases. */
    private long size;

    private long repeated;

    /** What a request's files have used so far. */
    private long requestChars;

    private int requestEvents;

    /** The error message for each key that its mapping already had. */
    private final Map<Location, String> duplicates = new LinkedHashMap<>();

    public YamlFile(String name, Problems problems) {
        this(name, problems, false);
    }

    /**
     * @param name the file name to use in error messages
     * @param secret whether error messages must not quote the file
     */
    public YamlFile(String name, Problems problems, boolean secret) {
        this.name = name;
        this.problems = problems;
        this.secret = secret;
    }

    /** A reader for the request's next file, which can use only what the earlier files have left of each limit. */
    public YamlFile next(String nextName) {
        YamlFile next = new YamlFile(nextName, problems, secret);
        next.repeated = repeated;
        next.requestChars = requestChars;
        next.requestEvents = requestEvents;
        return next;
    }

    /**
     * Like {@link #read}, but first checks the size of the text and reserves memory, because each value takes hundreds
     * of bytes.
     *
     * @throws RuntimeException as {@link TreeBudget#reserve}
     */
    public @Nullable Value readFromRequest(String text) {
        String subject = requestChars == 0 ? "the file" : "the file, together with those before it,";
        long repeatedBefore = repeated;
        requestChars += text.length();
        if (requestChars > MAX_REQUEST_CHARS) {
            problems.add(Location.of(name), subject + " must not be longer than " + MAX_REQUEST_CHARS + " characters");
            return null;
        }
        if (refusesDirective(text)) {
            return null;
        }
        TreeBudget.reserve(text.length() / CHARS_PER_NODE);
        int events = 0;
        int depth = 0;
        try {
            for (Event event : new Parse(LoadSettings.builder().build()).parseString(withoutTabs(text))) {
                depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
                events++;
                if (++requestEvents > MAX_REQUEST_EVENTS || depth > MAX_REQUEST_DEPTH) {
                    problems.add(
                            Location.of(name),
                            depth > MAX_REQUEST_DEPTH
                                    ? "the file is nested too deeply to be read"
                                    : subject + " has too many values");
                    return null;
                }
            }
        } catch (YamlEngineException broken) {
            // read() fails at the same place and reports it
        }
        TreeBudget.reserve((long) events * NODES_PER_EVENT);
        Value document = read(text);
        if (document != null) {
            TreeBudget.reserve((repeated - repeatedBefore) / VALUE_SIZE * NODES_PER_EVENT); // to follow the aliases
        }
        return document;
    }

    /**
     * Parses the text's only document. Returns null if there is none, the YAML is invalid, or aliases expand too much.
     */
    public @Nullable Value read(String text) {
        if (refusesDirective(text)) {
            return null;
        }
        LoadSettings settings = LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setAllowNonScalarKeys(true)
                .build();
        try {
            Value document = new Composer(settings, new AcyclicParser(settings, withoutTabs(text)))
                    .getSingleNode()
                    .map(this::value)
                    .orElse(null);
            if (document != null && document.at("Resources") == null) { // CloudFormation lets the last one win
                duplicates.forEach(problems::add);
            }
            if (repeated <= MAX_REPEATED) {
                return document;
            }
            problems.add(Location.of(name), "the aliases in the file expand to too much data");
        } catch (AcyclicParser.CycleException cycle) {
            problems.add(location(cycle.getProblemMark()), cycle.getProblem());
        } catch (MarkedYamlEngineException broken) {
            Optional<Mark> mark = broken.getProblemMark().or(broken::getContextMark);
            problems.add(location(mark), "not valid YAML: " + reason(broken));
        } catch (YamlEngineException broken) {
            problems.add(
                    Location.of(name), secret ? "not valid YAML" : "not valid YAML: " + oneLine(broken.getMessage()));
        }
        return null;
    }

    /**
     * The texts at a path of keys in the file that was read, even if a duplicate key has replaced them. A list on the
     * way stands for each of its items.
     */
    public Set<String> textsOf(String... path) {
        Stream<Node> nodes = converted.keySet().stream();
        for (String key : path) {
            nodes = nodes.flatMap(node -> node instanceof MappingNode map ? map.getValue().stream() : Stream.empty())
                    .filter(tuple -> tuple.getKeyNode() instanceof ScalarNode scalar
                            && scalar.getValue().equals(key))
                    .map(tuple -> tuple.getValueNode())
                    .flatMap(node -> node instanceof SequenceNode list ? list.getValue().stream() : Stream.of(node));
        }
        return nodes.flatMap(node -> node instanceof ScalarNode text ? Stream.of(text.getValue()) : Stream.empty())
                .collect(Collectors.toSet());
    }

    private boolean refusesDirective(String text) {
        boolean found = TAG_DIRECTIVE.matcher(text).find();
        if (found) {
            problems.add(Location.of(name), "%TAG directives are not supported");
        }
        return found;
    }

    /** JSON may be indented with tabs, which the parser refuses. It cannot have them inside its strings. */
    private static String withoutTabs(String text) {
        return JSON_START.matcher(text).lookingAt() ? text.replace('\t', ' ') : text;
    }

    private String reason(MarkedYamlEngineException broken) {
        if (secret) {
            return "put values with special characters in quotation marks, and indent with spaces";
        }
        String problem = oneLine(broken.getProblem());
        return broken.getContext() == null ? problem : oneLine(broken.getContext()) + ", " + problem;
    }

    private static String oneLine(@Nullable String text) {
        return String.valueOf(text).replaceAll("\\s+", " ").strip();
    }

    private Value value(Node node) {
        Converted known = converted.get(node);
        if (known != null) {
            return repeat(known);
        }
        long before = size;
        size += VALUE_SIZE;
        Value value = withLocalTag(node, convert(node));
        converted.put(node, new Converted(value, size - before));
        return value;
    }

    /** Reads an application's own tag as a key, so that {@code !Ref a} becomes <code>{"!Ref": a}</code>. */
    private Value withLocalTag(Node node, Value value) {
        String tag = node.getTag().getValue();
        if (!tag.startsWith("!")) {
            return value;
        }
        size += JsonSize.of(tag);
        return Value.of(value.location(), Map.of(tag, value));
    }

    private Value repeat(Converted anchor) {
        size += anchor.size;
        repeated += anchor.size;
        return anchor.value;
    }

    private Value convert(Node node) {
        Location location = location(node.getStartMark());
        if (node instanceof MappingNode mapping) {
            return new Value.Entries(location, entries(mapping));
        }
        if (node instanceof SequenceNode sequence) {
            return new Value.Items(
                    location, sequence.getValue().stream().map(this::value).toList());
        }
        ScalarNode scalar = (ScalarNode) node;
        Type type = scalar.getValue().length() > MAX_NUMBER_LENGTH
                ? Type.TEXT
                : TYPES.getOrDefault(scalar.getTag(), Type.TEXT);
        size += JsonSize.of(scalar.getValue());
        return new Value.Scalar(location, scalar.getValue(), type, secret);
    }

    private List<Entry> entries(MappingNode mapping) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            if (repeated > MAX_REPEATED) {
                break; // the file is refused, and merge keys could repeat many more entries
            }
            Location location = location(tuple.getKeyNode().getStartMark());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                problems.add(location, "a key must be a single value");
                continue;
            }
            value(key); // counts the key's size, because a key can be an alias too
            Entry entry = new Entry(location, key.getValue(), value(tuple.getValueNode()));
            Entry first = entries.put(entry.key(), entry);
            if (first != null) {
                duplicates.put(
                        location,
                        "duplicate key \"" + Problems.excerpt(entry.key()) + "\", first used on line "
                                + first.location().line());
            }
        }
        return new ArrayList<>(entries.values());
    }

    private Location location(Optional<Mark> mark) {
        return mark.map(found -> new Location(name, found.getLine() + 1, found.getColumn() + 1))
                .orElseGet(() -> Location.of(name));
    }
}
