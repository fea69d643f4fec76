package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.Creation;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.push.PushPolicy;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Service;

/**
 * Manages subscriptions by the rules of MNS. Each method makes at most one change, in a transaction of
 * {@link TopicService}.
 */
@Service
public class MnsSubscriptionService {

    private final TopicService topics;
    private final QueueService queues;
    private final PushPolicy pushPolicy;

    MnsSubscriptionService(TopicService topics, QueueService queues, PushPolicy pushPolicy) {
        this.topics = topics;
        this.queues = queues;
        this.pushPolicy = pushPolicy;
    }

    /** Subscribes on behalf of a caller, for whom a subscription must be no way around the rights to a queue. */
    Creation subscribe(MnsCaller caller, TopicKey topic, Subscription.Draft wanted) {
        String queue = wanted.endpoint().queue();
        if (queue != null) {
            caller.checkMaySendTo(queue);
        }
        return subscribe(topic, wanted);
    }

    /** @throws MnsException if the endpoint is not allowed, or the subscription exists with other attributes */
    public Creation subscribe(TopicKey key, Subscription.Draft wanted) {
        pushPolicy.checkEndpoint(wanted.endpoint());
        return Creation.of(() -> {
            Topic topic = get(key);
            Optional<Subscription> existing = topic.subscription(wanted.name());
            if (existing.isPresent()) {
                if (!draftOf(existing.get()).equals(wanted)) {
                    throw MnsErrors.subscriptionExists();
                }
                return Optional.of(Creation.EXISTED);
            }
            String queue = wanted.endpoint().queue();
            if (queue != null) {
                checkSize(topic.definition(), queues.find(key.queue(queue)).map(Queue::settings));
            }
            return topics.subscribe(key, wanted).map(subscribed -> {
                pushPolicy.warnIfForbidden(key, wanted);
                return Creation.CREATED;
            });
        });
    }

    private static Subscription.Draft draftOf(Subscription existing) {
        return new Subscription.Draft(existing.name(), existing.endpoint(), existing.format(), existing.definition());
    }

    /**
     * Checks that a subscribed queue accepts messages as large as the topic does.
     *
     * @param queue settings of the queue; empty if it does not exist, since it may be created later
     * @throws MnsException if the maximum message size of the queue is below that of the topic
     */
    public static void checkSize(TopicDefinition topic, Optional<QueueSettings> queue) {
        int maxBytes = topic.maximumMessageSize();
        if (queue.filter(settings -> settings.maximumMessageSize() < maxBytes).isPresent()) {
            throw MnsErrors.invalidArgument(
                    "The MaximumMessageSize of the queue must not be below that of the topic, " + maxBytes);
        }
    }

    /** @throws MnsException if the subscription does not exist */
    public void setAttributes(TopicKey topic, String name, SubscriptionAttributes attributes) {
        if (topics.changeSubscription(topic, name, attributes::applyTo).isEmpty()) {
            throw MnsErrors.noSubscription();
        }
    }

    void unsubscribe(TopicKey topic, String name) {
        topics.unsubscribe(topic, name);
    }

    ListSubscriptionResponse list(MnsCaller caller, TopicKey topic, Listing listing) {
        String after = Objects.requireNonNullElse(listing.after(), "");
        List<Subscription> found = get(topic).subscriptions().stream()
                .filter(subscription -> subscription.name().startsWith(listing.prefix()))
                .filter(subscription -> subscription.name().compareTo(after) > 0)
                .limit(listing.lookupLimit())
                .toList();
        List<ListedSubscription> entries = new ArrayList<>();
        for (Subscription subscription : listing.page(found)) {
            String url = caller.subscriptionUrl(topic.name(), subscription.name());
            entries.add(
                    listing.withMeta()
                            ? SubscriptionMeta.of(url, topic, subscription)
                            : new SubscriptionSummary(url, subscription.name()));
        }
        return new ListSubscriptionResponse(entries, listing.nextMarker(found, Subscription::name));
    }

    private Topic get(TopicKey key) {
        return topics.find(key).orElseThrow(MnsErrors::noTopic);
    }
}
