package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Sends, receives and deletes messages by the rules of MNS. Refusals are {@link MnsException}s, thrown or in the
 * future.
 */
@Service
public class MnsMessageService {

    /** The approximate size of the XML markup around a received message. */
    private static final int MARKUP_BYTES = 512;

    private final QueueService queues;
    private final MessageService messages;
    private final MessageQueryService queries;
    private final MnsReceiptProcessor receiptProcessor;
    private final RequestReader requests;
    private final boolean batchSendHandles;

    MnsMessageService(
            QueueService queues,
            MessageService messages,
            MessageQueryService queries,
            MnsReceiptProcessor receiptProcessor,
            RequestReader requests,
            MnsSettings settings) {
        this.queues = queues;
        this.messages = messages;
        this.queries = queries;
        this.receiptProcessor = receiptProcessor;
        this.requests = requests;
        this.batchSendHandles = settings.batchSendHandles();
    }

    public CompletableFuture<SendMessageResponse> send(Queue queue, SendMessageRequest request) {
        return onCurrent(queue, current -> {
            NewMessage message = request.toMessage(current);
            return messages.send(current, List.of(message))
                    .thenApply(sent -> SendMessageResponse.of(
                            sent.getFirst().id(),
                            message.body(),
                            handleIfDelayed(current, message, sent.getFirst()),
                            MessageContent.messageGroupId(message.attributes())));
        });
    }

    /**
     * Sends the valid messages of a batch, and refuses each of the others on its own (contract section 3.4).
     *
     * @param converter converts an entry without validating it. May throw an {@link MnsException} to refuse it
     */
    public <E> CompletableFuture<BatchSendMessageResponse> sendBatch(
            MnsCaller caller, Queue queue, List<E> batch, Function<E, SendMessageRequest> converter) {
        return onCurrent(queue, current -> {
            List<BatchEntry<NewMessage>> entries = BatchEntry.read(
                    batch,
                    caller.entries(),
                    entry -> requests.validate(converter.apply(entry)).toMessage(current));
            List<NewMessage> accepted = BatchEntry.accepted(entries);
            int size = accepted.stream()
                    .mapToInt(message -> MessageContent.size(message.body(), message.attributes()))
                    .sum();
            if (size > Limits.MAX_MESSAGE_BYTES) {
                throw MnsErrors.invalidArgument(
                        "The messages must not be larger than " + Limits.MAX_MESSAGE_BYTES + " bytes in total");
            }
            CompletableFuture<List<SentMessage>> stored = accepted.isEmpty()
                    ? CompletableFuture.completedFuture(List.of())
                    : messages.send(current, accepted);
            return stored.thenApply(sent -> {
                caller.entries().completed(entries.size(), BatchEntry.refusals(entries));
                return batchResponse(current, entries, sent);
            });
        });
    }

    private BatchSendMessageResponse batchResponse(
            Queue queue, List<BatchEntry<NewMessage>> entries, List<SentMessage> sent) {
        boolean allSent = sent.size() == entries.size();
        Iterator<SentMessage> next = sent.iterator();
        List<BatchSendResult> results = new ArrayList<>();
        for (BatchEntry<NewMessage> entry : entries) {
            NewMessage message = entry.content();
            if (message != null) {
                SentMessage stored = next.next();
                results.add(SendMessageResponse.of(
                        stored.id(),
                        message.body(),
                        batchSendHandles ? handleIfDelayed(queue, message, stored) : null,
                        // after a partial failure, the Python client accepts only ID and digest
                        allSent ? MessageContent.messageGroupId(message.attributes()) : null));
            } else if (entry.refusal() != null) {
                results.add(new RefusedMessage(
                        entry.refusal().code(), entry.refusal().getMessage()));
            }
        }
        return new BatchSendMessageResponse(results);
    }

    /** Runs a send, and repeats it if another server has changed the queue, whose settings apply to the messages. */
    private <T> CompletableFuture<T> onCurrent(Queue queue, Function<Queue, CompletableFuture<T>> send) {
        return messages.onCurrentQueue(() -> send.apply(queues.find(queue.key()).orElseThrow(MnsErrors::noQueue)));
    }

