package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.Dialect;

/** Decides at send time whether a message goes to a consumer group. */
@FunctionalInterface
public interface AttributeFilter {

    /** Selects every message. */
    AttributeFilter ALL = attributes -> true;

    boolean selects(Attributes attributes);

    /** The filter language of a dialect. */
    interface Language {

        Dialect dialect();

        /** Compiles a filter, whose text was validated when it was set on the consumer group. */
        AttributeFilter compile(String text);
    }
}
