package dev.polyqueue.api.aws.sns.delivery;

import static dev.polyqueue.api.aws.sns.subscription.attribute.QueuePolicyMode.ENFORCED;
import static dev.polyqueue.api.aws.sns.subscription.attribute.QueuePolicyMode.TRUSTED;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.ManagedKey;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.api.aws.policy.Decision;
import dev.polyqueue.api.aws.policy.Requester;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import dev.polyqueue.api.aws.sns.SnsSettings;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.subscription.attribute.EndpointBlocklist;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.Subscription.Definition;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.security.keys.KeyRing;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/** Decides whether a topic may send to a queue (contract section 8). */
@Component
class QueueAccess {

    private static final Logger log = LoggerFactory.getLogger(QueueAccess.class);

    private static final String PRINCIPAL = "sns.amazonaws.com";

    private record Mistake(long subscriptionId, long queueId, QueueAttribute attribute) {}

    private final KeyRing<?> keys;
    private final SnsSettings settings;
    private final boolean lenient;
    private final EndpointBlocklist blocked;
    private final AccountWarningLog warnings;
    private final LogRateLimiter logLimiter = LogRateLimiter.once();

    QueueAccess(
            @Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys,
            SnsSettings settings,
            AwsSettings aws,
            EndpointBlocklist blocked,
            AccountWarningLog warnings) {
        this.keys = keys;
        this.settings = settings;
        this.lenient = aws.lenient();
        this.blocked = blocked;
        this.warnings = warnings;
    }

    /** The reason why the queue's policy or key refuses the message; empty if neither does, or is enforced. */
    Optional<String> refusal(Push push, Queue queue) {
        return policyRefusal(push, queue).or(() -> keyRefusal(push, queue));
    }

    private Optional<String> keyRefusal(Push push, Queue queue) {
        if (!ManagedKey.isNamedBy(queue.definition().attributes().get(QueueAttribute.KMS_MASTER_KEY_ID.wireName()))) {
            return Optional.empty();
        }
        String reason = ManagedKey.refusal(queue.key().name());
        if (blocked.contains(push.subscription(), QueueArn.of(queue.key()).toString())) {
            return Optional.of(reason);
        }
        if (needsWarning(push, queue, QueueAttribute.KMS_MASTER_KEY_ID)) {
            warn(push.topic(), reason);
        }
        return Optional.empty();
    }

    private Optional<String> policyRefusal(Push push, Queue queue) {
        Topic topic = push.topic();
        Decision decision = decide(topic, queue);
        if (decision == Decision.ALLOW) {
            return Optional.empty();
        }
        if (isRefused(decision, push.subscription().definition(), queue.key())) {
            return Optional.of(reason(decision, topic, queue));
        }
        if (needsWarning(push, queue, QueueAttribute.POLICY)) {
            warn(
                    topic,
                    reason(decision, topic, queue)
                            + ". Polyqueue delivers them unless polyqueue.sns.enforce-queue-policies is set");
        }
        return Optional.empty();
    }

    /** @param decision anything but an Allow */
    private boolean isRefused(Decision decision, Definition subscription, QueueKey queue) {
        if (settings.enforceQueuePolicies()) {
            return true;
        }
        return keys.areRequired()
                ? decision == Decision.DENY || !TRUSTED.appliesTo(subscription, queue)
                : !lenient && ENFORCED.appliesTo(subscription, queue);
    }

    private boolean needsWarning(Push push, Queue queue, QueueAttribute cause) {
        return !keys.areRequired()
                && logLimiter.tryAcquire(new Mistake(push.subscription().id(), queue.id(), cause));
    }

    private void warn(Topic topic, String reason) {
        String warning =
                "AWS would not deliver messages from topic " + topic.key().name() + ": " + reason;
        log.warn(warning);
        warnings.add(topic.account(), warning);
    }

    private static Decision decide(Topic topic, Queue queue) {
        String policy = policyOf(queue);
        if (policy == null) {
            return Decision.NONE;
        }
        Requester sns = Requester.service(
                PRINCIPAL, "sqs:SendMessage", QueueArn.of(queue.key()).toString(), key -> conditionKey(topic, key));
        return ResourcePolicy.of(policy).decide(sns);
    }

    private static @Nullable String policyOf(Queue queue) {
        return queue.definition().attributes().get(QueueAttribute.POLICY.wireName());
    }

    private static String reason(Decision decision, Topic topic, Queue queue) {
        String name = queue.key().name();
        if (policyOf(queue) == null) {
            return "the queue " + name + " has no policy and needs one that allows " + needed(topic, queue);
        }
        return "the policy on the queue " + name + (decision == Decision.DENY ? " denies " : " does not allow ")
                + needed(topic, queue);
    }

    private static String needed(Topic topic, Queue queue) {
        return "sqs:SendMessage on %s for the service %s, with aws:SourceArn %s and aws:SourceAccount %s"
                .formatted(QueueArn.of(queue.key()), PRINCIPAL, TopicArn.of(topic.key()), topic.account());
    }

    private static @Nullable String conditionKey(Topic topic, String name) {
        return switch (name) {
            case "aws:sourcearn" -> TopicArn.of(topic.key()).toString();
            case "aws:sourceaccount", "aws:sourceowner" -> topic.account();
            case "aws:principalservicename" -> PRINCIPAL;
            case "aws:principalisawsservice", "aws:securetransport" -> "true";
            default -> null;
        };
    }
}