    private @Nullable String handleIfDelayed(Queue queue, NewMessage message, SentMessage sent) {
        return message.delayMillis() == 0 ? null : receiptProcessor.handle(Receipt.ofDelayed(queue, message, sent));
    }

    /**
     * Receives at least one message, or fails with {@code MessageNotExist}.
     *
     * @param waitSeconds null for the queue's wait time
     */
    public CompletableFuture<List<ReceivedMessage>> receive(
            MnsCaller caller, Queue queue, int limit, @Nullable Integer waitSeconds) {
        QueueSettings settings = queue.settings();
        Duration wait = waitSeconds == null ? settings.receiveWait() : Duration.ofSeconds(waitSeconds);
        Receive receive = new Receive(
                queue,
                queue.primary(),
                limit,
                settings.visibilityTimeout().toMillis(),
                wait.toMillis(),
                caller.connection(),
                null);
        return messages.receive(receive).thenApply(deliveries -> {
            caller.entries().received(deliveries);
            if (deliveries.isEmpty()) {
                throw MnsErrors.noMessage();
            }
            caller.ifUndelivered(
                    responseBytes(deliveries), unsent -> messages.release(queue, deliveries, ReceiptRule.ONCE, unsent));
            return deliveries.stream()
                    .map(delivery -> ReceivedMessage.of(delivery, receiptProcessor.handle(delivery.receipt())))
                    .toList();
        });
    }

    private static long responseBytes(List<Delivery> deliveries) {
        return deliveries.stream()
                .map(Delivery::message)
                .mapToLong(message -> MARKUP_BYTES + MessageContent.size(message.body(), message.attributes()))
                .sum();
    }

    /** Finds at least one message without receiving it, or fails with {@code MessageNotExist}. */
    public List<PeekedMessage> peek(Queue resolved, int limit) {
        // This runs in a pool, where a refusal confirms only the copies that were looked up there
        Queue queue = queues.find(resolved.key()).orElseThrow(MnsErrors::noQueue);
        List<PeekedMessage> found = queries.peek(queue, queue.primary(), limit).stream()
                .map(PeekedMessage::of)
                .toList();
        if (found.isEmpty()) {
            throw MnsErrors.noMessage();
        }
        return found;
    }

    public CompletableFuture<ChangeMessageVisibilityResponse> changeVisibility(
            Queue queue, String handle, Duration timeout) {
        return receiptProcessor.changeVisibility(queue, handle, timeout);
    }

    public CompletableFuture<Void> delete(Queue queue, String handle) {
        return receiptProcessor
                .delete(queue, List.of(receiptProcessor.read(handle)))
                .thenAccept(settled -> {
                    if (settled.getFirst().outcome() != Outcome.DONE) {
                        throw MnsErrors.noMessage();
                    }
                });
    }

    /** Deletes the messages that can be deleted, and lists the others. A handle is valid only once in a batch. */
    public CompletableFuture<BatchDeleteMessageResponse> deleteBatch(
            MnsCaller caller, Queue queue, List<String> receiptHandles) {
        List<String> handles = receiptHandles.stream().map(String::strip).toList();
        Set<String> seen = new HashSet<>();
        List<BatchEntry<Receipt>> entries = BatchEntry.read(handles, caller.entries(), handle -> {
            if (!seen.add(handle)) {
                throw MnsErrors.noMessage();
            }
            return receiptProcessor.read(handle);
        });
        return receiptProcessor.delete(queue, BatchEntry.accepted(entries)).thenApply(settled -> {
            Iterator<Settled> next = settled.iterator();
            List<BatchDeleteError> errors = new ArrayList<>();
            List<MnsException> refusals = new ArrayList<>();
            for (int i = 0; i < handles.size(); i++) {
                MnsException refusal = entries.get(i).refusal();
                if (refusal == null && next.next().outcome() != Outcome.DONE) {
                    refusal = MnsErrors.noMessage();
                }
                if (refusal != null) {
                    refusals.add(refusal);
                    errors.add(new BatchDeleteError(refusal.code(), refusal.getMessage(), handles.get(i)));
                }
            }
            caller.entries().completed(handles.size(), refusals);
            return new BatchDeleteMessageResponse(errors);
        });
    }
}
