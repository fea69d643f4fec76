package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.topic.Subscription;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The dead-letter policy of a subscription in a file of queues or in the console (management contract section 6).
 *
 * @param queue name of the dead-letter queue; null if the policy is off
 */
public record SubscriptionDlqPolicy(@Nullable String queue) {

    public static final String KEY = "DlqPolicy";
    public static final SubscriptionDlqPolicy OFF = new SubscriptionDlqPolicy(null);

    private static final String ENABLED = "Enabled";
    private static final String TARGET = "DeadLetterTargetQueue";

    public static final List<String> MEMBERS = List.of(ENABLED, TARGET);

    /**
     * Reads the members of a policy. It is enabled unless it says otherwise.
     *
     * @throws MnsException if a member is unknown, invalid or missing
     */
    public static SubscriptionDlqPolicy read(Map<?, ?> members) {
        for (Object name : members.keySet()) {
            if (!MEMBERS.contains(String.valueOf(name))) {
                throw MnsErrors.invalidArgument(
                        "The DlqPolicy of a subscription has no " + name + ", only " + ENABLED + " and " + TARGET);
            }
        }
        String enabled = Objects.toString(members.get(ENABLED), "true");
        if (enabled.equalsIgnoreCase("false")) {
            return OFF;
        }
        if (!enabled.equalsIgnoreCase("true")) {
            throw MnsErrors.invalidArgument(ENABLED + " must be true or false, not " + enabled);
        }
        String queue = Objects.toString(members.get(TARGET), "");
        if (queue.isEmpty()) {
            throw MnsErrors.invalidArgument("A DlqPolicy that is enabled needs a " + TARGET);
        }
        return new SubscriptionDlqPolicy(Names.checkQueue(queue));
    }

    public Subscription.Definition applyTo(Subscription.Definition before) {
        return before.withDeadLetterQueue(queue);
    }
}
