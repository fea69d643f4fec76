package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import java.util.concurrent.CompletableFuture;

/** Returns one or several messages without receiving them (contract section 3.7). */
final class PeekMessage {

    private final QueueService queues;
    private final MessageService messages;

    PeekMessage(QueueService queues, MessageService messages) {
        this.queues = queues;
        this.messages = messages;
    }

    CompletableFuture<MnsResponse> run(Call call) {
        Queue queue = call.queue(queues);
        return messages.peek(queue, queue.primary(), Batch.limit(call))
                .thenApply(found -> MnsResponse.ok(Batch.document(call, found, MessageContent::peeked)));
    }
}
