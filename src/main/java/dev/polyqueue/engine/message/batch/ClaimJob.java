package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.Claim;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.ClaimResult;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.deadletter.MovedDeadLetters;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Claims messages for the receivers of a consumer group. */
final class ClaimJob extends MessageJob<ClaimResult> {

    /** A claim costs about as much as writing this many rows. */
    private static final int WEIGHT = 16;

    private final Claim claim;
    private final long queueId;
    private final MessageObserver observer;
    private boolean asked;
    private @Nullable ClaimRequest request;

    /** The MNS dead letters that were moved before the claim in the current attempt; null for other queues. */
    @Nullable
    MovedDeadLetters movedBefore;

    ClaimJob(Claim claim, MessageObserver observer) {
        this(claim, claim.queue().id(), observer);
    }

    private ClaimJob(Claim claim, long queueId, MessageObserver observer) {
        super(queueId);
        this.claim = claim;
        this.queueId = queueId;
        this.observer = observer;
    }

    /** A new job for the same receivers. */
    ClaimJob again() {
        ClaimJob job = new ClaimJob(claim, queueId, observer);
        job.asked = asked;
        job.request = request;
        return job;
    }

    /**
     * Returns the receivers' request, or null if all have left. They are asked only once, even if the job is repeated.
     */
    @Nullable
    ClaimRequest request() {
        if (!asked) {
            asked = true;
            request = claim.request();
        }
        return request;
    }

    /** Returns the request, once it is known not to be null. */
    ClaimRequest requiredRequest() {
        return Objects.requireNonNull(request);
    }

    /** Sets the result, and reserves memory for its messages until the receivers have them. */
    void claimed(ClaimResult result, MemoryBudget memory) {
        hold(memory.reserve(result.bytes()));
        setResult(movedBefore == null ? result : result.afterMoving(movedBefore.ids()));
    }

    @Override
    protected int rows() {
        return WEIGHT;
    }

    @Override
    void report() {
        ClaimResult result = result();
        if (!result.expired().isEmpty()) {
            observer.expired(queueId, result.expired());
        }
        DeadLetterTarget target = result.target();
        List<Long> ids = result.deadLettered();
        if (movedBefore != null) {
            movedBefore.report(observer);
        } else if (request != null && target != null && !ids.isEmpty()) {
            observer.deadLettered(request.queue(), request.consumerGroup(), target, ids, ids);
        }
        if (!result.deliveriesByReceiver().isEmpty()) {
            claim.committed(result.deliveriesByReceiver());
        }
    }

    /** Ends the claim by handing the messages to the receivers. */
    void deliver(ClaimResult result) {
        if (request != null) {
            if (!result.deadLettered().isEmpty()) {
                claim.deadLettered();
            }
            claim.claimed(result.deliveriesByReceiver());
        }
    }

    /** Ends the claim with a failure, unless it has already ended because all receivers had left. */
    void failReceivers(RuntimeException failure) {
        if (!asked || request != null) {
            claim.failed(failure);
        }
    }

    boolean isWanted() {
        return claim.isWanted();
    }

    boolean lacksMemory(ClaimResult result) {
        return request != null && result.lacksMemory();
    }
}
