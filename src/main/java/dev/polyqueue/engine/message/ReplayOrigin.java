package dev.polyqueue.engine.message;

import java.util.Objects;

/**
 * The message that a replay repeats. A replay of a replay has the same origin.
 *
 * @param sequence its sequence number in a FIFO queue, else 0
 */
public record ReplayOrigin(long id, long sequence) {

    /** The origin that a replay of this message has. */
    public static ReplayOrigin of(long id, long sequence, Attributes attributes) {
        return Objects.requireNonNullElse(attributes.replayOf(), new ReplayOrigin(id, sequence));
    }
}
