package dev.polyqueue.admin.console.topic;

import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushObserver;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Counts the outcomes of each subscription's messages. The metrics count only by topic, and the history needs the test
 * tools and drops old events.
 */
@Component
@ConditionalOnConsole
final class DeliveryCounter implements PushObserver {

    /** Beyond this number, the least recently used subscription is evicted, which keeps the counts within 3 MB. */
    private static final int MAX_SUBSCRIPTIONS = 20_000;

    private static final DeliveryCounts DELIVERED = new DeliveryCounts(1, 0, 0);
    private static final DeliveryCounts SKIPPED = new DeliveryCounts(0, 1, 0);
    private static final DeliveryCounts FAILED = new DeliveryCounts(0, 0, 1);

    private final Map<Long, DeliveryCounts> counts = new LinkedHashMap<>(16, 0.75f, true);

    @Override
    public void published(Topic topic, Publication publication, List<Subscription> subscriptions) {
        if (subscriptions.size() < topic.subscriptions().size()) {
            Set<Long> selected = subscriptions.stream().map(Subscription::id).collect(Collectors.toSet());
            for (Subscription subscription : topic.subscriptions()) {
                if (!selected.contains(subscription.id())) {
                    add(subscription, SKIPPED);
                }
            }
        }
    }

    @Override
    public void ended(Push push, Push.Outcome outcome, @Nullable String reason) {
        boolean isRetried = outcome == Push.Outcome.FAILED;
        if (!isRetried && !push.publication().draft().confirmation()) {
            DeliveryCounts success = reason == null ? DELIVERED : SKIPPED; // with a reason, nothing was sent
            add(push.subscription(), outcome == Push.Outcome.DELIVERED ? success : FAILED);
        }
    }

    private synchronized void add(Subscription subscription, DeliveryCounts added) {
        counts.merge(subscription.id(), added, DeliveryCounts::plus);
        if (counts.size() > MAX_SUBSCRIPTIONS) {
            counts.remove(counts.keySet().iterator().next());
        }
    }

    synchronized DeliveryCounts of(Subscription subscription) {
        return counts.getOrDefault(subscription.id(), DeliveryCounts.NONE);
    }
}
