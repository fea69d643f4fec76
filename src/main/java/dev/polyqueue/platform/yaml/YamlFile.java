package dev.polyqueue.platform.yaml;

import dev.polyqueue.platform.http.TreeBudget;
import dev.polyqueue.platform.yaml.Value.Entry;
import dev.polyqueue.platform.yaml.Value.Type;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.composer.Composer;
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

    private static final int MAX_CHARS = 3 << 20;

    /** The longest file that a request may have. */
    public static final int MAX_REQUEST_CHARS = 1 << 20;

    /** Enough parser events for thousands of queues. A key or scalar is one event, and a list or mapping two. */
    private static final int MAX_REQUEST_EVENTS = 50_000;

    /** The parser's buffers take up to twelve bytes for a character. */
    private static final int CHARS_PER_NODE = TreeBudget.NODE_BYTES / 12;

    /** The parser's node, its positions in the text, our value, and what is declared or reported for it. */
    private static final int NODES_PER_EVENT = 4;

    /** Longer numbers are read as text, because the time to parse them grows with the square of their length. */
    private static final int MAX_NUMBER_LENGTH = 1_000;

    /** As a number, an AWS account ID would lose its zeros. */
    private static final Pattern ACCOUNT_WITH_ZERO = Pattern.compile("0[0-9]{11}");

    private static final Pattern JSON_START = Pattern.compile("\\uFEFF?\\s*+\\{\\s*+\"");

    /** The parser copies such a directive's prefix, however long, into each tag that uses it. */
    private static final Pattern TAG_DIRECTIVE = Pattern.compile("(?m)^\\uFEFF*+%TAG\\s");

    private final String name;
    private final Problems problems;
    private final boolean secret;

    /** The converted values by YAML node, for aliases to reuse. */
    private final Map<Node, Value> converted = new IdentityHashMap<>();

    /** What a request's files have used so far. */
    private long repeated;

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
        BoundedParser parser = parser(text);
        try {
            for (; parser.hasNext(); parser.next()) {
                events++;
                if (++requestEvents > MAX_REQUEST_EVENTS) {
                    problems.add(Location.of(name), subject + " has too many values");
                    return null;
                }
            }
        } catch (YamlEngineException | NumberFormatException broken) {
            new SyntaxErrors(name, text, secret, problems).add(broken);
            return null;
        }
        TreeBudget.reserve((events + (parser.repeated() - repeated) / BoundedParser.VALUE_SIZE) * NODES_PER_EVENT);
        return read(text);
    }

    /** Parses the text's only document. Returns null if there is none, the YAML is invalid, or it exceeds a limit. */
    public @Nullable Value read(String text) {
        if (text.codePointCount(0, text.length()) > MAX_CHARS) {
            problems.add(Location.of(name), "the file must not be longer than " + MAX_CHARS + " characters");
            return null;
        }
        Node root = refusesDirective(text) ? null : compose(text);
        if (root == null) {
            return null;
        }
        Value document = value(root);
        // CloudFormation lets the last of two keys win, and takes any character in a value
        if (document.at("Resources") == null) {
            duplicates.forEach(problems::add);
            converted.keySet().forEach(this::checkLookalikes);
        } else {
            converted.keySet().stream()
                    .flatMap(node -> node instanceof MappingNode mapping ? mapping.getValue().stream() : Stream.empty())
                    .forEach(tuple -> checkLookalikes(tuple.getKeyNode()));
        }
        return document;
    }

    /** Returns the only document that is not empty, so that a stray {@code ---} does no harm. */
    private @Nullable Node compose(String text) {
        BoundedParser parser = parser(text);
        Composer composer = new Composer(settings(text), parser);
        Node root = null;
        try {
            while (composer.hasNext()) {
                Node document = composer.next();
                if (document.getTag().equals(Tag.NULL)) {
                    continue;
                }
                if (root != null) {
                    problems.add(location(document), "a second document starts here; remove the --- before it");
                    return null;
                }
                root = document;
            }
        } catch (YamlEngineException | NumberFormatException broken) { // the latter for an escape such as \UFFFFFFFF
            new SyntaxErrors(name, text, secret, problems).add(broken);
            return null;
        }
        repeated = parser.repeated();
        return root;
    }

    private BoundedParser parser(String text) {
        return new BoundedParser(settings(text), withoutTabs(text), repeated);
    }

    private static LoadSettings settings(String text) {
        return LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setAllowNonScalarKeys(true)
                .setCodePointLimit(MAX_CHARS)
                .setMaxAliasesForCollections(Integer.MAX_VALUE) // BoundedParser limits their size instead
                .setBufferSize(text.length() + 1) // with a smaller one, a long value takes quadratic time
                .build();
    }

    private void checkLookalikes(Node node) {
        String found = node instanceof ScalarNode scalar && scalar.getScalarStyle() == ScalarStyle.PLAIN
                ? Lookalikes.asSyntaxIn(scalar.getValue())
                : null;
        if (found != null) {
            problems.add(
                    location(node),
                    "this has " + found + ", which YAML reads as text. Replace it, or put the text in"
                            + " straight quotation marks to keep it");
        }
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

    /** JSON may start with a tab, which the parser refuses. It cannot have tabs inside its strings. */
    private static String withoutTabs(String text) {
        return JSON_START.matcher(text).lookingAt() ? text.replace('\t', ' ') : text;
    }

    private Value value(Node node) {
        Value value = converted.get(node);
        if (value == null) {
            value = withLocalTag(node, convert(node));
            converted.put(node, value);
        }
        return value;
    }

    /** Reads an application's own tag as a key, so that {@code !Ref a} becomes <code>{"!Ref": a}</code>. */
    private static Value withLocalTag(Node node, Value value) {
        String tag = node.getTag().getValue();
        boolean isWritten = !node.isResolved(); // the library invents a local tag for ${NAME}
        return isWritten && tag.startsWith("!") ? Value.of(value.location(), Map.of(tag, value)) : value;
    }

    private Value convert(Node node) {
        if (node instanceof MappingNode mapping) {
            return new Value.Entries(location(node), entries(mapping));
        }
        if (node instanceof SequenceNode sequence) {
            List<Value> items = new ArrayList<>();
            for (Node item : sequence.getValue()) { // a stream would take several times the stack
                items.add(value(item));
            }
            return new Value.Items(location(node), items);
        }
        ScalarNode scalar = (ScalarNode) node;
        return new Value.Scalar(location(node), scalar.getValue(), type(scalar), secret);
    }

    private static Type type(ScalarNode scalar) {
        String text = scalar.getValue();
        if (text.length() > MAX_NUMBER_LENGTH
                || scalar.isResolved() && ACCOUNT_WITH_ZERO.matcher(text).matches()) {
            return Type.TEXT;
        }
        Type type = TYPES.getOrDefault(scalar.getTag(), Type.TEXT);
        boolean isUnquoted = scalar.isResolved() && scalar.getScalarStyle() == ScalarStyle.PLAIN;
        return type == Type.TEXT && isUnquoted ? Type.UNQUOTED_TEXT : type;
    }

    private List<Entry> entries(MappingNode mapping) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            Location location = location(tuple.getKeyNode());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                problems.add(location, "a key must be a single value");
                continue;
            }
            value(key); // so that it is checked like a value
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

    private Location location(Node node) {
        return Location.of(name, node.getStartMark());
    }
}
