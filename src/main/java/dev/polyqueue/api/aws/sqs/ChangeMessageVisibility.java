package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** ChangeMessageVisibility and ChangeMessageVisibilityBatch: contract sections 2.16, 2.17, 5.1, 5.2. */
final class ChangeMessageVisibility {

    private static final int MAX_SECONDS = 43_200;

    private record Entry(@Nullable String handle, @Nullable Integer seconds) {
        static Entry read(Parameters in) {
            return new Entry(in.text(Member.RECEIPT_HANDLE), in.integer(Member.VISIBILITY_TIMEOUT));
        }
    }

    /** A valid receipt handle and the change of its message. */
    private record Accepted(String handle, VisibilityChange change) {}

    private final MessageService messages;
    private final QueueDirectory directory;
    private final Receipts receipts;
    private final Clocks clocks;

    ChangeMessageVisibility(MessageService messages, QueueDirectory directory, Receipts receipts, Clocks clocks) {
        this.messages = messages;
        this.directory = directory;
        this.receipts = receipts;
        this.clocks = clocks;
    }

    CompletableFuture<Result> single(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        Entry entry = Entry.read(in);
        Queue queue = directory.find(queueUrl, call);
        Accepted accepted = check(
                queue,
                entry,
                parameter -> SqsError.MISSING_PARAMETER.exception(parameter.json()),
                SqsError.VISIBILITY_TIMEOUT);
        return change(queue, List.of(accepted)).thenApply(settled -> result(accepted, settled.get(0)));
    }

    CompletableFuture<Result> batch(Parameters in, Call call) {
        Batch<Entry> batch = Batch.read(in, Member.VISIBILITY_ENTRIES, Member.CHANGED_ENTRIES, Entry::read);
        Queue queue = directory.find(in.text(Member.QUEUE_URL), call);
        batch.check();
        return batch.run(
                (index, entry) -> check(
                        queue, entry, parameter -> batch.missing(index, parameter), SqsError.ENTRY_VISIBILITY_TIMEOUT),
                accepted -> change(queue, accepted),
                ChangeMessageVisibility::result);
    }

    /** Whether the number of seconds is a valid visibility timeout. */
    static boolean inRange(int seconds) {
        return seconds >= 0 && seconds <= MAX_SECONDS;
    }

    private Accepted check(Queue queue, Entry entry, Function<Member, SqsException> missing, SqsError outOfRange) {
        String handle = entry.handle;
        if (handle == null || handle.isEmpty()) {
            throw missing.apply(Member.RECEIPT_HANDLE);
        }
        Integer seconds = entry.seconds;
        if (seconds == null) {
            throw missing.apply(Member.VISIBILITY_TIMEOUT);
        }
        if (!inRange(seconds)) {
            throw outOfRange.exception(seconds);
        }
        Receipt receipt = receipts.read(queue, handle);
        // a message cannot be invisible for more than 12 hours after it was received
        if (clocks.now(queue.account()) + seconds * 1000L > receipt.receivedAt() + MAX_SECONDS * 1000L) {
            throw SqsError.TOTAL_VISIBILITY_TIMEOUT.exception(seconds);
        }
        return new Accepted(handle, new VisibilityChange(receipt, seconds * 1000L));
    }

    private CompletableFuture<List<Settled>> change(Queue queue, List<Accepted> accepted) {
        return messages.changeVisibility(
                queue, accepted.stream().map(Accepted::change).toList(), Receipts.rule(queue));
    }

    private static Result result(Accepted accepted, Settled settled) {
        return switch (settled.outcome()) {
            case DONE -> Result.NONE;
            case GONE -> throw SqsError.MESSAGE_GONE.exception(accepted.handle);
            case STALE -> throw SqsError.RECEIPT_HANDLE_EXPIRED.exception(accepted.handle);
        };
    }
}
