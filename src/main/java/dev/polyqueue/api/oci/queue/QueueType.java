package dev.polyqueue.api.oci.queue;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.resource.OciQueue;
import java.util.Arrays;

/** Whether a queue keeps each channel's messages in order, and drops duplicates (contract section 3.8). */
public enum QueueType {
    STANDARD,
    FIFO;

    public static final String NAME = "queueType";

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static QueueType of(Object name) {
        return Arrays.stream(values())
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> OciErrors.invalid("queueType must be STANDARD or FIFO"));
    }

    public static QueueType ofQueue(OciQueue queue) {
        return queue.isFifo() ? FIFO : STANDARD;
    }
}
