package dev.polyqueue.api.aws.filter;

import dev.polyqueue.api.aws.filter.Clause.AllOf;
import dev.polyqueue.api.aws.filter.Clause.AnyOf;
import dev.polyqueue.api.aws.filter.Clause.Key;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.databind.JsonNode;

/** Turns one pattern into clauses and a tree of paths, and stops as soon as they grow beyond the bounds. */
final class PatternParser {

    /** The most names in a path, nested or dotted, because parsing and matching recurse once for each. */
    private static final int MAX_DEPTH = 150;

    /** The most names in a pattern, nested or dotted. Each takes memory in the compiled pattern, and in each match. */
    private static final int MAX_NAMES = 2_000;

    private final Dialect dialect;
    private int names;

    PatternParser(Dialect dialect) {
        this.dialect = dialect;
    }

    /**
     * @param root gets the pattern's paths
     * @throws InvalidPatternException if the syntax is wrong, or the pattern exceeds a bound
     */
    Clause parse(JsonNode pattern, PathNode root) {
        if (!pattern.isObject()) {
            throw new InvalidPatternException("Filter is not an object");
        }
        return parse(pattern, root, 1, 1);
    }

    /** The number of names so far. Each part of a dotted name counts. */
    int names() {
        return names;
    }

    /**
     * @param nesting the object's level, without {@code $or}
     * @param level the object's level, with {@code $or}
     */
    private Clause parse(JsonNode object, PathNode parent, int nesting, int level) {
        if (level > MAX_DEPTH) {
            throw InvalidPatternException.tooComplex();
        }
        if (object.isEmpty()) {
            throw new InvalidPatternException("Empty objects are not allowed");
        }
        List<Clause> clauses = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            if (AnyOf.isOperator(name, value)) {
                clauses.add(new AnyOf(value.valueStream()
                        .map(branch -> parse(branch, parent, nesting, level + 1))
                        .toList()));
            } else if (value.isObject()) {
                clauses.add(parse(value, path(parent, name), nesting + 1, level + 1));
            } else if (value.isArray()) {
                clauses.add(new Key(path(parent, name), nesting, new Conditions(value, dialect), new BitSet(0)));
            } else {
                throw new InvalidPatternException("\"" + name + "\" must be an object or an array");
            }
        }
        return new AllOf(clauses);
    }

    private PathNode path(PathNode parent, String name) {
        int steps = StringUtils.countMatches(name, '.') + 1;
        names += steps;
        if (names > MAX_NAMES || parent.steps().size() + steps > MAX_DEPTH) {
            throw InvalidPatternException.tooComplex();
        }
        PathNode node = parent;
        for (String step : name.split("\\.", -1)) {
            node = node.addChild(step);
        }
        return node;
    }
}
