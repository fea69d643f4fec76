package dev.polyqueue.api.oci.queue;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.engine.queue.ConsumerGroup;
import java.util.Arrays;
import java.util.function.Predicate;

/** Whether to purge the messages of a consumer group, its dead letters or both. */
enum PurgeType {
    NORMAL,
    DLQ,
    BOTH;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static PurgeType of(Object name) {
        if (!(name instanceof String)) {
            throw OciErrors.cannotParse("purgeType must be a string");
        }
        return Arrays.stream(values())
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> OciErrors.invalid("purgeType must be NORMAL, DLQ or BOTH"));
    }

    /** @param names selects consumer groups by their names in the engine */
    boolean includes(ConsumerGroup consumerGroup, Predicate<String> names) {
        return consumerGroup.isDeadLetterGroup()
                ? this != NORMAL && names.test(String.valueOf(consumerGroup.deadLettersOf()))
                : this != DLQ && names.test(consumerGroup.name());
    }
}
