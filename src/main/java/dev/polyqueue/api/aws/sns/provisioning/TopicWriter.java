package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.filter.FilterPolicyScope;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.api.aws.sns.topic.TopicDefinitions;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.AccessControl;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.provisioning.FileEntry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes topics and subscriptions in the format that {@link TopicReader} reads. */
record TopicWriter(AwsSettings settings, TopicService topics, AccessControl access) {

    /** The order of the numbers that {@link #distinct} adds, so that a second export keeps them. */
    private static final Comparator<String> SHORTEST_FIRST =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    Stream<FileEntry> write(String account) {
        return topics.search(Set.of(account), "", Integer.MAX_VALUE).stream()
                .filter(topic -> topic.key().provider() == Provider.AWS)
                .map(this::write);
    }

    private FileEntry write(Topic topic) {
        FileEntry entry = new FileEntry()
                .put(TopicReader.NAME, topic.key().name())
                .put(Placement.REGION, topic.key().region(), settings.region())
                .put(TopicAttributes.FIFO_TOPIC, topic.isFifo(), false);
        TopicDefinition initial = DeclaredTopic.initial(topic.key().name());
        for (String name : TopicReader.ATTRIBUTES) {
            String text = topic.definition().attributes().get(name);
            if (text != null && !TopicDefinitions.agree(topic.key(), initial, topic.definition(), name)) {
                entry.putAttribute(name, Placement.forDefaultAccount(text, topic.account(), settings));
            }
        }
        Set<String> urls = new HashSet<>();
        return entry.put(TopicReader.TAGS, topic.definition().tags())
                .putEntries(
                        TopicReader.SUBSCRIPTIONS,
                        topic.subscriptions().stream()
                                .filter(subscription -> isDeclarable(topic, SubscriptionAttributes.of(subscription)))
                                .sorted(Comparator.comparing(
                                        each -> each.endpoint().address(), SHORTEST_FIRST))
                                .map(subscription -> write(topic, subscription, urls)));
    }

    /** A declared subscription is confirmed, and belongs to the topic's account. */
    private static boolean isDeclarable(Topic topic, SubscriptionAttributes subscription) {
        return subscription.status() == SubscriptionStatus.CONFIRMED
                && subscription.owner().equals(topic.account());
    }

    private FileEntry write(Topic topic, Subscription subscription, Set<String> urls) {
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        Map<String, String> stored = attributes.stored();
        FileEntry entry = new FileEntry();
        String queue = localName(topic, topic.queueOf(subscription));
        if (queue != null) {
            entry.put(SubscriptionReader.QUEUE, queue);
        } else {
            String address = subscription.endpoint().address();
            String endpoint = HttpAddress.of(address)
                    .map(url -> distinct(url.exported(access.isSecured()), urls))
                    .orElse(address);
            entry.put(SubscriptionAttributes.PROTOCOL, attributes.protocol().wireName())
                    .put(SubscriptionReader.ENDPOINT, moved(topic, endpoint));
        }
        String deadLetterQueue = localName(topic, topic.deadLetterQueueOf(subscription));
        String redrivePolicy = deadLetterQueue == null ? stored.get(SubscriptionAttributes.REDRIVE_POLICY) : null;
        return entry.put(SubscriptionAttributes.RAW, attributes.raw(), false)
                .put(
                        SubscriptionAttributes.FILTER_POLICY_SCOPE,
                        attributes.filterScope().wireName(),
                        FilterPolicyScope.MESSAGE_ATTRIBUTES.wireName())
                .put(SubscriptionAttributes.FILTER_POLICY, stored.get(SubscriptionAttributes.FILTER_POLICY))
                .put(SubscriptionAttributes.DELIVERY_POLICY, attributes.deliveryPolicy())
                .put(SubscriptionAttributes.ROLE_ARN, moved(topic, stored.get(SubscriptionAttributes.ROLE_ARN)))
                .put(SubscriptionAttributes.REDRIVE_POLICY, moved(topic, redrivePolicy))
                .put(SubscriptionReader.DEAD_LETTER_QUEUE, deadLetterQueue);
    }

    /** Numbers the URLs that differed only in their credentials, because the endpoint identifies a subscription. */
    private static String distinct(String url, Set<String> taken) {
        String candidate = url;
        for (int number = 2; !taken.add(candidate); number++) {
            candidate = url + "?subscription=" + number;
        }
        return candidate;
    }

    /** The queue's name if it is in the topic's account and region; otherwise null. */
    private static @Nullable String localName(Topic topic, @Nullable QueueKey queue) {
        return queue != null && queue.equals(topic.key().queue(queue.name())) ? queue.name() : null;
    }

    private @Nullable String moved(Topic topic, @Nullable String text) {
        return text == null ? null : Placement.forDefaultAccount(text, topic.account(), settings);
    }
}
