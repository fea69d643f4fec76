package dev.polyqueue.engine.sql;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Named pieces of SQL, which statements use through placeholders. <code>${name}</code> stands for a constant or a
 * condition. <code>${name(argument)}</code> also puts the argument in place of each {@code %s} in the fragment.
 * Fragments and arguments may contain further placeholders.
 *
 * <p>Statements are expanded once, when their class is loaded. Unlike a parameter, a constant in the text lets
 * PostgreSQL use a partial index or an expression index in a generic plan. Never expand text that comes from a request.
 */
public final class SqlFragments {

    /** Matches a placeholder that contains no other one. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)(?:\\(([^{}]*)\\))?}");

    private static final String ARGUMENT = "%s";

    private final Map<String, ?> fragments;

    public SqlFragments(Map<String, ?> fragments) {
        this.fragments = Map.copyOf(fragments);
    }

    /** Returns these fragments together with further ones. */
    public SqlFragments with(Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(fragments);
        all.putAll(more);
        return new SqlFragments(all);
    }

    /**
     * Replaces all placeholders in a statement.
     *
     * @throws IllegalArgumentException if a fragment is unknown, or an argument is missing or unexpected
     */
    public String expand(String statement) {
        String text = statement;
        while (text.contains("${")) {
            Matcher placeholder = PLACEHOLDER.matcher(text);
            if (!placeholder.find()) {
                throw new IllegalArgumentException("Malformed placeholder in: " + text);
            }
            text = placeholder.replaceAll(found -> Matcher.quoteReplacement(fragment(found.group(1), found.group(2))));
        }
        return text;
    }

    private String fragment(String name, @Nullable String argument) {
        Object fragment = fragments.get(name);
        if (fragment == null) {
            throw new IllegalArgumentException("Unknown SQL fragment: " + name);
        }
        String text = fragment.toString();
        if (text.contains(ARGUMENT) != (argument != null)) {
            throw new IllegalArgumentException("Wrong number of arguments for the SQL fragment " + name);
        }
        return argument == null ? text : text.replace(ARGUMENT, argument);
    }
}
