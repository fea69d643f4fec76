package dev.polyqueue.admin.console.delivery;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.PushObserver;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Knows why subscriptions fail. A queue's refusal says nothing once that queue has been created or changed. */
@Component
@ConditionalOnConsole
public final class PushFailureTracker implements PushObserver {

    /** As many as the senders remember failures for. */
    private static final int MAX_SUBSCRIPTIONS = 10_000;

    private record QueueState(long id, long version) {

        static final QueueState MISSING = new QueueState(0, 0);

        static QueueState of(@Nullable Queue queue) {
            return queue == null ? MISSING : new QueueState(queue.id(), queue.version());
        }
    }

    private final Map<Provider, PushSender> senders;
    private final QueueService queues;

    /** By subscription ID. */
    private final Cache<Long, QueueState> refusedBy = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_SUBSCRIPTIONS)
            .build();

    PushFailureTracker(List<PushSender> senders, QueueService queues) {
        this.senders = senders.stream().collect(Collectors.toMap(PushSender::provider, each -> each));
        this.queues = queues;
    }

    @Override
    public void refused(Subscription subscription, @Nullable Queue queue) {
        refusedBy.put(subscription.id(), QueueState.of(queue));
    }

    /** Why the latest push from this server failed; empty if it succeeded, or if its queue has changed since. */
    public Optional<Failure> latestFailure(Topic topic, Subscription subscription) {
        return Objects.requireNonNull(senders.get(topic.key().provider()))
                .latestFailure(subscription)
                .filter(_ -> !hasChanged(topic.queueOf(subscription), refusedBy.getIfPresent(subscription.id())));
    }

    private boolean hasChanged(@Nullable QueueKey queue, @Nullable QueueState before) {
        return queue != null
                && before != null
                && !before.equals(QueueState.of(queues.find(queue).orElse(null)));
    }
}
