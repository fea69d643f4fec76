package dev.polyqueue.api.mns;

import dev.polyqueue.platform.web.PercentEncoding;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a request. Names are case-insensitive, because SDKs spell them differently. A plus sign does
 * not stand for a space, because SDKs send receipt handles unescaped (contract sections 1.3 and 3.2).
 *
 * @param parameters values by lower-case name
 */
record Query(Map<String, String> parameters) {

    /**
     * Parses a query string. If a name occurs several times, the first value counts.
     *
     * @throws MnsException if a name or value is not properly encoded
     */
    static Query parse(@Nullable String query) {
        Map<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (query != null && !query.isEmpty()) {
            for (String pair : query.split("&", -1)) {
                int equals = pair.indexOf('=');
                String name = decode(equals < 0 ? pair : pair.substring(0, equals));
                String value = equals < 0 ? "" : decode(pair.substring(equals + 1));
                parameters.putIfAbsent(name.toLowerCase(Locale.ROOT), value);
            }
        }
        return new Query(parameters);
    }

    /** Whether the parameter is present, with or without a value. */
    boolean has(String name) {
        return parameters.containsKey(name);
    }

    /** Whether the value of a parameter is {@code true}, in any case. */
    boolean isTrue(String name) {
        return "true".equalsIgnoreCase(parameters.get(name));
    }

    /** The value of a parameter; an empty one counts as absent. */
    @Nullable
    String text(String name) {
        String value = parameters.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /**
     * The value of a numeric parameter; null if it is absent. An empty value is an error.
     *
     * @throws MnsException if the value is not a number or out of range
     */
    @Nullable
    Integer integer(String name, int low, int high) {
        String value = parameters.get(name);
        return value == null ? null : Call.number(name, value, low, high);
    }

    /**
     * Decodes a percent-encoded part of a URL.
     *
     * @throws MnsException if the text is not properly encoded UTF-8
     */
    static String decode(String text) {
        return PercentEncoding.decode(text, MnsErrors::invalidQueryString);
    }
}
