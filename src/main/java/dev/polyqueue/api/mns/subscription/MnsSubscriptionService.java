package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.Creation;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.push.PushPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

    /**
     * Subscribes on behalf of a caller, who must be allowed to send to the subscribed queue and the dead-letter queue.
     */
    public Creation subscribe(MnsCaller caller, TopicKey topic, Subscription.Draft wanted) {
        Stream.of(wanted.endpoint().queue(), wanted.definition().deadLetterQueue())
                .filter(Objects::nonNull)
                .forEach(caller::checkMaySendTo);
        return subscribe(topic, wanted);
    }

    /**
     * Subscribes without checking access. A draft without a dead-letter queue matches an existing subscription that has
     * one, because the 2015 API cannot name it.
     *
     * @throws MnsException if the endpoint or the dead-letter queue is not allowed, or the subscription exists with
     *     other attributes
     */
    public Creation subscribe(TopicKey key, Subscription.Draft wanted) {
        pushPolicy.checkEndpoint(wanted.endpoint(), MnsErrors::hostNotAllowed);
        return Creation.of(() -> {
            TopicHeader topic = get(key);
            Optional<Subscription> existing = topics.findSubscription(topic, wanted.name());
            String target = wanted.definition().deadLetterQueue();
            if (existing.isPresent()) {
                Subscription.Draft present = draftOf(existing.get());
                if (!wanted.equals(target == null ? present.withDeadLetterQueue(null) : present)) {
                    throw MnsErrors.subscriptionExists();
                }
                return Optional.of(Creation.EXISTED);
            }
            String queue = wanted.endpoint().queue();
            if (queue != null) {
                checkSize(topic.definition(), queues.find(key.queue(queue)).map(Queue::settings));
            }
            if (target != null) {
                checkDeadLetterQueue(wanted.endpoint(), target, exists(key, target));
            }
            return topics.subscribe(key, wanted).map(_ -> {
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

    /**
     * Checks the dead-letter queue of a subscription (management contract section 6).
     *
     * @throws MnsException if the queue is the subscribed one, or does not exist
     */
    public static void checkDeadLetterQueue(Subscription.Endpoint endpoint, String queue, boolean exists) {
        if (queue.equals(endpoint.queue())) {
            throw MnsErrors.invalidArgument("The dead-letter queue must not be the subscribed queue: " + queue);
        }
        if (!exists) {
            throw MnsErrors.invalidArgument(
                    "The dead-letter queue " + queue + " does not exist in this account and region");
        }
    }

    private boolean exists(TopicKey topic, String queue) {
        return queues.find(topic.queue(Names.checkQueue(queue))).isPresent();
    }

    /**
     * Changes attributes and the dead-letter queue of a subscription in one transaction.
     *
     * @param deadLetterQueue the queue name, or null for none
     * @throws MnsException if the subscription does not exist, the caller may not send to the queue, or
     *     {@link #checkDeadLetterQueue} fails
     */
    public void setAttributes(
            MnsCaller caller,
            TopicKey topic,
            String name,
            SubscriptionAttributes attributes,
            @Nullable String deadLetterQueue) {
        if (deadLetterQueue != null) {
            caller.checkMaySendTo(deadLetterQueue);
        }
        setAttributes(topic, name, attributes, deadLetterQueue);
    }

    /** Changes attributes and the dead-letter queue of a subscription without checking access. */
    public void setAttributes(
            TopicKey topic, String name, SubscriptionAttributes attributes, @Nullable String deadLetterQueue) {
        if (deadLetterQueue != null) {
            Subscription subscription =
                    topics.findSubscription(get(topic), name).orElseThrow(MnsErrors::noSubscription);
            checkDeadLetterQueue(subscription.endpoint(), deadLetterQueue, exists(topic, deadLetterQueue));
        }
        change(topic, name, before -> attributes.applyTo(before).withDeadLetterQueue(deadLetterQueue));
    }

    /** @throws MnsException if the subscription does not exist */
    public void setAttributes(TopicKey topic, String name, SubscriptionAttributes attributes) {
        change(topic, name, attributes::applyTo);
    }

    private void change(TopicKey topic, String name, UnaryOperator<Subscription.Definition> change) {
        if (topics.changeSubscription(topic, name, change).isEmpty()) {
            throw MnsErrors.noSubscription();
        }
    }

    public void unsubscribe(TopicKey topic, String name) {
        topics.unsubscribe(topic, name);
    }

    ListSubscriptionResponse list(MnsCaller caller, TopicKey topic, Listing listing) {
        String after = Objects.requireNonNullElse(listing.after(), "");
        List<Subscription> found = topics.find(topic).orElseThrow(MnsErrors::noTopic).subscriptions().stream()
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

    private TopicHeader get(TopicKey key) {
        return topics.findHeader(key).orElseThrow(MnsErrors::noTopic);
    }
}
