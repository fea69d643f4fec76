package dev.polyqueue.admin.console.topic;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.admin.console.delivery.DeliveryCounter;
import dev.polyqueue.admin.console.delivery.PushFailureTracker;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.admin.console.preview.TopicPreviewer;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.TopicAdminAdapter;
import dev.polyqueue.api.TopicMessage;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.topic.WaitingPushes;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Reads and changes topics and subscriptions on behalf of the console. */
@Service
@ConditionalOnConsole
class ConsoleTopicService {

    private static final int MAX_LISTED = 1_000;
    private static final int MAX_EVENTS = 20;
    private static final int MAX_CANDIDATES = 5;

    private final TopicService topics;
    private final TopicPreviewer previewer;
    private final QueueService queues;
    private final TopicApiRegistry topicApis;
    private final PushFailureTracker failures;
    private final DeliveryCounter deliveries;
    private final ClockRegistry clocks;
    private final ApiRegistry apis;
    private final @Nullable MessageHistory history;

    ConsoleTopicService(
            TopicService topics,
            TopicPreviewer previewer,
            QueueService queues,
            TopicApiRegistry topicApis,
            PushFailureTracker failures,
            DeliveryCounter deliveries,
            ClockRegistry clocks,
            ApiRegistry apis,
            @Nullable MessageHistory history) {
        this.topics = topics;
        this.previewer = previewer;
        this.queues = queues;
        this.topicApis = topicApis;
        this.failures = failures;
        this.deliveries = deliveries;
        this.clocks = clocks;
        this.apis = apis;
        this.history = history;
    }

    TopicList list(String search, @Nullable String account) {
        Set<String> accounts = AccountFilter.of(account, apis).names();
        Map<Long, Long> waiting = topics.messageCounts(accounts, search, MAX_LISTED);
        return new TopicList(topics.stream(accounts, search, MAX_LISTED)
                .map(topic -> view(topic, waiting.getOrDefault(topic.id(), 0L)))
                .toList());
    }

    private TopicView view(Topic topic, long waiting) {
        TopicAdminAdapter adapter = topicApis.of(topic);
        List<Subscription> subscriptions = adapter.subscriptions(topic);
        List<String> failing = new ArrayList<>();
        List<Long> ages = new ArrayList<>();
        for (Subscription subscription : subscriptions) {
            failures.latestFailure(topic, subscription).ifPresent(failure -> {
                failing.add(adapter.describe(topic, subscription).label());
                ages.add(failure.age().toSeconds());
            });
        }
        return new TopicView(
                adapter.api().name(),
                topic.key().account(),
                topic.key().region(),
                topic.key().name(),
                subscriptions.size(),
                waiting,
                deliveries.unmatched(topic),
                failing,
                ages.stream().min(Comparator.naturalOrder()).orElse(null));
    }

    TopicDetails details(TopicReference reference) {
        Topic topic = find(reference);
        Map<Long, WaitingPushes> waiting = topics.waiting(topic).stream()
                .collect(Collectors.toMap(WaitingPushes::subscriptionId, Function.identity()));
        TopicAdminAdapter adapter = topicApis.of(topic);
        return new TopicDetails(
                adapter.api().name(),
                topic.key().account(),
                topic.key().region(),
                topic.key().name(),
                adapter.arn(topic),
                topic.isFifo(),
                Boolean.parseBoolean(topic.definition().attributes().get(TopicAttributes.CONTENT_BASED_DEDUPLICATION)),
                Instant.ofEpochMilli(clocks.now(topic.key().account())),
                Instant.ofEpochMilli(topic.createdAt()),
                topic.definition().maximumMessageSize(),
                new TreeMap<>(topic.definition().tags()),
                deliveries.unmatched(topic),
                adapter.subscriptions(topic).stream()
                        .map(subscription -> view(topic, subscription, waiting.get(subscription.id())))
                        .toList());
    }

    private SubscriptionView view(Topic topic, Subscription subscription, @Nullable WaitingPushes waiting) {
        Failure failure = failures.latestFailure(topic, subscription).orElse(null);
        SubscriptionDescription described = topicApis.of(topic).describe(topic, subscription);
        LinkedQueue queue = linked(topic.queueOf(subscription));
        boolean isQueueMissing = queue != null && !queue.exists();
        return new SubscriptionView(
                subscription.name(),
                described.label(),
                described.endpoint(),
                described.format(),
                described.filter(),
                described.pending(),
                isQueueMissing ? "The queue does not exist, so it gets no messages." : described.note(),
                described.attributes(),
                queue,
                linked(topic.deadLetterQueueOf(subscription)),
                deliveries.of(subscription),
                waiting == null ? 0 : waiting.messages(),
                waiting == null ? 0 : waiting.failures(),
                waiting == null ? null : Instant.ofEpochMilli(waiting.dueAt()),
                failure == null ? null : failure.reason(),
                failure == null ? null : failure.age().toSeconds());
    }

