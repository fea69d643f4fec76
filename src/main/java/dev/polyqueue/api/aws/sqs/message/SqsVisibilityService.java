package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsValidator;
import dev.polyqueue.api.aws.sqs.batch.SqsBatch;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Service;

/** Changes the visibility timeouts of received messages (contract sections 5.1, 5.2). */
@Service
class SqsVisibilityService {

    /** How long a message can stay invisible after it was received: 12 hours. */
    static final int MAX_SECONDS = 43_200;

    private final MessageService messages;
    private final SqsQueueFinder finder;
    private final SqsReceiptCodec receiptCodec;
    private final SqsValidator validator;
    private final ClockRegistry clocks;

    SqsVisibilityService(
            MessageService messages,
            SqsQueueFinder finder,
            SqsReceiptCodec receiptCodec,
            SqsValidator validator,
            ClockRegistry clocks) {
        this.messages = messages;
        this.finder = finder;
        this.receiptCodec = receiptCodec;
        this.validator = validator;
        this.clocks = clocks;
    }

    CompletableFuture<Void> change(ChangeMessageVisibilityRequest request, AwsCaller caller) {
        Queue queue = finder.find(request, caller);
        VisibilityChange change = prepare(queue, request.receiptHandle(), request.visibilityTimeout());
        return execute(queue, List.of(change))
                .thenAccept(settled -> checkOutcome(request.receiptHandle(), settled.getFirst()));
    }

    CompletableFuture<ChangeMessageVisibilityBatchResult> changeBatch(
            ChangeMessageVisibilityBatchRequest request, AwsCaller caller) {
        Queue queue = finder.find(request, caller);
        return new SqsBatch<>(request.entries(), validator)
                .run(
                        caller.entries(),
                        entry -> prepare(queue, entry.receiptHandle(), entry.visibilityTimeout()),
                        changes -> execute(queue, changes),
                        (id, _, settled) -> {
                            checkOutcomeOfEntry(settled);
                            return new ChangeMessageVisibilityBatchResultEntry(id);
                        })
                .thenApply(outcome -> new ChangeMessageVisibilityBatchResult(outcome.successful(), outcome.failed()));
    }

    private VisibilityChange prepare(Queue queue, String handle, int seconds) {
        Receipt receipt = receiptCodec.read(queue, handle);
        if (clocks.now(queue.account()) + seconds * 1000L > receipt.receivedAt() + MAX_SECONDS * 1000L) {
            throw SqsError.TOTAL_VISIBILITY_TIMEOUT.exception(seconds);
        }
        return new VisibilityChange(receipt, seconds * 1000L);
    }

    private CompletableFuture<List<Settled>> execute(Queue queue, List<VisibilityChange> changes) {
        return messages.changeVisibility(queue, changes, SqsReceiptCodec.rule(queue));
    }

    private static void checkOutcome(String handle, Settled settled) {
        if (settled.outcome() == Outcome.GONE) {
            throw SqsError.MESSAGE_GONE.exception(handle);
        }
        if (settled.outcome() == Outcome.STALE) {
            throw SqsError.RECEIPT_HANDLE_EXPIRED.exception(handle);
        }
    }

    private static void checkOutcomeOfEntry(Settled settled) {
        if (settled.outcome() == Outcome.GONE) {
            throw SqsError.ENTRY_MESSAGE_GONE.exception();
        }
        if (settled.outcome() == Outcome.STALE) {
            throw SqsError.ENTRY_RECEIPT_HANDLE_EXPIRED.exception();
        }
    }
}
