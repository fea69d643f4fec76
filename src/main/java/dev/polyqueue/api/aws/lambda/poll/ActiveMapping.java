package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.engine.function.EventSourceMapping;
import org.jspecify.annotations.Nullable;

/**
 * A mapping that this server polls for.
 *
 * @param notReached why the latest attempt has not reached the function; null if it has, or if there was none
 */
public record ActiveMapping(
        EventSourceMapping mapping, @Nullable String notReached) {

    /** Names it at the start of a sentence. */
    public String describe() {
        return MappingReporter.describe(mapping);
    }
}
