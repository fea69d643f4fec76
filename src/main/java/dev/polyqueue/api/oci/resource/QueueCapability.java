package dev.polyqueue.api.oci.resource;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.polyqueue.api.oci.OciErrors;
import java.util.Arrays;

/** An optional feature of a queue. {@code LARGE_MESSAGES} raises the maximum message size from 256 to 512 KiB. */
public enum QueueCapability {
    CONSUMER_GROUPS,
    LARGE_MESSAGES;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static QueueCapability of(Object name) {
        if (!(name instanceof String)) {
            throw OciErrors.cannotParse("type must be a string");
        }
        return Arrays.stream(values())
                .filter(capability -> capability.name().equals(name))
                .findFirst()
                .orElseThrow(() -> OciErrors.invalid("Unknown capability: " + name));
    }
}
