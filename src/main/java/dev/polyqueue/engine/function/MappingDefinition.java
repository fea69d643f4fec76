package dev.polyqueue.engine.function;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of an event source mapping that can be changed.
 *
 * @param functionName a function in the account and region of the queue
 * @param window how long a batch waits for more messages
 * @param reportsItemFailures whether the function's answer names the messages that failed
 * @param filters patterns in JSON, of which a message must match one; empty if every message passes
 * @param maximumConcurrency the limit of this mapping's invocations; null if only the function's limit applies
 * @param attributes values that only the API interprets
 */
public record MappingDefinition(
        String functionName,
        boolean enabled,
        int batchSize,
        Duration window,
        boolean reportsItemFailures,
        List<String> filters,
        @Nullable Integer maximumConcurrency,
        Map<String, String> attributes,
        Map<String, String> tags) {

    public MappingDefinition {
        filters = List.copyOf(filters);
        attributes = Map.copyOf(attributes);
        tags = Map.copyOf(tags);
    }

    public MappingDefinition withAttributes(Map<String, String> value) {
        return new MappingDefinition(
                functionName,
                enabled,
                batchSize,
                window,
                reportsItemFailures,
                filters,
                maximumConcurrency,
                value,
                tags);
    }

    public MappingDefinition withTags(Map<String, String> value) {
        return new MappingDefinition(
                functionName,
                enabled,
                batchSize,
                window,
                reportsItemFailures,
                filters,
                maximumConcurrency,
                attributes,
                value);
    }
}
