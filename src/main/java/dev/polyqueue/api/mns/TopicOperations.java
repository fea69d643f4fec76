package dev.polyqueue.api.mns;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicListing;
import dev.polyqueue.engine.topic.TopicService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operations on topics and their subscriptions (contract sections 2.5, 4.1 and 4.2). */
final class TopicOperations {

    private final TopicService topics;
    private final PushSender pushSender;
    private final QueueService queues;

    TopicOperations(TopicService topics, PushSender pushSender, QueueService queues) {
        this.topics = topics;
        this.pushSender = pushSender;
        this.queues = queues;
    }

    /** Creates a topic, or succeeds if it exists with the same attributes. */
    MnsResponse create(Call call) {
        TopicKey key = call.topicKey();
        return MnsResponse.created(create(key, call.optionalXml("Topic")), url(call, key.name()));
    }

    /** Returns false if the topic exists with the same attributes. */
    boolean create(TopicKey key, XmlElement attributes) {
        TopicDefinition wanted = TopicAttributes.read(attributes).definition();
        return QueueOperations.retry(() -> {
            if (topics.create(key, wanted).isPresent()) {
                return Optional.of(true);
            }
            Optional<Topic> existing = topics.find(key);
            if (existing.isPresent() && !existing.get().definition().equals(wanted)) {
                throw MnsErrors.topicExists();
            }
            return existing.map(same -> false);
        });
    }

    /** Changes the attributes that the request contains, all or none. */
    MnsResponse setAttributes(Call call) {
        Topic topic = call.topic(topics);
        TopicAttributes changes = TopicAttributes.read(call.xml("Topic"));
        if (topics.change(topic.key(), changes::applyTo).isEmpty()) {
            throw MnsErrors.noTopic(); // deleted in the meantime
        }
        return MnsResponse.noContent();
    }

    /** Returns the attributes of a topic and the number of its undelivered messages. */
    CompletableFuture<MnsResponse> getAttributes(Call call) {
        Topic topic = call.topic(topics);
        return topics.messageCounts(List.of(topic))
                .thenApply(counts -> MnsResponse.ok(
                        TopicAttributes.write(new XmlWriter("Topic"), topic, counts.getOrDefault(topic.id(), 0L))));
    }

    /** Deletes a topic, its subscriptions and their undelivered messages; succeeds if the topic does not exist. */
    MnsResponse delete(Call call) {
        topics.delete(call.topicKey());
        return MnsResponse.noContent();
    }

    /** Lists topics by name, a page at a time. */
    CompletableFuture<MnsResponse> list(Call call) {
        Listing listing = Listing.of(call);
        List<Topic> found = call.rights()
                .select(
                        listing.after(),
                        listing.lookupLimit(),
                        (after, limit) -> topics.list(new TopicListing(
                                Dialect.MNS, call.owner().id(), call.owner().region(), listing.prefix(), after, limit)),
                        topic -> topic.key().name());
        return topics.messageCounts(listing.withMeta() ? listing.page(found) : List.of())
                .thenApply(counts -> listing.answer(
                        "Topic",
                        found,
                        topic -> topic.key().name(),
                        name -> url(call, name),
                        (out, topic) -> TopicAttributes.write(out, topic, counts.getOrDefault(topic.id(), 0L))));
    }

    /** The URL of a topic, at the address that the caller used. */
    private static String url(Call call, String name) {
        return call.baseUrl() + "/topics/" + name;
    }

    /** Subscribes an endpoint to a topic, or succeeds if the same subscription exists. */
    MnsResponse subscribe(Call call) {
        String name = call.subscriptionName();
        Topic topic = call.topic(topics);
        Subscription.Draft wanted = SubscriptionAttributes.draft(name, call.xml("Subscription"));
        if (wanted.endpoint().queue() != null) {
            call.allowed(wanted.endpoint().queue());
        }
        return MnsResponse.created(subscribe(topic, wanted), subscriptionUrl(call, topic, name));
    }

    /** Returns false if the same subscription exists. */
    boolean subscribe(Topic topic, Subscription.Draft wanted) {
        return QueueOperations.retry(() -> {
            Optional<Subscription> existing =
                    topics.find(topic.key()).orElseThrow(MnsErrors::noTopic).subscription(wanted.name());
            if (existing.isPresent()) {
                if (!draft(existing.get()).equals(wanted)) {
                    throw MnsErrors.subscriptionExists();
                }
                return Optional.of(false);
            }
            checkSize(topic, wanted);
            Optional<Topic> subscribed = topics.subscribe(topic.key(), wanted);
            subscribed.ifPresent(now -> pushSender.subscribed(topic.key(), wanted));
            return subscribed.map(now -> true);
        });
    }

    private static Subscription.Draft draft(Subscription existing) {
        return new Subscription.Draft(existing.name(), existing.endpoint(), existing.format(), existing.definition());
    }

    private void checkSize(Topic topic, Subscription.Draft wanted) {
        String name = wanted.endpoint().queue();
        if (name != null) {
            SubscriptionAttributes.checkSize(
                    topic.definition(), queues.find(topic.key().queue(name)).map(Queue::settings));
        }
    }

    /** Changes the retry strategy and the filter tag of a subscription. */
    MnsResponse setSubscriptionAttributes(Call call) {
        String name = call.subscriptionName();
        Topic topic = call.topic(topics);
        if (topic.subscription(name).isEmpty()) {
            throw MnsErrors.noSubscription();
        }
        change(topic, name, call.xml("Subscription"));
        return MnsResponse.noContent();
    }

    void change(Topic topic, String name, XmlElement attributes) {
        SubscriptionAttributes changes = SubscriptionAttributes.read(attributes);
        if (topics.changeSubscription(topic.key(), name, changes::applyTo).isEmpty()) {
            throw MnsErrors.noSubscription(); // removed in the meantime
        }
    }

    MnsResponse getSubscriptionAttributes(Call call) {
        String name = call.subscriptionName();
        Topic topic = call.topic(topics);
        Subscription subscription = topic.subscription(name).orElseThrow(MnsErrors::noSubscription);
        return MnsResponse.ok(SubscriptionAttributes.write(new XmlWriter("Subscription"), topic, subscription));
    }

    /** Removes a subscription and its undelivered messages; succeeds if it or its topic does not exist. */
    MnsResponse unsubscribe(Call call) {
        topics.unsubscribe(call.topicKey(), call.subscriptionName());
        return MnsResponse.noContent();
    }

    /** Lists the subscriptions of a topic by name, a page at a time. */
    MnsResponse listSubscriptions(Call call) {
        Topic topic = call.topic(topics);
        Listing listing = Listing.of(call);
        List<Subscription> found = topic.subscriptions().stream()
                .filter(subscription -> subscription.name().startsWith(listing.prefix()))
                .filter(subscription ->
                        listing.after() == null || subscription.name().compareTo(listing.after()) > 0)
                .limit(listing.lookupLimit())
                .toList();
        return listing.answer(
                "Subscription",
                found,
                Subscription::name,
                name -> subscriptionUrl(call, topic, name),
                (out, subscription) -> SubscriptionAttributes.write(out, topic, subscription));
    }

    private static String subscriptionUrl(Call call, Topic topic, String name) {
        return url(call, topic.key().name()) + "/subscriptions/" + name;
    }
}
