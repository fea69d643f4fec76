package dev.polyqueue.api.mns.topic;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.DirectCall;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations on topics (contract sections 4.1 and 4.3).
 *
 * @see <a href="https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description">
 *     MNS Developer Reference</a>
 */
@ApiController(Api.MNS)
@RequestMapping("/topics")
@Tag(name = "Topics", description = "Create, find, configure and delete topics, and publish to them")
class MnsTopicController {

    private final MnsTopicService topics;

    MnsTopicController(MnsTopicService topics) {
        this.topics = topics;
    }

    /**
     * Create a topic. If it already exists with the same attributes, it is left unchanged and the response is 204.
     * Omitted attributes are compared using their defaults.
     */
    @PutMapping("/{topicName}")
    ResponseEntity<Void> createTopic(
            MnsCaller caller,
            @PathVariable("topicName") TopicKey key,
            @Valid @RequestBody(required = false) @Nullable TopicAttributes attributes) {
        return topics.create(key, attributes == null ? TopicAttributes.NONE : attributes)
                .at(caller.topicUrl(key.name()));
    }

    /** Configure a topic. Changes only the attributes in the request. */
    @PutMapping(path = "/{topicName}", params = "metaoverride=true")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void setTopicAttributes(@PathVariable("topicName") Topic topic, @Valid @RequestBody TopicAttributes attributes) {
        topics.setAttributes(topic.key(), attributes);
    }

    /** Get a topic. */
    @GetMapping("/{topicName}")
    Callable<TopicMeta> getTopicAttributes(@PathVariable("topicName") TopicKey key) {
        return () -> topics.getAttributes(key);
    }

    /** Delete a topic and its subscriptions. Succeeds even if it does not exist. */
    @DeleteMapping("/{topicName}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void deleteTopic(@PathVariable("topicName") TopicKey key) {
        topics.delete(key);
    }

    /**
     * List topics. Returns the results for the request's account and region, sorted by name.
     *
     * @param prefix return only names that start with this prefix
     * @param marker the {@code NextMarker} from the previous response
     * @param retNumber the maximum number of results
     * @param withMeta {@code true} to return the attributes in addition to the URL and the name
     */
    @GetMapping
    @ReadsManyResources
    Callable<ListTopicResponse> listTopic(
            MnsCaller caller,
            @RequestHeader(name = "x-mns-prefix", defaultValue = "") String prefix,
            @RequestHeader(name = "x-mns-marker", defaultValue = "") String marker,
            @RequestHeader(name = "x-mns-ret-number", defaultValue = "1000") @Range(min = 1, max = Limits.MAX_PAGE_SIZE)
                    Integer retNumber,
            @RequestHeader(name = "x-mns-with-meta", defaultValue = "false") String withMeta) {
        Listing listing = Listing.of(prefix, marker, retNumber, withMeta);
        return DirectCall.unless(listing.withMeta(), () -> topics.list(caller, listing));
    }

    /**
     * Publish a message. By the time you receive the response, the message is in all subscribed queues, with a
     * different ID in each. It is posted to HTTP endpoints in the background.
     */
    @PostMapping("/{topicName}/messages")
    @ResponseStatus(HttpStatus.CREATED)
    CompletableFuture<PublishMessageResponse> publishMessage(
            MnsCaller caller,
            @PathVariable("topicName") Topic topic,
            @Valid @RequestBody PublishMessageRequest request) {
        return topics.publish(topic, request, caller.baseUrl());
    }
}
