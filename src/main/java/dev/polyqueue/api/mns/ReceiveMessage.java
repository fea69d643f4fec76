package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Receives a message or a batch. Waits for the first message if necessary (contract sections 3.5 and 3.6). */
final class ReceiveMessage {

    private final QueueService queues;
    private final MessageService messages;
    private final Receipts receipts;

    ReceiveMessage(QueueService queues, MessageService messages, Receipts receipts) {
        this.queues = queues;
        this.messages = messages;
        this.receipts = receipts;
    }

    CompletableFuture<MnsResponse> run(Call call) {
        Queue queue = call.queue(queues);
        int limit = Batch.limit(call);
        Integer wait = call.query().integer("waitseconds", 0, QueueAttributes.MAX_WAIT);
        Receive receive = new Receive(
                queue,
                queue.primary(),
                limit,
                queue.settings().visibilityTimeout().toMillis(),
                wait == null ? queue.settings().receiveWait().toMillis() : TimeUnit.SECONDS.toMillis(wait),
                call.request(),
                null);
        return messages.receive(receive).thenApply(deliveries -> {
            XmlWriter out = Batch.document(
                    call,
                    deliveries,
                    (document, delivery) ->
                            MessageContent.received(document, delivery, receipts.handle(delivery.receipt())));
            return new MnsResponse(200, null, out, () -> makeVisibleAgain(queue, deliveries));
        });
    }

    /** Makes messages visible again if the client disconnected before it received them. */
    private void makeVisibleAgain(Queue queue, List<Delivery> deliveries) {
        List<VisibilityChange> changes = deliveries.stream()
                .map(delivery -> new VisibilityChange(delivery.receipt(), 0))
                .toList();
        var unused = messages.changeVisibility(queue, changes, ReceiptRule.IN_FLIGHT);
    }
}
