package dev.polyqueue.api.aws.protocol;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

/**
 * A map of structures in which a form repeated a key (SQS contract section 1.5). The service decides whether that fails
 * the request or only one batch entry.
 */
public final class QueryMap extends AbstractMap<String, Object> {

    private final Map<String, Object> entries;
    private final Set<String> repeated;

    QueryMap(Map<String, Object> entries, Set<String> repeated) {
        this.entries = entries;
        this.repeated = repeated;
    }

    /** Whether the request repeated a key in the given map. */
    public static boolean repeats(Map<String, ?> map, String key) {
        return map instanceof QueryMap sent && sent.repeated.contains(key);
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        return entries.entrySet();
    }
}
