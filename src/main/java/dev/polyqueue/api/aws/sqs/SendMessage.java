package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SendRequest;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.api.aws.sqs.MessageDraft.CheckedMessage;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** SendMessage and SendMessageBatch: contract sections 2.11, 2.12. */
final class SendMessage {

    /** The maximum size of a message and of a batch. */
    static final int MAX_BYTES = 1_048_576;

    private final MessageService messages;
    private final QueueDirectory directory;
    private final Forwarding.Routes routes;

    SendMessage(MessageService messages, QueueService queues, QueueDirectory directory) {
        this.messages = messages;
        this.directory = directory;
        this.routes = new Forwarding.Routes(queues);
    }

    CompletableFuture<Result> single(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        MessageDraft draft = MessageDraft.read(in);
        return MessageService.onCurrentQueue(() -> {
            Queue queue = directory.find(queueUrl, call);
            CheckedMessage message = check(queue, draft, call.account(), call.traceHeader());
            return send(queue, List.of(message)).thenApply(sent -> result(message, sent.get(0)));
        });
    }

    /** Checks a message that is sent alone. */
    static CheckedMessage check(Queue queue, MessageDraft draft, String sender, @Nullable String trace) {
        if (draft.body() == null) {
            throw SqsError.MISSING_PARAMETER.exception("MessageBody");
        }
        if (queue.isFifo()) {
            draft.checkFifo(queue, () -> SqsError.MISSING_PARAMETER.exception("MessageGroupId"));
        }
        return draft.check(queue, sender, trace, false);
    }

    /** What to store where when messages are sent to a queue. */
    List<SendRequest> requests(Queue queue, List<CheckedMessage> messages) {
        return routes.requests(
                queue, end -> messages.stream().map(each -> each.messageTo(end)).toList());
    }

    /** Stores no message if a rule for the whole request is violated. */
    CompletableFuture<Result> batch(Parameters in, Call call) {
        Batch<MessageDraft> batch = Batch.read(in, Member.SEND_ENTRIES, Member.SENT_ENTRIES, MessageDraft::read);
        String queueUrl = in.text(Member.QUEUE_URL);
        return MessageService.onCurrentQueue(() -> {
            Queue queue = directory.find(queueUrl, call);
            batch.check();
            checkWholeBatch(queue, batch);
            return batch.run(
                    (index, draft) -> {
                        if (draft.body() == null) {
                            throw batch.missing(index, Member.MESSAGE_BODY);
                        }
                        return draft.check(queue, call.account(), call.traceHeader(), true);
                    },
                    accepted -> send(queue, accepted),
                    SendMessage::result);
        });
    }

    private static void checkWholeBatch(Queue queue, Batch<MessageDraft> batch) {
        long size = 0;
        for (Batch.Entry<MessageDraft> entry : batch.entries()) {
            if (queue.isFifo()) {
                entry.content().checkFifo(queue, () -> SqsError.ENTRY_MESSAGE_GROUP_MISSING.exception());
            }
            size += entry.content().size();
        }
        if (size > MAX_BYTES) {
            throw SqsError.BATCH_TOO_LONG.exception(MAX_BYTES, size);
        }
    }

    /**
     * Sends the messages to the queue, or to all queues that it copies or moves them to: either all of them get the
     * messages or none. Returns the results for the sender, in the order of the messages.
     */
    private CompletableFuture<List<SentMessage>> send(Queue queue, List<CheckedMessage> checked) {
        if (Forwarding.isSet(queue)) {
            return messages.send(requests(queue, checked)).thenApply(sent -> sent.subList(0, checked.size()));
        }
        List<NewMessage> toSend = new ArrayList<>(checked.size());
        for (CheckedMessage each : checked) {
            toSend.add(each.message());
        }
        return messages.send(queue, toSend);
    }

    private static Result result(CheckedMessage message, SentMessage sent) {
        return out -> {
            out.text(Member.MESSAGE_ID, Ids.messageId(sent.id()));
            out.text(Member.MD5_OF_MESSAGE_BODY, message.bodyDigest());
            if (message.attributesDigest() != null) {
                out.text(Member.MD5_OF_MESSAGE_ATTRIBUTES, message.attributesDigest());
            }
            if (message.systemDigest() != null) {
                out.text(Member.MD5_OF_MESSAGE_SYSTEM_ATTRIBUTES, message.systemDigest());
            }
            if (sent.sequence() != 0) {
                out.text(Member.SEQUENCE_NUMBER, Ids.sequenceNumber(sent.sequence()));
            }
        };
    }
}
