package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;

/** Records that last attempts go to a consumer. The result is false if a locked row was skipped. */
final class ConfirmJob extends MessageJob<Boolean> {

    final boolean fifo;
    final List<Confirmation> confirmations;

    ConfirmJob(Queue queue, List<Confirmation> confirmations) {
        super(queue.id());
        this.fifo = queue.isFifo();
        this.confirmations = confirmations;
    }

    @Override
    protected int rows() {
        return confirmations.size();
    }
}
