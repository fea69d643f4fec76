package dev.polyqueue.api.aws.protocol;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

/**
 * A map of structures that a form has sent with a repeated key (SQS contract section 1.5). The service decides what
 * that fails, which may be a single entry of a batch.
 */
public final class QueryMap extends AbstractMap<String, Object> {

    private final Map<String, Object> entries;
    private final Set<String> repeated;

    QueryMap(Map<String, Object> entries, Set<String> repeated) {
        this.entries = entries;
        this.repeated = repeated;
    }

    /** Whether a request has sent a key of one of its maps more than once. */
    public static boolean repeats(Map<String, ?> map, String key) {
        return map instanceof QueryMap sent && sent.repeated.contains(key);
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        return entries.entrySet();
    }
}
