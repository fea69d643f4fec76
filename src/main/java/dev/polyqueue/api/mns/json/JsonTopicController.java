package dev.polyqueue.api.mns.json;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.topic.MnsTopicService;
import dev.polyqueue.api.mns.web.JsonApi;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.dispatch.ApiController;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * Publishes to a topic (contract section 2).
 *
 * @see <a href="https://github.com/aliyun/alibabacloud-java-sdk/tree/master/smqproxy-20260409">
 *     Alibaba's SMQProxy SDK</a>
 */
@ApiController(Api.MNS)
@RequestMapping(JsonApi.PATH + "/topics/{topicName}/messages")
@Tag(name = "Topics", description = "Publish to topics")
class JsonTopicController {

    private final MnsTopicService topics;

    JsonTopicController(MnsTopicService topics) {
        this.topics = topics;
    }

    /**
     * Publish a message. By the time you receive the response, the message is in all subscribed queues, with a
     * different ID in each. It is posted to HTTP endpoints in the background.
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    CompletableFuture<JsonPublishResponse> publishMessage(
            MnsCaller caller, @PathVariable("topicName") Topic topic, @Valid @RequestBody JsonPublishRequest request) {
        return topics.publish(topic, request.toRequest(), caller.baseUrl())
                .thenApply(published -> new JsonPublishResponse(published.messageId(), published.messageBodyMD5()));
    }
}
