package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.platform.dispatch.ApiController;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import org.hibernate.validator.constraints.Range;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations on the subscriptions of a topic (contract section 4.2).
 *
 * @see <a href="https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description">
 *     MNS Developer Reference</a>
 */
@ApiController(Api.MNS)
@RequestMapping("/topics/{topicName}/subscriptions")
@Tag(name = "Subscriptions", description = "Choose who receives published messages")
class MnsSubscriptionController {

    private final MnsSubscriptionService subscriptions;

    MnsSubscriptionController(MnsSubscriptionService subscriptions) {
        this.subscriptions = subscriptions;
    }

    /**
     * Subscribe an endpoint to a topic. The endpoint receives all messages published from then on. If the subscription
     * already exists with the same attributes, it is left unchanged and the response is 204.
     *
     * <p>If the server requires keys, you can subscribe a queue only if you have permission to send to it, and an HTTP
     * endpoint only if its host is in {@code polyqueue.push.hosts}.
     */
    @PutMapping("/{subscriptionName}")
    ResponseEntity<Void> subscribe(
            MnsCaller caller,
            @PathVariable("topicName") TopicHeader topic,
            @PathVariable String subscriptionName,
            @Valid @RequestBody SubscribeRequest request) {
        String url = caller.subscriptionUrl(topic.key().name(), subscriptionName);
        return subscriptions
                .subscribe(caller, topic.key(), request.toDraft(subscriptionName))
                .at(url.substring(url.indexOf("://") + "://".length())); // the service leaves out the scheme here
    }

    /**
     * Configure a subscription. Changes the retry strategy and the filter tag, if the request includes them. The
     * endpoint and its format cannot be changed.
     */
    @PutMapping(path = "/{subscriptionName}", params = "metaoverride=true")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void setSubscriptionAttributes(
            @PathVariable("topicName") TopicKey topic,
            @PathVariable("subscriptionName") Subscription subscription,
            @Valid @RequestBody SubscriptionAttributes attributes) {
        subscriptions.setAttributes(topic, subscription.name(), attributes);
    }

    /** Get a subscription. */
    @GetMapping("/{subscriptionName}")
    SubscriptionMeta getSubscriptionAttributes(
            @PathVariable("topicName") TopicKey topic, @PathVariable("subscriptionName") Subscription subscription) {
        return SubscriptionMeta.of(null, topic, subscription);
    }

    /**
     * Delete a subscription. Also drops its undelivered messages. Succeeds even if the subscription or the topic does
     * not exist.
     */
    @DeleteMapping("/{subscriptionName}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unsubscribe(@PathVariable("topicName") TopicKey topic, @PathVariable String subscriptionName) {
        subscriptions.unsubscribe(topic, subscriptionName);
    }

    /**
     * List a topic's subscriptions. Sorted by name.
     *
     * @param prefix return only names that start with this prefix
     * @param marker the {@code NextMarker} from the previous response
     * @param retNumber the maximum number of results
     * @param withMeta {@code true} to return the attributes in addition to the URL and the name
     */
    @GetMapping
    ListSubscriptionResponse listSubscriptionByTopic(
            MnsCaller caller,
            @PathVariable("topicName") TopicHeader topic,
            @RequestHeader(name = "x-mns-prefix", defaultValue = "") String prefix,
            @RequestHeader(name = "x-mns-marker", defaultValue = "") String marker,
            @RequestHeader(name = "x-mns-ret-number", defaultValue = "1000") @Range(min = 1, max = Limits.MAX_PAGE_SIZE)
                    Integer retNumber,
            @RequestHeader(name = "x-mns-with-meta", defaultValue = "false") String withMeta) {
        return subscriptions.list(caller, topic.key(), Listing.of(prefix, marker, retNumber, withMeta));
    }
}
