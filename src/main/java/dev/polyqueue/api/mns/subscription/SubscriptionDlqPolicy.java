package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import dev.polyqueue.engine.topic.Subscription;
import java.util.HashMap;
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
     * Reads the members of a policy, which is enabled by default.
     *
     * @throws MnsException if a member is unknown, invalid or missing
     */
    public static SubscriptionDlqPolicy read(Map<?, ?> members) {
        Map<String, String> texts = new HashMap<>();
        members.forEach((name, value) -> {
            if (!MEMBERS.contains(String.valueOf(name))) {
                throw MnsErrors.invalidArgument(
                        "The DlqPolicy of a subscription has no " + name + ", only " + String.join(" and ", MEMBERS));
            }
            if (value != null) {
                texts.put(String.valueOf(name), value.toString());
            }
        });
        return new SubscriptionDlqPolicy(DlqPolicy.declared(texts).checkedTarget());
    }

    public Subscription.Definition applyTo(Subscription.Definition before) {
        return before.withDeadLetterQueue(queue);
    }
}
