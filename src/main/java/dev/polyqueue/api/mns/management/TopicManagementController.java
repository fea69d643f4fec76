package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.management.web.Actions;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import org.springframework.web.bind.annotation.RequestMapping;

/**
 * The actions on topics (contract section 4).
 *
 * @see <a href="https://api.alibabacloud.com/document/Mns-open/2022-01-19/overview">Mns-open API Reference</a>
 */
@ApiController(Api.MNS)
@Actions
@Tag(name = "Topics", description = "Create, find, configure and delete topics")
class TopicManagementController {

    private final TopicManagementService topics;

    TopicManagementController(TopicManagementService topics) {
        this.topics = topics;
    }

    /**
     * Create a topic. If the topic already exists with the same attributes, it is left unchanged, including its tags.
     * Omitted attributes are compared using their defaults.
     */
    @RequestMapping("/CreateTopic")
    Acknowledgement createTopic(
            MnsCaller caller, @Valid CreateTopicRequest request, @Valid TopicSettingsRequest settings) {
        topics.create(caller, request, settings);
        return Acknowledgement.OK;
    }

    /** Configure a topic. Changes only the attributes in the request. */
    @RequestMapping("/SetTopicAttributes")
    Acknowledgement setTopicAttributes(
            MnsCaller caller, @Valid TopicRequest request, @Valid TopicSettingsRequest settings) {
        topics.setAttributes(caller, request.topicName(), settings);
        return Acknowledgement.OK;
    }

    /** Get a topic. */
    @RequestMapping("/GetTopicAttributes")
    Callable<TopicData> getTopicAttributes(MnsCaller caller, @Valid TopicRequest request) {
        return () -> topics.get(caller, request.topicName());
    }

    /** Delete a topic and its subscriptions. Succeeds even if it does not exist. */
    @RequestMapping("/DeleteTopic")
    Acknowledgement deleteTopic(MnsCaller caller, @Valid TopicRequest request) {
        topics.delete(caller, request.topicName());
        return Acknowledgement.OK;
    }

    /** List topics. Sorted by name. */
    @RequestMapping("/ListTopic")
    @ReadsManyResources
    Callable<Page<TopicData>> listTopic(MnsCaller caller, @Valid ListTopicRequest request, @Valid PageRequest page) {
        return () -> topics.list(caller, request, page);
    }
}
