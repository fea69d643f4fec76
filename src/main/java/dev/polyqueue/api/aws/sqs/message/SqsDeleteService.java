package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsValidator;
import dev.polyqueue.api.aws.sqs.batch.SqsBatch;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Service;

/** Deletes messages by their receipt handles (contract section 5.2). */
@Service
class SqsDeleteService {

    private final MessageService messages;
    private final SqsQueueFinder finder;
    private final SqsReceiptCodec receiptCodec;
    private final SqsValidator validator;

    SqsDeleteService(
            MessageService messages, SqsQueueFinder finder, SqsReceiptCodec receiptCodec, SqsValidator validator) {
        this.messages = messages;
        this.finder = finder;
        this.receiptCodec = receiptCodec;
        this.validator = validator;
    }

    CompletableFuture<Void> delete(DeleteMessageRequest request, AwsCaller caller) {
        Queue queue = finder.find(request, caller);
        Receipt receipt = receiptCodec.read(queue, request.receiptHandle());
        return execute(queue, List.of(receipt)).thenAccept(settled -> {
            if (settled.getFirst().outcome() == Outcome.STALE) {
                throw SqsError.RECEIPT_HANDLE_EXPIRED.exception(request.receiptHandle());
            }
        });
    }

    CompletableFuture<DeleteMessageBatchResult> deleteBatch(DeleteMessageBatchRequest request, AwsCaller caller) {
        Queue queue = finder.find(request, caller);
        return new SqsBatch<>(request.entries(), validator)
                .run(
                        caller.entries(),
                        entry -> receiptCodec.read(queue, entry.receiptHandle()),
                        valid -> execute(queue, valid),
                        (id, _, settled) -> {
                            if (settled.outcome() == Outcome.STALE) {
                                throw SqsError.ENTRY_RECEIPT_HANDLE_EXPIRED.exception();
                            }
                            return new DeleteMessageBatchResultEntry(id);
                        })
                .thenApply(outcome -> new DeleteMessageBatchResult(outcome.successful(), outcome.failed()));
    }

    private CompletableFuture<List<Settled>> execute(Queue queue, List<Receipt> valid) {
        return messages.delete(queue, valid, SqsReceiptCodec.rule(queue));
    }
}
