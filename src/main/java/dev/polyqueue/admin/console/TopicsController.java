package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.api.ApiDescription;
import dev.polyqueue.api.ApiDescription.TopicActions;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.topic.WaitingPushes;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.web.InvalidRequest;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

/** Shows and manages topics. Only MNS has them. */
@Tag(name = "Topics")
@RestController
@ConditionalOnConsole
@RequestMapping(TopicsController.PATH)
class TopicsController {

    static final String PATH = "/_polyqueue/topics";

    private static final int MAX_LISTED = 1_000;

    private final TopicService topics;
    private final Map<Dialect, PushSender> senders;
    private final Clocks clocks;
    private final ApiNames apis;
    private final ApiDescription api;
    private final TopicActions actions;

    TopicsController(TopicService topics, List<PushSender> senders, Clocks clocks, ApiNames apis) {
        this.topics = topics;
        this.senders = senders.stream().collect(Collectors.toMap(PushSender::dialect, Function.identity()));
        this.clocks = clocks;
        this.apis = apis;
        this.api = apis.of(Dialect.MNS);
        this.actions = (TopicActions) api;
    }

    /**
     * Which topic a request is about. Spring reads it from the path and the query.
     *
     * @param topic the name of the topic
     * @param account by default that of clients that name none
     * @param region by default that of clients that name none
     */
    @ParameterObject
    record TopicReference(
            String topic,
            @Nullable String account,
            @Nullable String region) {}

    /**
     * A topic in a list.
     *
     * @param waiting how many messages some subscription has not got yet
     * @param failing the names of the subscriptions whose latest push from this server failed
     */
    record TopicView(
            String account, String region, String name, int subscriptions, long waiting, List<String> failing) {}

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
        return new TopicView(
                topic.key().account(),
                topic.key().region(),
                topic.key().name(),
                topic.subscriptions().size(),
                waiting,
                topic.subscriptions().stream()
                        .filter(subscription -> failure(subscription).isPresent())
                        .map(Subscription::name)
                        .toList());
    }

    private Optional<Failure> failure(Subscription subscription) {
        return Objects.requireNonNull(senders.get(Dialect.MNS)).latestFailure(subscription);
    }

    /**
     * A topic with its subscriptions.
     *
     * @param now the time of the account
     * @param maximumMessageSize in bytes
     */
    record TopicDetails(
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
     * @param attributes by their names in the API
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
            Map<String, String> attributes,
            @Nullable String queue,
            @Nullable String deadLetterQueue,
            int waiting,
            int failures,
            @Nullable Instant nextAttempt,
            @Nullable String failure,
            @Nullable Long failedSecondsAgo) {}

    /** Shows a topic with its subscriptions, and why pushes to them fail. */
    @GetMapping("/{topic}")
    CompletableFuture<TopicDetails> showTopic(TopicReference reference) {
        Topic topic = find(reference);
        return topics.waiting(topic).thenApply(all -> {
            Map<Long, WaitingPushes> waiting =
                    all.stream().collect(Collectors.toMap(WaitingPushes::subscriptionId, Function.identity()));
            return new TopicDetails(
                    topic.key().account(),
                    topic.key().region(),
                    topic.key().name(),
                    Instant.ofEpochMilli(clocks.now(topic.key().account())),
                    Instant.ofEpochMilli(topic.createdAt()),
                    topic.definition().maximumMessageSize(),
                    new TreeMap<>(topic.definition().tags()),
                    topic.subscriptions().stream()
                            .map(subscription -> view(subscription, waiting.get(subscription.id())))
                            .toList());
        });
    }

    private SubscriptionView view(Subscription subscription, @Nullable WaitingPushes waiting) {
        Failure failure = failure(subscription).orElse(null);
        return new SubscriptionView(
                subscription.name(),
                actions.attributes(subscription),
                subscription.endpoint().queue(),
                subscription.definition().deadLetterQueue(),
                waiting == null ? 0 : waiting.messages(),
                waiting == null ? 0 : waiting.failures(),
                waiting == null ? null : Instant.ofEpochMilli(waiting.dueAt()),
                failure == null ? null : failure.reason(),
                failure == null ? null : failure.age().toSeconds());
    }

    private TopicKey key(TopicReference reference) {
        Account owner = owner(reference.account, reference.region);
        return new TopicKey(Dialect.MNS, owner.id(), owner.region(), reference.topic);
    }

    private Account owner(@Nullable String account, @Nullable String region) {
        return new Account(
                Dialect.MNS,
                Objects.requireNonNullElse(account, api.defaultAccount()),
                Objects.requireNonNullElse(region, api.defaultRegion()));
    }

    private Topic find(TopicReference reference) {
        return topics.find(key(reference))
                .orElseThrow(() -> InvalidRequest.notFound("There is no topic " + reference.topic));
    }

    /**
     * Creates a topic. By the rules of MNS. The body is as in a file of queues, without subscriptions.
     *
     * @param account by default that of clients that name none
     * @param region by default that of clients that name none
     * @param attributes as in a file of queues
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    TopicView addTopic(
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String region,
            @RequestBody Map<String, @Nullable Object> attributes) {
        TopicKey key = actions.createTopic(owner(account, region), attributes);
        return view(find(new TopicReference(key.name(), key.account(), key.region())), 0);
    }

    /** Deletes a topic with its subscriptions. */
    @DeleteMapping("/{topic}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeTopic(TopicReference reference) {
        topics.delete(find(reference).key());
    }

    /**
     * Subscribes a queue or an HTTP endpoint. By the rules of MNS. The body is as in a file of queues.
     *
     * @param attributes as in a file of queues
     */
    @PostMapping("/{topic}/subscriptions")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void addSubscription(TopicReference reference, @RequestBody Map<String, @Nullable Object> attributes) {
        actions.subscribe(find(reference), attributes);
    }

    /**
     * Changes the tag, the retries or the dead-letter queue of a subscription.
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
        actions.change(topic, find(topic, subscription), attributes);
    }

    private static Subscription find(Topic topic, String subscription) {
        return topic.subscription(subscription)
                .orElseThrow(() -> InvalidRequest.notFound("The topic has no subscription " + subscription));
    }

    /** Ends a subscription. Also removes the messages that it has not got yet. */
    @DeleteMapping("/{topic}/subscriptions/{subscription}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeSubscription(TopicReference reference, @PathVariable String subscription) {
        Topic topic = find(reference);
        topics.unsubscribe(topic.key(), find(topic, subscription).name());
    }
}
