package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sets a new visibility timeout, counted from now, and returns a new receipt handle (contract section 3.10). A message
 * that is still delayed stays delayed for that time.
 */
final class ChangeMessageVisibility {

    private final QueueService queues;
    private final Receipts receipts;

    ChangeMessageVisibility(QueueService queues, Receipts receipts) {
        this.queues = queues;
        this.receipts = receipts;
    }

    CompletableFuture<MnsResponse> run(Call call) {
        Queue queue = call.queue(queues);
        String handle = Receipts.handle(call);
        Integer timeout = call.query().integer("VisibilityTimeout", 1, QueueAttributes.MAX_VISIBILITY);
        if (timeout == null) {
            throw MnsErrors.missingVisibilityTimeout();
        }
        VisibilityChange change =
                new VisibilityChange(receipts.read(queue, handle), TimeUnit.SECONDS.toMillis(timeout));
        return receipts.changeVisibility(queue, List.of(change)).thenApply(settled -> {
            Receipt receipt = settled.get(0).receipt();
            if (receipt == null) {
                throw MnsErrors.noMessage();
            }
            return MnsResponse.ok(new XmlWriter("ChangeVisibility")
                    .text("ReceiptHandle", receipts.handle(receipt))
                    .number("NextVisibleTime", receipt.visibleAt()));
        });
    }
}
