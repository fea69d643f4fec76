package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.TopicActions;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.topic.WaitingPushes;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Shows and manages the topics of SNS and MNS. */
@Tag(name = "Topics")
@RestController
@ConditionalOnConsole
@RequestMapping(TopicsController.PATH)
class TopicsController {

    static final String PATH = "/_polyqueue/topics";

    private static final int MAX_LISTED = 1_000;
    private static final int MAX_EVENTS = 20;

    private final TopicService topics;
    private final TopicApis topicApis;
    private final Clocks clocks;
    private final ApiNames apis;
    private final @Nullable MessageHistory history;

    TopicsController(
            TopicService topics, TopicApis topicApis, Clocks clocks, ApiNames apis, @Nullable MessageHistory history) {
        this.topics = topics;
        this.topicApis = topicApis;
        this.clocks = clocks;
        this.apis = apis;
        this.history = history;
    }

    /**
     * Which topic a request is about. Spring reads it from the path and the query.
     *
     * @param topic the name of the topic
     * @param api {@code SNS}, the default, or {@code MNS}
     * @param account by default that of clients that name none
     * @param region by default that of clients that name none
     */
    @ParameterObject
    record TopicReference(
            String topic,
            @Nullable String api,
            @Nullable String account,
            @Nullable String region) {}

    /**
     * A topic in a list.
     *
     * @param waiting how many messages some subscription has not got yet
     * @param failing the labels of the subscriptions whose latest push from this server failed
     */
    record TopicView(
            String api,
            String account,
            String region,
            String name,
            int subscriptions,
            long waiting,
            List<String> failing) {}

    record TopicList(List<TopicView> topics) {}

    /**
     * Lists topics by name.
     *
     * @param search a part of the name, in any case
     * @param account an account, or {@code default} for the default accounts. By default, all
     */
    @GetMapping
    CompletableFuture<TopicList> listTopics(
            @RequestParam(defaultValue = "") String search, @RequestParam(required = false) @Nullable String account) {
        List<Topic> found = topics.search(AccountFilter.of(account, apis).names(), search, MAX_LISTED);
        return topics.messageCounts(found)
                .thenApply(waiting -> new TopicList(found.stream()
                        .map(topic -> view(topic, waiting.getOrDefault(topic.id(), 0L)))
                        .toList()));
    }

    private TopicView view(Topic topic, long waiting) {
        TopicActions actions = topicApis.of(topic);
        List<Subscription> subscriptions = actions.subscriptions(topic);
        return new TopicView(
                actions.api().name(),
                topic.key().account(),
                topic.key().region(),
                topic.key().name(),
                subscriptions.size(),
                waiting,
                subscriptions.stream()
                        .filter(subscription ->
                                topicApis.latestFailure(topic, subscription).isPresent())
                        .map(subscription -> actions.describe(subscription).label())
                        .toList());
    }

    /**
     * A topic with its subscriptions.
     *
     * @param now the time of the account
     * @param maximumMessageSize in bytes
     */
    record TopicDetails(
            String api,
            String account,
            String region,
            String name,
            Instant now,
            Instant created,
            int maximumMessageSize,
            Map<String, String> tags,
            List<SubscriptionView> subscriptions) {}

    /**
     * A subscription.
     *
     * @param name in SNS, the last part of its ARN
     * @param label its name if the subscriber has chosen that, else its queue or endpoint
     * @param format how its messages are written
     * @param filter its filter policy or tag; absent if it gets all messages
     * @param pending whether it waits for its confirmation
     * @param note why it gets no messages at all; absent if it does
     * @param attributes those that can be set, by their names in the API
     * @param queue the subscribed queue; absent if it is an endpoint outside
     * @param deadLetterQueue the queue that gets a message when its retries are used up; absent if there is none
     * @param waiting how many messages it has not got yet, at most 10,000
     * @param failures the largest number of failed attempts of one of them
     * @param nextAttempt when one is sent again; absent if there is none
     * @param failure why the latest push from this server failed; absent if it did not
     * @param failedSecondsAgo how long ago that was
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record SubscriptionView(
            String name,
            String label,
            String endpoint,
            String format,
            @Nullable String filter,
            boolean pending,
            @Nullable String note,
            Map<String, String> attributes,
            @Nullable LinkedQueue queue,
            @Nullable LinkedQueue deadLetterQueue,
            int waiting,
            int failures,
            @Nullable Instant nextAttempt,
            @Nullable String failure,
            @Nullable Long failedSecondsAgo) {}

    /** A queue, which need not exist. */
    record LinkedQueue(String account, String region, String name) {

        static @Nullable LinkedQueue of(@Nullable QueueKey key) {
            return key == null ? null : new LinkedQueue(key.account(), key.region(), key.name());
        }
    }

    /** Shows a topic with its subscriptions, and why pushes to them fail. */
    @GetMapping("/{topic}")
    CompletableFuture<TopicDetails> showTopic(TopicReference reference) {
        Topic topic = find(reference);
        return topics.waiting(topic).thenApply(all -> {
            Map<Long, WaitingPushes> waiting =
                    all.stream().collect(Collectors.toMap(WaitingPushes::subscriptionId, Function.identity()));
            TopicActions actions = topicApis.of(topic);
            return new TopicDetails(
                    actions.api().name(),
                    topic.key().account(),
                    topic.key().region(),
                    topic.key().name(),
                    Instant.ofEpochMilli(clocks.now(topic.key().account())),
                    Instant.ofEpochMilli(topic.createdAt()),
                    topic.definition().maximumMessageSize(),
                    new TreeMap<>(topic.definition().tags()),
                    actions.subscriptions(topic).stream()
                            .map(subscription -> view(topic, subscription, waiting.get(subscription.id())))
                            .toList());
        });
    }

