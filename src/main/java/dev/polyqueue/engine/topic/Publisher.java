package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.UniqueIds;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Component;

/** Accepts messages for topics. */
@Component
public final class Publisher {

    private final Dispatcher dispatcher;
    private final UniqueIds ids;
    private final Clocks clocks;

    public Publisher(Dispatcher dispatcher, UniqueIds ids, Clocks clocks) {
        this.dispatcher = dispatcher;
        this.ids = ids;
        this.clocks = clocks;
    }

    /**
     * Publishes a message. When the future completes, the message and its pushes are durable and pushes to queues have
     * been attempted; pushes to external endpoints continue in the background. Fails with
     * {@link dev.polyqueue.engine.EngineException}. Blocks only for subscribed queues that are not cached.
     */
    public CompletableFuture<Publication> publish(Topic topic, Publication.Draft draft) {
        long now = clocks.now(topic.account());
        long expiresAt = now + topic.definition().retention().toMillis();
        Publication publication = new Publication(ids.next(), now, expiresAt, draft);
        List<Subscription> wanted = topic.subscriptions().stream()
                .filter(subscription -> subscription.wants(draft.tag()))
                .toList();
        return dispatcher.send(topic, publication, wanted).thenApply(sent -> publication);
    }
}
