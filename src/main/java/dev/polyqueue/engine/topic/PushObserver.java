package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Observes published messages and their pushes on this server. Methods must return immediately and must not throw. */
public interface PushObserver {

    /** A message was accepted and is about to be pushed to the given subscriptions. The list may be empty. */
    default void published(Topic topic, Publication publication, List<Subscription> subscriptions) {}

    /** A FIFO topic dropped a message as a duplicate of the publication with the given ID. */
    default void deduplicated(Topic topic, long originalId, Publication.Draft draft) {}

    /**
     * A subscribed queue does not take a message. The attempt's end follows, unless the publish fails.
     *
     * @param queue null if it does not exist
     */
    default void refused(Subscription subscription, @Nullable Queue queue) {}

    /**
     * A push attempt has ended. Also called for confirmations, which are never reported to {@link #published}.
     *
     * @param reason a human-readable explanation of why it failed, or why a message that counts as delivered was not
     *     sent; otherwise null
     */
    default void ended(Push push, Push.Outcome outcome, @Nullable String reason) {}
}
