package dev.polyqueue.engine.topic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Observes published messages and their pushes on this server. Methods must return immediately and must not throw. */
public interface PushObserver {

    /** A message was accepted and is about to be pushed to the given subscriptions. The list may be empty. */
    default void published(Topic topic, Publication publication, List<Subscription> subscriptions) {}

    /** A FIFO topic dropped a message as a duplicate of the publication with the given ID. */
    default void deduplicated(Topic topic, long originalId, Publication.Draft draft) {}

    /**
     * A push attempt has ended. Also called for confirmations, which are never reported to {@link #published}.
     *
     * @param reason a human-readable explanation of why it failed, or why a message that counts as delivered was not
     *     sent; otherwise null
     */
    void ended(Push push, Push.Outcome outcome, @Nullable String reason);
}