    private @Nullable LinkedQueue linked(@Nullable QueueKey key) {
        return key == null
                ? null
                : new LinkedQueue(
                        key.account(),
                        key.region(),
                        key.name(),
                        queues.find(key).isPresent());
    }

    private Topic find(TopicReference reference) {
        Provider provider =
                Objects.requireNonNullElse(reference.api(), TopicApi.SNS).provider();
        Account owner = apis.of(provider).owner(reference.account(), reference.region());
        return topics.find(new TopicKey(provider, owner.id(), owner.region(), reference.topic()))
                .orElseGet(() -> findByName(reference));
    }

    /** Looks in the APIs and regions that the reference leaves open. */
    private Topic findByName(TopicReference reference) {
        List<Topic> matching = topics
                .search(AccountFilter.of(reference.accountOrDefault(), apis).names(), reference.topic(), MAX_LISTED)
                .stream()
                .filter(topic -> reference.matches(topic.key()))
                .toList();
        return only(matching, "topic", reference.topic(), topic -> TopicReference.address(topic.key()));
    }

    private static <T> T only(List<T> matching, String kind, String name, Function<T, String> address) {
        if (matching.isEmpty()) {
            throw InvalidRequestException.notFound("There is no " + kind + " named " + name);
        }
        if (matching.size() > 1) {
            throw new InvalidRequestException("More than one " + kind + " is named " + name + ". Choose one: "
                    + matching.stream().limit(MAX_CANDIDATES).map(address).collect(Collectors.joining(", ")));
        }
        return matching.getFirst();
    }

    TopicView create(
            TopicApi api, @Nullable String account, @Nullable String region, Map<String, @Nullable Object> attributes) {
        Account owner = apis.of(api.provider()).owner(account, region);
        TopicKey key = topicApis.of(api.provider()).createTopic(owner, attributes);
        return view(find(new TopicReference(key.name(), api, key.account(), key.region())), 0);
    }

    Preview previewDeletion(TopicReference reference, @Nullable String subscription) {
        Topic topic = find(reference);
        if (subscription == null) {
            return previewer.deletion(topic);
        }
        Subscription found = find(topic, subscription);
        return previewer.unsubscription(
                topic, found, topicApis.of(topic).describe(topic, found).label());
    }

    void delete(TopicReference reference) {
        topics.delete(find(reference).key());
    }

    PublishedMessage publish(TopicReference reference, TopicMessage message, String origin) {
        Topic topic = find(reference);
        TopicAdminAdapter adapter = topicApis.of(topic);
        TopicAdminAdapter.Accepted accepted = Futures.await(adapter.publish(topic, message, origin));
        return new PublishedMessage(
                accepted.messageId(),
                accepted.duplicate(),
                adapter.subscriptions(topic).size());
    }

    void subscribe(TopicReference reference, Map<String, @Nullable Object> attributes) {
        Topic topic = find(reference);
        topicApis.of(topic).subscribe(topic, attributes);
    }

    void changeSubscription(TopicReference reference, String subscription, Map<String, @Nullable Object> attributes) {
        Topic topic = find(reference);
        topicApis.of(topic).change(topic, find(topic, subscription), attributes);
    }

    void confirmSubscription(TopicReference reference, String subscription) {
        Topic topic = find(reference);
        topicApis.of(topic).confirm(topic, find(topic, subscription));
    }

    SubscriptionEvents subscriptionEvents(TopicReference reference, String subscription) {
        Topic topic = find(reference);
        Subscription found = find(topic, subscription);
        return history == null
                ? new SubscriptionEvents(false, List.of())
                : new SubscriptionEvents(true, history.latest(topic, found, MAX_EVENTS));
    }

    /** @param name its name, or the label that the screens show, such as its queue's name */
    private Subscription find(Topic topic, String name) {
        TopicAdminAdapter adapter = topicApis.of(topic);
        List<Subscription> matching = adapter.subscriptions(topic).stream()
                .filter(each -> each.name().equals(name)
                        || adapter.describe(topic, each).label().equals(name))
                .toList();
        return only(matching, "subscription", name, Subscription::name);
    }

    void unsubscribe(TopicReference reference, String subscription) {
        Topic topic = find(reference);
        topics.unsubscribe(topic.key(), find(topic, subscription).name());
    }
}
