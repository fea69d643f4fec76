package dev.polyqueue.engine.transaction;

import java.util.Map;
import java.util.stream.Stream;

/**
 * Bounds the caches of definitions. The {@link DefinitionLimit} alone does not, because a database may hold more than
 * this server's limit.
 */
public final class DefinitionWeights {

    /** The most that one cache holds, in bytes. It exceeds the default limit, so that usually everything fits. */
    public static final long MAX_CACHED = Runtime.getRuntime().maxMemory() / 8;

    private static final int OBJECT_BYTES = 256;
    private static final int ENTRY_BYTES = 64;

    private DefinitionWeights() {}

    /** The approximate memory for a definition with these attributes and tags, in bytes. */
    public static long of(Map<String, String> attributes, Map<String, String> tags) {
        return OBJECT_BYTES
                + Stream.concat(attributes.entrySet().stream(), tags.entrySet().stream())
                        .mapToLong(entry -> (long) ENTRY_BYTES
                                + entry.getKey().length()
                                + entry.getValue().length())
                        .sum();
    }
}
