package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsValidator;
import dev.polyqueue.api.aws.sqs.batch.SqsBatch;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Queue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Checks messages by the rules of SQS, and hands them to the engine. */
@Service
public class SqsSendService {

    /** The maximum size of a message and of a batch. */
    public static final int MAX_BYTES = 1_048_576;

    private final MessageService messages;
    private final SqsQueueFinder finder;
    private final SqsForwardingRouter router;
    private final SqsValidator validator;

    SqsSendService(MessageService messages, SqsQueueFinder finder, SqsForwardingRouter router, SqsValidator validator) {
        this.messages = messages;
        this.finder = finder;
        this.router = router;
        this.validator = validator;
    }

    CompletableFuture<SendMessageResult> send(SendMessageRequest request, AwsCaller caller) {
        MessageDraft draft = MessageDraft.of(request);
        return messages.onCurrentQueue(() -> {
            Queue queue = finder.find(request, caller);
            CheckedMessage message = check(queue, draft, caller.account(), caller.traceHeader());
            return store(queue, List.of(message)).thenApply(sent -> SendMessageResult.of(message, sent.getFirst()));
        });
    }

    /** Sends a batch. Stores no message if a rule for the whole request is violated. */
    CompletableFuture<SendMessageBatchResult> sendBatch(SendMessageBatchRequest request, AwsCaller caller) {
        return messages.onCurrentQueue(() -> {
            Queue queue = finder.find(request, caller);
            SqsBatch<SendMessageBatchRequestEntry> batch = new SqsBatch<>(request.entries(), validator);
            Map<String, MessageDraft> drafts = new LinkedHashMap<>();
            request.entries().forEach(entry -> drafts.put(entry.id(), MessageDraft.of(entry)));
            checkWholeBatch(queue, drafts.values());
            return batch.run(
                            caller.entries(),
                            entry -> Objects.requireNonNull(drafts.get(entry.id()))
                                    .check(queue, caller.account(), caller.traceHeader(), true),
                            checked -> store(queue, checked),
                            SendMessageBatchResultEntry::of)
                    .thenApply(outcome -> new SendMessageBatchResult(outcome.successful(), outcome.failed()));
        });
    }

    /**
     * The message that would be stored if the owner of the queue sent the request.
     *
     * @throws AwsException with the error that a client would get
     */
    public NewMessage newMessage(Queue queue, SendMessageRequest request) {
        return checkForOwner(queue, request).message();
    }

    /**
     * The send requests, one for each affected queue, that would result if the queue's owner sent these messages.
     *
     * @throws AwsException with the error that a client would get
     */
    public List<SendRequest> route(Queue queue, List<SendMessageRequest> requests) {
        return routeChecked(
                queue,
                requests.stream().map(request -> checkForOwner(queue, request)).toList());
    }

    private CheckedMessage checkForOwner(Queue queue, SendMessageRequest request) {
        validator.check(request);
        return check(queue, MessageDraft.of(request), queue.account(), null);
    }

    /** Checks a message that is sent alone. */
    private static CheckedMessage check(Queue queue, MessageDraft draft, String sender, @Nullable String trace) {
        if (queue.isFifo()) {
            draft.checkFifo(queue, () -> SqsError.MISSING_PARAMETER.exception("MessageGroupId"));
        }
        return draft.check(queue, sender, trace, false);
    }

    private static void checkWholeBatch(Queue queue, Collection<MessageDraft> drafts) {
        long size = 0;
        for (MessageDraft draft : drafts) {
            if (queue.isFifo()) {
                if (draft.body() == null) { // in a standard queue, this fails only the entry
                    throw SqsError.MISSING_PARAMETER.exception("MessageBody");
                }
                draft.checkFifo(queue, SqsError.ENTRY_MESSAGE_GROUP_MISSING::exception);
            }
            size += draft.size();
        }
        if (size > MAX_BYTES) {
            throw SqsError.BATCH_TOO_LONG.exception(MAX_BYTES, size);
        }
    }

    /**
     * Sends the messages to the queue, or to all queues that it copies or moves them to: either all of them get the
     * messages or none. Returns the results for the sender, in the order of the messages.
     */
    private CompletableFuture<List<SentMessage>> store(Queue queue, List<CheckedMessage> checked) {
        if (Forwarding.isSet(queue)) {
            return messages.send(routeChecked(queue, checked)).thenApply(sent -> sent.subList(0, checked.size()));
        }
        return messages.send(
                queue, checked.stream().map(CheckedMessage::message).toList());
    }

    private List<SendRequest> routeChecked(Queue queue, List<CheckedMessage> checked) {
        return router.requests(
                queue, end -> checked.stream().map(each -> each.messageTo(end)).toList());
    }
}
