package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.store.Settlement;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Deletes deliveries or changes their visibility. */
final class SettleJob extends MessageJob<List<Settled>> {

    final List<Receipt> receipts;
    private final Queue queue;
    private final ReceiptRule rule;
    private final @Nullable List<VisibilityChange> changes;
    private final long archivedBytes;
    private final Consumer<List<Settled>> onCommit;

    /**
     * @param changes one for each receipt, or null to delete
     * @param archivedBytes an estimate of what it copies to the archive
     */
    SettleJob(
            Queue queue,
            List<Receipt> receipts,
            @Nullable List<VisibilityChange> changes,
            ReceiptRule rule,
            long archivedBytes,
            Consumer<List<Settled>> onCommit) {
        super(queue.id());
        this.queue = queue;
        this.receipts = receipts;
        this.changes = changes;
        this.rule = rule;
        this.archivedBytes = archivedBytes;
        this.onCommit = onCommit;
    }

    Queue queue() {
        return queue;
    }

    boolean isFifo() {
        return queue.isFifo();
    }

    boolean deletes() {
        return changes == null;
    }

    /** Returns the settlements, at the current time of the queue's account. */
    Stream<Settlement> settlements(Times times) {
        long now = times.of(queue.account());
        return changes == null
                ? receipts.stream().map(receipt -> new Settlement(receipt, rule, null, false, false, End.NONE, now))
                : changes.stream()
                        .map(change -> new Settlement(
                                change.receipt(),
                                rule,
                                Math.max(
                                        0,
                                        queue.hiddenUntil(change.receipt().sentAt(), now + change.timeoutMillis())
                                                - now),
                                change.takesBackReceive(),
                                keepsPosition(change),
                                change.end(),
                                now));
    }

    /** A released OCI message keeps its place in its channel, even if its receive is taken back. */
    private boolean keepsPosition(VisibilityChange change) {
        return rule == ReceiptRule.LATEST || change.takesBackInChannel(queue);
    }

    @Override
    protected int rows() {
        return receipts.size();
    }

    @Override
    protected long bytes() {
        return archivedBytes;
    }

    @Override
    void report() {
        onCommit.accept(result());
    }
}
