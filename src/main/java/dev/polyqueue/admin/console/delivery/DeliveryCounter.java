package dev.polyqueue.admin.console.delivery;

import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushObserver;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Counts the outcomes of messages for each subscription and consumer group. The metrics count only by topic and queue,
 * and the history needs the test tools and drops old events.
 */
@Component
@ConditionalOnConsole
public final class DeliveryCounter implements PushObserver, MessageObserver {

    /** Beyond this number, the least recently used counts are evicted, which keeps them within 4 MB. */
    private static final int MAX_ENTRIES = 20_000;

    private static final DeliveryCounts DELIVERED = new DeliveryCounts(1, 0, 0);
    private static final DeliveryCounts SKIPPED = new DeliveryCounts(0, 1, 0);
    private static final DeliveryCounts FAILED = new DeliveryCounts(0, 0, 1);

    private sealed interface Key {}

    private record SubscriptionKey(long id) implements Key {}

    /** Counts the messages that all of a topic's subscriptions have skipped. */
    private record TopicKey(long id) implements Key {}

    /** Does not use the group's ID, which a purge changes. */
    private record GroupKey(long queueId, String name, long createdAt) implements Key {

        GroupKey(Queue queue, ConsumerGroup group) {
            this(queue.id(), group.name(), group.createdAt());
        }
    }

    private final SequencedMap<Key, DeliveryCounts> counts = new LinkedHashMap<>(16, 0.75f, true);

    @Override
    public void sent(Queue queue, List<RoutedMessage> messages, List<SentMessage> results) {
        if (queue.key().provider() != Provider.OCI) { // the others have no consumer groups to show
            return;
        }
        for (ConsumerGroup group : queue.allConsumerGroups()) {
            if (!group.isDeadLetterGroup()) {
                int matched = 0;
                int offered = 0;
                for (RoutedMessage message : messages) {
                    if (!message.directed()) {
                        offered++;
                        for (ConsumerGroup recipient : message.recipients()) {
                            matched += recipient.id() == group.id() ? 1 : 0;
                        }
                    }
                }
                add(new GroupKey(queue, group), new DeliveryCounts(matched, offered - matched, 0));
            }
        }
    }

    @Override
    public void published(Topic topic, Publication publication, List<Subscription> subscriptions) {
        if (subscriptions.size() < topic.subscriptions().size()) {
            Set<Long> selected = subscriptions.stream().map(Subscription::id).collect(Collectors.toSet());
            for (Subscription subscription : topic.subscriptions()) {
                if (!selected.contains(subscription.id())) {
                    add(new SubscriptionKey(subscription.id()), SKIPPED);
                }
            }
            if (subscriptions.isEmpty()) {
                add(new TopicKey(topic.id()), SKIPPED);
            }
        }
    }

    @Override
    public void ended(Push push, Push.Outcome outcome, @Nullable String reason) {
        boolean isRetried = outcome == Push.Outcome.FAILED;
        if (!isRetried && !push.publication().draft().confirmation()) {
            DeliveryCounts success = reason == null ? DELIVERED : SKIPPED; // with a reason, nothing was sent
            add(new SubscriptionKey(push.subscription().id()), outcome == Push.Outcome.DELIVERED ? success : FAILED);
        }
    }

    private synchronized void add(Key key, DeliveryCounts added) {
        counts.merge(key, added, DeliveryCounts::plus);
        if (counts.size() > MAX_ENTRIES) {
            counts.pollFirstEntry();
        }
    }

    public DeliveryCounts of(Subscription subscription) {
        return of(new SubscriptionKey(subscription.id()));
    }

    public DeliveryCounts of(Queue queue, ConsumerGroup group) {
        return of(new GroupKey(queue, group));
    }

    /** How many messages went to no subscription, although the topic had some. */
    public long unmatched(Topic topic) {
        return of(new TopicKey(topic.id())).skipped();
    }

    private synchronized DeliveryCounts of(Key key) {
        return counts.getOrDefault(key, DeliveryCounts.NONE);
    }
}
