package dev.polyqueue.engine.topic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Observes what happens to the messages of topics on this node. It must return immediately and must not throw. */
public interface PushObserver {

    /** A message was accepted, and is about to be pushed to the given subscriptions, of which there may be none. */
    default void published(Topic topic, Publication publication, List<Subscription> subscriptions) {}

    /**
     * An attempt to push a message has ended.
     *
     * @param reason why it failed, for people; null if it succeeded, or if that is not known
     */
    void ended(Push push, Push.Outcome outcome, @Nullable String reason);
}
