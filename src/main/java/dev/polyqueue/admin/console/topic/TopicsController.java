package dev.polyqueue.admin.console.topic;

import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.api.TopicMessage;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Shows and manages the topics of SNS and MNS. */
@Tag(name = "Topics")
@RestController
@ConditionalOnConsole
@RequestMapping("/_polyqueue/topics")
class TopicsController {

    private final ConsoleTopicService topics;

    TopicsController(ConsoleTopicService topics) {
        this.topics = topics;
    }

    /**
     * Lists topics by name.
     *
     * @param search text to find in the name (case-insensitive)
     * @param account an account, or {@code default} for the default accounts. Default: all accounts
     */
    @GetMapping
    Callable<TopicList> listTopics(
            @RequestParam(defaultValue = "") String search, @RequestParam(required = false) @Nullable String account) {
        return () -> topics.list(search, account);
    }

    /** Shows a topic with its subscriptions, and why pushes to them fail. */
    @GetMapping("/{topic}")
    Callable<TopicDetails> showTopic(TopicReference reference) {
        return () -> topics.details(reference);
    }

    /**
     * Creates a topic. The body uses the same format as a topic in a queue file, without subscriptions, and is
     * validated by the topic's API.
     *
     * @param api {@code SNS}, the default, or {@code MNS}
     * @param account default: the API's default
     * @param region default: the API's default
     * @param attributes the settings, in queue file format
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    TopicView addTopic(
            @RequestParam(defaultValue = "SNS") TopicApi api,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String region,
            @RequestBody Map<String, @Nullable Object> attributes) {
        return topics.create(api, account, region, attributes);
    }

    /** Publishes a message. The topic's API determines the rules and errors. */
    @PostMapping("/{topic}/messages")
    @ResponseStatus(HttpStatus.CREATED)
    PublishedMessage publishToTopic(
            TopicReference reference, @RequestBody TopicMessage message, HttpServletRequest request) {
        return topics.publish(
                reference,
                message,
                ServletUriComponentsBuilder.fromContextPath(request).toUriString());
    }

    /**
     * Describes what {@code removeTopic} or {@code removeSubscription} would do. Each subscription's copy of a message
     * counts.
     *
     * @param subscription the subscription to delete. By default, the whole topic
     */
    @PostMapping("/{topic}/previews/deletion")
    Callable<Preview> previewTopicDeletion(
            TopicReference reference, @RequestParam(required = false) @Nullable String subscription) {
        return () -> topics.previewDeletion(reference, subscription);
    }

    /** Deletes a topic and its subscriptions. */
    @DeleteMapping("/{topic}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeTopic(TopicReference reference) {
        topics.delete(reference);
    }

    /**
     * Subscribes a queue or an HTTP endpoint. The body uses the same format as a subscription in a queue file, and is
     * validated by the topic's API. The subscription does not need to be confirmed.
     *
     * @param attributes the settings, in queue file format
     */
    @PostMapping("/{topic}/subscriptions")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void addSubscription(TopicReference reference, @RequestBody Map<String, @Nullable Object> attributes) {
        topics.subscribe(reference, attributes);
    }

    /**
     * Changes a subscription's filter, retries or dead-letter queue.
     *
     * @param attributes the changes, in queue file format. Omitted attributes keep their values
     */
    @PatchMapping("/{topic}/subscriptions/{subscription}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeSubscription(
            TopicReference reference,
            @PathVariable String subscription,
            @RequestBody Map<String, @Nullable Object> attributes) {
        topics.changeSubscription(reference, subscription, attributes);
    }

    /** Confirms a subscription on behalf of its endpoint. Has no effect unless the subscription is pending. */
    @PostMapping("/{topic}/subscriptions/{subscription}/confirmation")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void confirmPendingSubscription(TopicReference reference, @PathVariable String subscription) {
        topics.confirmSubscription(reference, subscription);
    }

    /**
     * Shows which recent messages a subscription received, and why it did not receive the others. Covers only the
     * messages that this server has handled.
     */
    @GetMapping("/{topic}/subscriptions/{subscription}/events")
    Callable<SubscriptionEvents> listSubscriptionEvents(TopicReference reference, @PathVariable String subscription) {
        return () -> topics.subscriptionEvents(reference, subscription);
    }

    /** Deletes a subscription and its undelivered messages. */
    @DeleteMapping("/{topic}/subscriptions/{subscription}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeSubscription(TopicReference reference, @PathVariable String subscription) {
        topics.unsubscribe(reference, subscription);
    }
}
