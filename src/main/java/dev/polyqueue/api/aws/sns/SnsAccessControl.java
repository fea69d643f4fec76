package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.policy.Decision;
import dev.polyqueue.api.aws.policy.Requester;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Authorizes SNS requests (contract section 8). The rights of the caller's key always apply. In addition, another
 * account's topic must allow the action in its policy, and no topic's policy may deny it. Methods refuse by throwing an
 * {@link AwsException}, and allow everything if there is no verified signer.
 */
@Component
public class SnsAccessControl {

    /**
     * The actions that a topic's owner may use even if the policy denies them. Otherwise nobody could correct the
     * policy.
     */
    private static final Set<String> OWNER_RECOVERY_ACTIONS =
            Set.of("GetTopicAttributes", "SetTopicAttributes", "RemovePermission");

    /**
     * Checks that the caller may use its action at all.
     *
     * @param resource the ARN for the error message
     */
    public void checkAction(AwsCaller caller, String resource) {
        if (!allows(caller, caller.action())) {
            throw notAllowed(caller, caller.action(), resource, "identity");
        }
    }

    /** Checks that the caller may use its action with a topic of that name, which need not exist. */
    public void checkName(AwsCaller caller, TopicKey topic) {
        checkName(caller, caller.action(), topic);
    }

    /** Like {@link #checkName(AwsCaller, TopicKey)}, for another action that the request implies. */
    public void checkName(AwsCaller caller, String action, TopicKey topic) {
        if (caller.signer() != null
                && !(allows(caller, action) && caller.rights().allowsQueue(topic.name()))) {
            throw notAllowed(caller, action, TopicArn.of(topic).toString(), "identity");
        }
    }

    /**
     * Checks that the caller's key may use a queue that it makes a topic send to. The queue's policy cannot tell an
     * account's keys apart, because the sender is SNS.
     *
     * @param queue the queue name; null if there is none
     */
    public void checkQueue(AwsCaller caller, TopicKey topic, @Nullable String queue) {
        if (queue != null && !caller.rights().allowsQueue(queue)) {
            throw SnsError.NOT_AUTHORIZED.exception(
                    caller.arn(),
                    caller.action(),
                    TopicArn.of(topic),
                    "because no identity-based policy allows the queue " + queue);
        }
    }

    /**
     * Checks that the caller's key may use a function that it makes a topic invoke. The function is that of the topic's
     * account, and has no policy that could open it to another.
     */
    public void checkFunction(AwsCaller caller, TopicKey topic, String function) {
        if (caller.signer() != null
                && !(caller.account().equals(topic.account()) && caller.rights().allowsQueue(function))) {
            throw SnsError.NOT_AUTHORIZED.exception(
                    caller.arn(),
                    caller.action(),
                    TopicArn.of(topic),
                    "because no identity-based policy allows the function " + function + " of the topic's account");
        }
    }

    /** Checks that the caller may use its action with a topic. */
    public void check(AwsCaller caller, TopicHeader topic) {
        check(caller, topic, Map.of());
    }

    /** @param conditionKeys additional condition keys of the action, with names in lower case */
    public void check(AwsCaller caller, TopicHeader topic, Map<String, String> conditionKeys) {
        if (caller.signer() == null) {
            return;
        }
        checkName(caller, topic.key());
        boolean owned = topic.account().equals(caller.account());
        if (owned && !topic.definition().attributes().containsKey(TopicAttributes.POLICY)) {
            return; // the default policy denies nothing
        }
        String action = permission(caller.action());
        String arn = TopicArn.of(topic.key()).toString();
        Requester requester = new Requester(
                caller.account(), caller.name(), "sns:" + action, arn, key -> conditionKey(key, caller, conditionKeys));
        Decision decision =
                ResourcePolicy.of(TopicAttributes.of(topic).policy()).decide(requester);
        if (decision == Decision.DENY && !(owned && OWNER_RECOVERY_ACTIONS.contains(action))) {
            throw SnsError.NOT_AUTHORIZED.exception(
                    caller.arn(), action, arn, "with an explicit deny in a resource-based policy");
        }
        if (!owned && decision != Decision.ALLOW) {
            throw notAllowed(caller, action, arn, "resource");
        }
    }

    /**
     * Resolves a condition key. {@code aws:SourceOwner} is the caller's account, so the default policy grants nothing
     * to other accounts.
     */
    private static @Nullable String conditionKey(String name, AwsCaller caller, Map<String, String> actionKeys) {
        if (name.equals("aws:sourceowner")) {
            return caller.account();
        }
        return actionKeys.containsKey(name) ? actionKeys.get(name) : caller.conditionKey(name);
    }

    private static boolean allows(AwsCaller caller, String action) {
        return caller.rights().allowsAction(permission(action))
                || caller.rights().allowsAction(action);
    }

    /** The permission that an action needs. PublishBatch has none of its own. */
    private static String permission(String action) {
        return action.equals("PublishBatch") ? "Publish" : action;
    }

    /** @param policyKind the kind of policy that would have to allow the action */
    private static AwsException notAllowed(AwsCaller caller, String action, String resource, String policyKind) {
        String name = permission(action);
        return SnsError.NOT_AUTHORIZED.exception(
                caller.arn(),
                name,
                resource,
                "because no " + policyKind + "-based policy allows the SNS:" + name + " action");
    }

    /**
     * Checks an action on an account's text messages. They belong to no topic, so a key that is limited to certain
     * topics is refused, as is a key of another account.
     */
    public void checkTextMessages(AwsCaller caller, String account) {
        if (caller.signer() != null && (caller.rights().restrictsQueues() || !account.equals(caller.account()))) {
            throw notAllowed(caller, caller.action(), "*", "identity");
        }
    }
}
