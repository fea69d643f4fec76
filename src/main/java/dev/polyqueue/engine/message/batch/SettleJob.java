package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settlement;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks.Times;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Deletes deliveries or changes their visibility. */
final class SettleJob extends MessageJob<List<Settled>> {

    private final Queue queue;
    private final List<Settlement> untimed;
    private final Consumer<List<Settled>> committed;

    private SettleJob(Queue queue, Stream<Settlement> untimed, Consumer<List<Settled>> committed) {
        super(queue.id());
        this.queue = queue;
        this.untimed = untimed.toList();
        this.committed = committed;
    }

    static SettleJob deleting(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, Consumer<List<Settled>> committed) {
        return new SettleJob(
                queue, receipts.stream().map(receipt -> new Settlement(receipt, rule, null, 0)), committed);
    }

    static SettleJob hiding(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, Consumer<List<Settled>> committed) {
        return new SettleJob(
                queue,
                changes.stream().map(change -> new Settlement(change.receipt(), rule, change.timeoutMillis(), 0)),
                committed);
    }

    boolean isFifo() {
        return queue.isFifo();
    }

    /** What to do at the time of the transaction. */
    Stream<Settlement> settlements(Times times) {
        long now = times.of(queue.account());
        return untimed.stream().map(each -> new Settlement(each.receipt(), each.rule(), each.timeoutMillis(), now));
    }

    @Override
    protected int rows() {
        return untimed.size();
    }

    @Override
    void report() {
        committed.accept(result());
    }
}
