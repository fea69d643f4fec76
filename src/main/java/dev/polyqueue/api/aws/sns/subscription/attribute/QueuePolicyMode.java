package dev.polyqueue.api.aws.sns.subscription.attribute;

import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription.Definition;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How a declared subscription treats the policy of its queue or dead-letter queue (contract section 8). Each mode is
 * stored as an attribute that no request can set or read. It lists ARNs, so that a dead-letter queue that a request
 * chooses later does not inherit the mode.
 */
public enum QueuePolicyMode {
    /** The operator has declared both ends, so the policy need not allow the topic. It can still deny it. */
    TRUSTED("TrustedQueues"),
    /** The policy must allow the topic, even on a server without keys. */
    ENFORCED("EnforcedQueues");

    private static final String SEPARATOR = " ";

    private final String attribute;

    QueuePolicyMode(String attribute) {
        this.attribute = attribute;
    }

    public boolean appliesTo(Definition subscription, QueueKey queue) {
        String arns = subscription.attributes().get(attribute);
        return arns != null
                && List.of(arns.split(SEPARATOR)).contains(QueueArn.of(queue).toString());
    }

    /** A copy of the definition in which exactly these queues have this mode. */
    public Definition assign(Definition subscription, List<QueueKey> queues) {
        String arns =
                queues.stream().map(queue -> QueueArn.of(queue).toString()).collect(Collectors.joining(SEPARATOR));
        return subscription.withAttributes(SubscriptionAttributes.of(subscription.attributes())
                .with(attribute, arns.isEmpty() ? null : arns)
                .stored());
    }
}
