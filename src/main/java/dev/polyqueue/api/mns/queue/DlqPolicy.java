package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The dead-letter policy of a queue (management contract section 6). A disabled policy has neither a target nor a
 * count, even if they were given.
 *
 * @param deadLetterTargetQueue the name of another queue of the same account and region, of either type
 * @param maxReceiveCount how often a message is delivered before it moves; at least 1
 */
public record DlqPolicy(
        boolean enabled,
        @Nullable String deadLetterTargetQueue,
        @Nullable Integer maxReceiveCount) {

    /** The name of the parameter. */
    public static final String NAME = "DlqPolicy";

    public static final String ENABLED = "Enabled";
    public static final String TARGET = "DeadLetterTargetQueue";
    public static final String COUNT = "MaxReceiveCount";

    /** The names of its members. */
    public static final List<String> MEMBERS = List.of(ENABLED, TARGET, COUNT);

    public static final DlqPolicy OFF = new DlqPolicy(false, null, null);

    public DlqPolicy {
        if (!enabled) {
            deadLetterTargetQueue = null;
            maxReceiveCount = null;
        }
    }

    public static DlqPolicy of(Queue queue) {
        Redrive redrive = queue.settings().redrive();
        return redrive == null ? OFF : new DlqPolicy(true, redrive.deadLetterQueue(), redrive.maxReceiveCount());
    }

    /**
     * Reads a policy from a queue file or the console, where it is enabled by default.
     *
     * @param members the members' values as text, by name
     * @throws MnsException if one is of the wrong type
     */
    public static DlqPolicy declared(Map<String, String> members) {
        String enabled = members.getOrDefault(ENABLED, "true");
        if (!enabled.matches("(?i)true|false")) {
            throw MnsErrors.invalidArgument(ENABLED + " must be true or false");
        }
        try {
            String count = members.get(COUNT);
            return new DlqPolicy(
                    Boolean.parseBoolean(enabled), members.get(TARGET), count == null ? null : Integer.valueOf(count));
        } catch (NumberFormatException _) {
            throw MnsErrors.outOfRange(COUNT, 1, Integer.MAX_VALUE);
        }
    }

    /**
     * Checks that a queue may have this policy.
     *
     * @param exists tells whether a queue exists
     * @throws MnsException if the policy is incomplete, or its target is the queue itself or does not exist
     */
    public void check(QueueKey queue, Predicate<QueueKey> exists) {
        if (redrive() == null || deadLetterTargetQueue == null) {
            return;
        }
        if (deadLetterTargetQueue.equals(queue.name())) {
            throw MnsErrors.invalidArgument("A queue cannot be its own DeadLetterTargetQueue");
        }
        if (!exists.test(queue.sibling(deadLetterTargetQueue))) {
            throw MnsErrors.invalidArgument("The DeadLetterTargetQueue " + deadLetterTargetQueue
                    + " does not exist in this account and region");
        }
    }

    /**
     * Returns a queue definition with this policy.
     *
     * @throws MnsException if the policy is incomplete
     */
    public QueueDefinition applyTo(QueueDefinition before) {
        return before.withSettings(before.settings().withRedrive(redrive()));
    }

    /**
     * The name of the dead-letter queue; null if the policy is off.
     *
     * @throws MnsException if it is missing or invalid
     */
    public @Nullable String checkedTarget() {
        if (!enabled) {
            return null;
        }
        if (deadLetterTargetQueue == null || deadLetterTargetQueue.isEmpty()) {
            throw MnsErrors.invalidArgument("A DlqPolicy that is enabled needs a DeadLetterTargetQueue");
        }
        return Names.checkQueue(deadLetterTargetQueue);
    }

    private @Nullable Redrive redrive() {
        String target = checkedTarget();
        if (target == null) {
            return null;
        }
        if (maxReceiveCount == null || maxReceiveCount < 1) {
            throw MnsErrors.invalidArgument("A DlqPolicy that is enabled needs a MaxReceiveCount of at least 1");
        }
        return new Redrive(target, maxReceiveCount);
    }
}
