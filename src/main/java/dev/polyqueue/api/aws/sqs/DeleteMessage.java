package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** DeleteMessage and DeleteMessageBatch: contract sections 2.14, 2.15. */
final class DeleteMessage {

    /** A valid receipt handle. */
    private record Accepted(String handle, Receipt receipt) {}

    private final MessageService messages;
    private final QueueDirectory directory;
    private final Receipts receipts;

    DeleteMessage(MessageService messages, QueueDirectory directory, Receipts receipts) {
        this.messages = messages;
        this.directory = directory;
        this.receipts = receipts;
    }

    CompletableFuture<Result> single(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        String handle = in.text(Member.RECEIPT_HANDLE);
        Queue queue = directory.find(queueUrl, call);
        if (handle == null || handle.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("ReceiptHandle");
        }
        Accepted accepted = new Accepted(handle, receipts.read(queue, handle));
        return delete(queue, List.of(accepted)).thenApply(settled -> result(accepted, settled.get(0)));
    }

    CompletableFuture<Result> batch(Parameters in, Call call) {
        Batch<String> batch = Batch.read(
                in,
                Member.DELETE_ENTRIES,
                Member.DELETED_ENTRIES,
                entry -> Objects.requireNonNullElse(entry.text(Member.RECEIPT_HANDLE), ""));
        Queue queue = directory.find(in.text(Member.QUEUE_URL), call);
        batch.check();
        return batch.run(
                (index, handle) -> {
                    if (handle.isEmpty()) {
                        throw batch.missing(index, Member.RECEIPT_HANDLE);
                    }
                    return new Accepted(handle, receipts.read(queue, handle));
                },
                accepted -> delete(queue, accepted),
                DeleteMessage::result);
    }

    private CompletableFuture<List<Settled>> delete(Queue queue, List<Accepted> accepted) {
        return messages.delete(queue, accepted.stream().map(Accepted::receipt).toList(), Receipts.rule(queue));
    }

    private static Result result(Accepted accepted, Settled settled) {
        if (settled.outcome() == Outcome.STALE) {
            throw SqsError.RECEIPT_HANDLE_EXPIRED.exception(accepted.handle);
        }
        return Result.NONE;
    }
}
