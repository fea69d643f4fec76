package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settlement;
import dev.polyqueue.engine.message.WriteListener;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks.Times;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Deletes deliveries or changes their visibility. */
final class SettleJob extends MessageJob<List<Settled>> {

    final List<Receipt> receipts;
    private final Queue queue;
    private final ReceiptRule rule;
    private final @Nullable List<Long> timeoutsMillis;
    private final WriteListener<List<Settled>> listener;

    /** @param timeoutsMillis the new visibility timeout for each receipt, or null to delete */
    SettleJob(
            Queue queue,
            List<Receipt> receipts,
            @Nullable List<Long> timeoutsMillis,
            ReceiptRule rule,
            WriteListener<List<Settled>> listener) {
        super(queue.id());
        this.queue = queue;
        this.receipts = receipts;
        this.timeoutsMillis = timeoutsMillis;
        this.rule = rule;
        this.listener = listener;
    }

    boolean isFifo() {
        return queue.isFifo();
    }

    boolean deletes() {
        return timeoutsMillis == null;
    }

    /** Returns the settlements, at the current time of the queue's account. */
    Stream<Settlement> settlements(Times times) {
        long now = times.of(queue.account());
        return IntStream.range(0, receipts.size())
                .mapToObj(i -> new Settlement(
                        receipts.get(i), rule, timeoutsMillis == null ? null : timeoutsMillis.get(i), now));
    }

    @Override
    protected int rows() {
        return receipts.size();
    }

    void written() {
        listener.written(result());
    }

    @Override
    void report() {
        listener.committed(result());
    }
}
