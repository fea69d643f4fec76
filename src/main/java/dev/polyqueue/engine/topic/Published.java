package dev.polyqueue.engine.topic;

/**
 * The result of publishing a message. A duplicate gets the result of the original publish.
 *
 * @param id the ID of the {@link Publication}
 * @param sequence increases within a FIFO topic, with gaps; 0 in a standard topic
 * @param duplicate whether the topic discarded the message, because it had the original already
 */
public record Published(long id, long sequence, boolean duplicate) {

    Published(long id, long sequence) {
        this(id, sequence, false);
    }
}
