package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.Provider;

/** Decides at send time whether a message goes to a consumer group. */
@FunctionalInterface
public interface AttributeFilter {

    /** Selects every message. */
    AttributeFilter ALL = _ -> true;

    boolean selects(Attributes attributes);

    /** The filter language of an API. */
    interface Language {

        Provider provider();

        /**
         * Compiles a filter, whose text was validated when it was set on the consumer group. This is called for each
         * message, so it must cache its results.
         */
        AttributeFilter compile(String text);
    }
}
