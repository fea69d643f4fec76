package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.topic.PushChange.Add;
import dev.polyqueue.engine.topic.PushChange.NewPush;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.List;
import org.springframework.stereotype.Component;

/** Stores confirmation messages, which tell a subscriber about its own subscription. */
@Component
final class ConfirmationStore {

    private final PushRepository repository;
    private final BacklogService backlogs;
    private final Dispatcher dispatcher;
    private final UniqueIdGenerator ids;
    private final ClockRegistry clocks;

    ConfirmationStore(
            PushRepository repository,
            BacklogService backlogs,
            Dispatcher dispatcher,
            UniqueIdGenerator ids,
            ClockRegistry clocks) {
        this.repository = repository;
        this.backlogs = backlogs;
        this.dispatcher = dispatcher;
        this.ids = ids;
        this.clocks = clocks;
    }

    /** Stores a push that is due at once, in the current transaction. */
    void store(TopicHeader topic, Subscription subscription, Publication.Draft draft) {
        long now = clocks.now(topic.account());
        Publication publication = new Publication(
                ids.next(), now, now + topic.definition().retention().toMillis(), draft);
        NewPush push =
                new NewPush(new PushLease(topic.id(), publication.id(), subscription.id(), now), FailureCounts.NONE);
        repository.insert(List.of(new Add(topic.id(), List.of(publication), List.of(push))));
        TransactionRunner.afterCommit(() -> {
            backlogs.stored(topic.id());
            dispatcher.wake();
        });
    }
}
