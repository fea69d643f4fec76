package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.queue.ConsumerGroup;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Claims messages for the receivers of a consumer group. */
final class ClaimJob extends MessageJob<ClaimResult> {

    /** A claim costs about as much as writing this many rows. */
    private static final int WEIGHT = 16;

    private final long queueId;
    private final Supplier<@Nullable ClaimRequest> receivers;
    private final Consumer<ClaimResult> onCommit;
    private final MessageObserver observer;
    private final Consumer<List<Delivery>> takeBack;
    private @Nullable ClaimRequest request;
    private @Nullable MessageGroupKey turn;

    /** @param takeBack gets the messages of a claim that may have committed, although its receivers get an error */
    ClaimJob(
            long queueId,
            Supplier<@Nullable ClaimRequest> receivers,
            Consumer<ClaimResult> onCommit,
            MessageObserver observer,
            Consumer<List<Delivery>> takeBack) {
        super(queueId);
        this.queueId = queueId;
        this.receivers = receivers;
        this.onCommit = onCommit;
        this.observer = observer;
        this.takeBack = takeBack;
    }

    /**
     * Makes the claim wait for its turn among the servers that write to a FIFO consumer group. Any message group stands
     * for that lock, so it names one that has no row.
     */
    ClaimJob inTurn(ConsumerGroup consumerGroup) {
        turn = new MessageGroupKey(queueId, consumerGroup.id(), "");
        return this;
    }

    /** Returns what to lock for {@link #inTurn}, but only once: the holder of the lock may be frozen. */
    Stream<MessageGroupKey> takeTurn() {
        Stream<MessageGroupKey> toLock = Stream.ofNullable(turn);
        turn = null;
        return toLock;
    }

    @Override
    protected boolean expectsLockWait() {
        return turn != null;
    }

    @Override
    long countsReceivesOf() {
        return queueId;
    }

    @Override
    protected void outcomeUnknown(ClaimResult possibleResult) {
        takeBack.accept(possibleResult.deliveriesByReceiver().stream()
                .flatMap(List::stream)
                .toList());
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
        setResult(result);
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
        onCommit.accept(result);
    }

    boolean isStalled(ClaimResult result) {
        return request != null && result.isStalled();
    }
}
