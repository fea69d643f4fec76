package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.policy.PolicyDocument;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.util.List;
import org.springframework.stereotype.Service;

/** Edits the statements of the policies of topics: contract section 2.4. */
@Service
class SnsPermissionService {

    private final SnsTopicFinder finder;
    private final SnsTopicService topics;

    SnsPermissionService(SnsTopicFinder finder, SnsTopicService topics) {
        this.finder = finder;
        this.topics = topics;
    }

    void add(AddPermissionRequest request, AwsCaller caller) {
        TopicKey key =
                finder.findCurrent(request.topicArn(), "TopicArn", caller).key();
        List<String> accounts = request.aWSAccountId();
        List<String> actions = request.actionName();
        if (request.label().isEmpty()) {
            throw SnsError.invalidParameter("Label");
        }
        if (actions.isEmpty() || !actions.stream().allMatch(TopicPolicyRules::isTopicAction)) {
            throw SnsError.ACTION_OUT_OF_SCOPE.exception();
        }
        if (accounts.isEmpty() || !accounts.stream().allMatch(AwsSettings::isAccount)) {
            throw SnsError.invalidParameter("AWSAccountId");
        }
        topics.change(key, definition -> {
            PolicyDocument policy = policyOf(key, definition);
            if (policy.has(request.label())) {
                throw SnsError.STATEMENT_EXISTS.exception();
            }
            policy.allow(request.label(), accounts, actions, TopicArn.of(key).toArn());
            return withPolicy(definition, policy);
        });
    }

    void remove(RemovePermissionRequest request, AwsCaller caller) {
        TopicKey key =
                finder.findCurrent(request.topicArn(), "TopicArn", caller).key();
        topics.change(key, definition -> {
            PolicyDocument policy = policyOf(key, definition);
            return policy.remove(request.label()) ? withPolicy(definition, policy) : definition;
        });
    }

    private static PolicyDocument policyOf(TopicKey key, TopicDefinition definition) {
        return new PolicyDocument(new TopicAttributes(key, definition).policy());
    }

    /**
     * Stores the policy. Removing the last statement restores the default policy, which also grants nothing to other
     * accounts.
     */
    private static TopicDefinition withPolicy(TopicDefinition definition, PolicyDocument policy) {
        String json = policy.size() == 0 ? null : TopicAttribute.policy(policy.toJson());
        return TopicDefinitions.with(definition, TopicAttributes.POLICY, json);
    }
}