    private SubscriptionView view(Topic topic, Subscription subscription, @Nullable WaitingPushes waiting) {
        Failure failure = topicApis.latestFailure(topic, subscription).orElse(null);
        SubscriptionDescription described = topicApis.of(topic).describe(subscription);
        return new SubscriptionView(
                subscription.name(),
                described.label(),
                described.endpoint(),
                described.format(),
                described.filter(),
                described.pending(),
                described.note(),
                described.attributes(),
                LinkedQueue.of(topic.queueOf(subscription)),
                LinkedQueue.of(topic.deadLetterQueueOf(subscription)),
                waiting == null ? 0 : waiting.messages(),
                waiting == null ? 0 : waiting.failures(),
                waiting == null ? null : Instant.ofEpochMilli(waiting.dueAt()),
                failure == null ? null : failure.reason(),
                failure == null ? null : failure.age().toSeconds());
    }

    private Account owner(TopicActions actions, @Nullable String account, @Nullable String region) {
        QueueAdminAdapter api = apis.of(actions.api().provider());
        return new Account(
                api.provider(),
                Objects.requireNonNullElse(account, api.defaultAccount()),
                Objects.requireNonNullElse(region, api.defaultRegion()));
    }

    private Topic find(TopicReference reference) {
        Account owner = owner(topicApis.named(reference.api), reference.account, reference.region);
        return topics.find(new TopicKey(owner.provider(), owner.id(), owner.region(), reference.topic))
                .orElseThrow(() -> InvalidRequestException.notFound("There is no topic " + reference.topic));
    }

    /**
     * Creates a topic. By the rules of its API. The body is as in a file of queues, without subscriptions.
     *
     * @param api {@code SNS}, the default, or {@code MNS}
     * @param account by default that of clients that name none
     * @param region by default that of clients that name none
     * @param attributes as in a file of queues
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    TopicView addTopic(
            @RequestParam(required = false) @Nullable String api,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String region,
            @RequestBody Map<String, @Nullable Object> attributes) {
        TopicActions actions = topicApis.named(api);
        TopicKey key = actions.createTopic(owner(actions, account, region), attributes);
        return view(find(new TopicReference(key.name(), api, key.account(), key.region())), 0);
    }

    /** Deletes a topic with its subscriptions. */
    @DeleteMapping("/{topic}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeTopic(TopicReference reference) {
        topics.delete(find(reference).key());
    }

    /**
     * Subscribes a queue or an HTTP endpoint. By the rules of its API. The body is as in a file of queues. It needs no confirmation.
     *
     * @param attributes as in a file of queues
     */
    @PostMapping("/{topic}/subscriptions")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void addSubscription(TopicReference reference, @RequestBody Map<String, @Nullable Object> attributes) {
        Topic topic = find(reference);
        topicApis.of(topic).subscribe(topic, attributes);
    }

    /**
     * Changes the filter, the retries or the dead-letter queue of a subscription.
     *
     * @param attributes as in a file of queues. Those that are missing stay as they are
     */
    @PatchMapping("/{topic}/subscriptions/{subscription}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeSubscription(
            TopicReference reference,
            @PathVariable String subscription,
            @RequestBody Map<String, @Nullable Object> attributes) {
        Topic topic = find(reference);
        topicApis.of(topic).change(topic, find(topic, subscription), attributes);
    }

    /** Confirms a subscription in place of its endpoint. Changes nothing unless it is pending. */
    @PostMapping("/{topic}/subscriptions/{subscription}/confirmation")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void confirmPendingSubscription(TopicReference reference, @PathVariable String subscription) {
        Topic topic = find(reference);
        topicApis.of(topic).confirm(topic, find(topic, subscription));
    }

    /**
     * What became of the latest messages for a subscription.
     *
     * @param remembered false if the test tools are off, without which there are no events
     * @param events the oldest first, at most 20
     */
    record SubscriptionEvents(boolean remembered, List<EventView> events) {}

    /** Shows which of the latest messages a subscription got, and why it did not get the others. As far as this server has seen them. */
    @GetMapping("/{topic}/subscriptions/{subscription}/events")
    SubscriptionEvents listSubscriptionEvents(TopicReference reference, @PathVariable String subscription) {
        Topic topic = find(reference);
        Subscription found = find(topic, subscription);
        return history == null
                ? new SubscriptionEvents(false, List.of())
                : new SubscriptionEvents(true, history.latest(topic, found, MAX_EVENTS));
    }

    private Subscription find(Topic topic, String subscription) {
        return topicApis.of(topic).subscriptions(topic).stream()
                .filter(each -> each.name().equals(subscription))
                .findFirst()
                .orElseThrow(() -> InvalidRequestException.notFound("The topic has no subscription " + subscription));
    }

    /** Ends a subscription. Also removes the messages that it has not got yet. */
    @DeleteMapping("/{topic}/subscriptions/{subscription}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeSubscription(TopicReference reference, @PathVariable String subscription) {
        Topic topic = find(reference);
        topics.unsubscribe(topic.key(), find(topic, subscription).name());
    }
}
