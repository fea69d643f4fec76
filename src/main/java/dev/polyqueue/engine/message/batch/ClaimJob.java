package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.ClaimResult;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.deadletter.MovedDeadLetters;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Claims messages for the receivers of a consumer group. */
final class ClaimJob extends MessageJob<ClaimResult> {

    /** A claim costs about as much as writing this many rows. */
    private static final int WEIGHT = 16;

    private final long queueId;
    private final Supplier<@Nullable ClaimRequest> receivers;
    private final Consumer<ClaimResult> onCommit;
    private final MessageObserver observer;
    private @Nullable ClaimRequest request;

    /** The MNS dead letters that were moved before the claim in the current attempt; null for other queues. */
    @Nullable
    MovedDeadLetters movedBefore;

    ClaimJob(
            long queueId,
            Supplier<@Nullable ClaimRequest> receivers,
            Consumer<ClaimResult> onCommit,
            MessageObserver observer) {
        super(queueId);
        this.queueId = queueId;
        this.receivers = receivers;
        this.onCommit = onCommit;
        this.observer = observer;
    }

    /** Begins an attempt: asks what the receivers want now. Returns null if all have left. */
    @Nullable
    ClaimRequest begin() {
        request = receivers.get();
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
        onCommit.accept(result);
    }

    boolean lacksMemory(ClaimResult result) {
        return request != null && result.lacksMemory();
    }
}
