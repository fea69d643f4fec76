package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;

/**
 * The actions on topics.
 *
 * @see <a href="https://docs.aws.amazon.com/sns/latest/api/API_CreateTopic.html">SNS API Reference</a>
 */
@ApiController(Api.SNS)
class SnsTopicController {

    private final SnsTopicService topics;

    SnsTopicController(SnsTopicService topics) {
        this.topics = topics;
    }

    /** Creates a topic, or finds one with the same attributes: contract section 2.1. */
    @AwsAction("CreateTopic")
    CreateTopicResult createTopic(@Valid CreateTopicRequest request, AwsCaller caller) {
        return topics.create(request, caller);
    }

    /** Deletes a topic with its subscriptions, if it exists: contract section 2.1. */
    @AwsAction("DeleteTopic")
    void deleteTopic(@Valid DeleteTopicRequest request, AwsCaller caller) {
        topics.delete(request, caller);
    }

    /** Lists the topics of the caller's account and region: contract section 1.3. */
    @AwsAction("ListTopics")
    ListTopicsResult listTopics(@Valid ListTopicsRequest request, AwsCaller caller) {
        return topics.list(request, caller);
    }

    /** Returns the attributes, including the subscription counts: contract section 2.2. */
    @AwsAction("GetTopicAttributes")
    GetTopicAttributesResult getTopicAttributes(@Valid GetTopicAttributesRequest request, AwsCaller caller) {
        return topics.getAttributes(request, caller);
    }

    /** Changes one attribute: contract section 2.2. */
    @AwsAction("SetTopicAttributes")
    void setTopicAttributes(@Valid SetTopicAttributesRequest request, AwsCaller caller) {
        topics.setAttribute(request, caller);
    }

    /** Stores a data protection policy, which has no effect: contract section 2.2. */
    @AwsAction("PutDataProtectionPolicy")
    void putDataProtectionPolicy(@Valid PutDataProtectionPolicyRequest request, AwsCaller caller) {
        topics.putDataProtectionPolicy(request, caller);
    }

    /** Returns the data protection policy as it was put: contract section 2.2. */
    @AwsAction("GetDataProtectionPolicy")
    GetDataProtectionPolicyResult getDataProtectionPolicy(
            @Valid GetDataProtectionPolicyRequest request, AwsCaller caller) {
        return topics.getDataProtectionPolicy(request, caller);
    }
}
