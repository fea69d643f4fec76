package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import org.jspecify.annotations.Nullable;

/** A dead-letter policy in a request (contract section 6). Subscriptions have no {@code MaxReceiveCount}. */
record DlqPolicyParameter(
        @Nullable Boolean enabled,
        @Nullable String deadLetterTargetQueue,
        @Nullable Integer maxReceiveCount) {

    static final DlqPolicyParameter OFF = new DlqPolicyParameter(false, null, null);

    /**
     * The name of the dead-letter queue; null if the policy is off.
     *
     * @throws MnsException if the policy is on and has no valid name
     */
    @Nullable
    String target() {
        return new DlqPolicy(Boolean.TRUE.equals(enabled), deadLetterTargetQueue, maxReceiveCount).checkedTarget();
    }

    /** @throws MnsException if the caller may not send to the dead-letter queue */
    DlqPolicy forQueue(MnsCaller caller) {
        String target = target();
        if (target == null) {
            return DlqPolicy.OFF;
        }
        caller.checkMaySendTo(target);
        return new DlqPolicy(true, target, maxReceiveCount);
    }
}
