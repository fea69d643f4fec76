package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import dev.polyqueue.engine.topic.Subscription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The dead-letter policy of a subscription in a queue file or the console (management contract section 6). It is like a
 * queue's, without {@code MaxReceiveCount}.
 *
 * @param queue the name of the dead-letter queue; null if the policy is off
 */
public record SubscriptionDlqPolicy(@Nullable String queue) {

    public static final String KEY = DlqPolicy.NAME;
    public static final List<String> MEMBERS = List.of(DlqPolicy.ENABLED, DlqPolicy.TARGET);

    /**
     * Reads the members of a policy. It is enabled unless it says otherwise.
     *
     * @throws MnsException if a member is invalid or missing
     */
    public static SubscriptionDlqPolicy read(Map<String, String> members) {
        return new SubscriptionDlqPolicy(DlqPolicy.declared(members).checkedTarget());
    }

    public Subscription.Definition applyTo(Subscription.Definition before) {
        return before.withDeadLetterQueue(queue);
    }
}
