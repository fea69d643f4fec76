package dev.polyqueue.api.aws.sns.delivery;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.api.aws.policy.Requester;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import dev.polyqueue.api.aws.sns.SnsSettings;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.security.keys.KeyRing;
import java.util.Optional;
import java.util.function.Supplier;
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

    private record Route(long subscriptionId, long queueId) {}

    private final KeyRing<?> keys;
    private final SnsSettings settings;
    private final AccountWarningLog warnings;
    private final LogRateLimiter logLimiter = LogRateLimiter.once();

    QueueAccess(
            @Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys, SnsSettings settings, AccountWarningLog warnings) {
        this.keys = keys;
        this.settings = settings;
        this.warnings = warnings;
    }

    /**
     * The reason why the queue's policy refuses the message; empty if it allows it, or if policies are not enforced.
     */
    Optional<String> refusal(Push push, Queue queue) {
        if (keys.areRequired() || settings.enforceQueuePolicies()) {
            return whyForbidden(push.topic(), queue).map(Supplier::get);
        }
        Route route = new Route(push.subscription().id(), queue.id());
        whyForbidden(push.topic(), queue)
                .filter(reason -> logLimiter.tryAcquire(route))
                .ifPresent(reason -> warn(push.topic(), reason.get()));
        return Optional.empty();
    }

    private void warn(Topic topic, String reason) {
        String warning =
                "AWS would not deliver messages from topic " + topic.key().name() + ": " + reason
                        + ". Polyqueue delivers them unless keys are configured or polyqueue.sns.enforce-queue-policies is set";
        log.warn(warning);
        warnings.add(topic.account(), warning);
    }

    /** The text is built on demand, because most pushes never need it. */
    private static Optional<Supplier<String>> whyForbidden(Topic topic, Queue queue) {
        String policy = queue.definition().attributes().get(QueueAttribute.POLICY.wireName());
        String name = queue.key().name();
        if (policy == null) {
            return Optional.of(
                    () -> "the queue " + name + " has no policy and needs one that allows " + needed(topic, queue));
        }
        Requester sns = Requester.service(
                PRINCIPAL, "sqs:SendMessage", QueueArn.of(queue.key()).toString(), key -> conditionKey(topic, key));
        return switch (ResourcePolicy.of(policy).decide(sns)) {
            case ALLOW -> Optional.empty();
            case DENY -> Optional.of(() -> "the policy on the queue " + name + " denies " + needed(topic, queue));
            case NONE ->
                Optional.of(() -> "the policy on the queue " + name + " does not allow " + needed(topic, queue));
        };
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
