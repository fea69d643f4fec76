package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptHandleCodec;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Puts, delivers, updates and deletes messages. The methods are not transactional: the engine commits concurrent
 * requests as one batch, and then completes their futures. A null {@code consumerGroupId} means the primary consumer
 * group.
 */
@Service
class OciMessageService {

    static final int MAX_VISIBILITY_SECONDS = 43_200;

    /** The approximate JSON size of a delivered message without its content and attributes. */
    private static final int ENVELOPE_BYTES = 400;

    private final OciQueueDirectory directory;
    private final MessageService messages;
    private final ReceiptHandleCodec handleCodec;
    private final OciMetrics metrics;
    private final ClockRegistry clocks;

    OciMessageService(
            OciQueueDirectory directory,
            MessageService messages,
            ReceiptHandleCodec handleCodec,
            OciMetrics metrics,
            ClockRegistry clocks) {
        this.directory = directory;
        this.messages = messages;
        this.handleCodec = handleCodec;
        this.metrics = metrics;
        this.clocks = clocks;
    }

    /** Stores all messages or none. */
    CompletableFuture<PutMessages> put(String queueId, PutMessagesDetails details, OciCaller caller) {
        return messages.onCurrentQueue(() -> {
            OciQueue queue = directory.openQueue(Ocid.withoutDeadLetters(queueId), caller);
            if (queueId.endsWith(Ocid.DEAD_LETTERS)) {
                throw OciErrors.invalid("Messages cannot be put into a dead-letter queue");
            }
            List<NewMessage> newMessages = details.messages().stream()
                    .map(entry -> entry.toMessage(queue))
                    .toList();
            if (queue.isFifo()
                    && newMessages.stream().map(NewMessage::channel).distinct().count() > 1) {
                throw OciErrors.invalid("All messages of a request to a FIFO queue must have the same channelId;"
                        + " send one request for each channel");
            }
            return messages.send(queue.engineQueue(), newMessages).thenApply(sent -> stored(queue, sent));
        });
    }

    private PutMessages stored(OciQueue queue, List<SentMessage> sent) {
        metrics.countPut(queue, sent);
        return new PutMessages(
                sent.stream().map(message -> PutMessage.of(queue, message)).toList());
    }

    /** Delivers messages, and waits for the first one if necessary. */
    CompletableFuture<GetMessages> get(
            String queueId, @Nullable String consumerGroupId, ReceiveOptions options, OciCaller caller) {
        OciConsumerGroup source = directory.openConsumerGroupOrDeadLetters(queueId, consumerGroupId, caller);
        return messages.receive(options.toReceive(source, caller)).thenApply(deliveries -> {
            caller.entries().received(deliveries);
            if (!deliveries.isEmpty()) {
                caller.ifUndelivered(
                        size(deliveries),
                        unsent -> messages.release(source.engineQueue(), deliveries, ReceiptRule.LATEST, unsent));
            }
            metrics.countGet(source.queue(), deliveries.size());
            return new GetMessages(deliveries.stream()
                    .map(delivery -> GetMessage.of(source.queue(), delivery, handleCodec.encode(delivery.receipt())))
                    .toList());
        });
    }

    private static long size(List<Delivery> deliveries) {
        long bytes = 0;
        for (Delivery delivery : deliveries) {
            bytes += ENVELOPE_BYTES + delivery.message().body().length;
            for (Attribute attribute : delivery.message().attributes().user()) {
                bytes += attribute.name().length() + attribute.value().length;
            }
        }
        return bytes;
    }

    CompletableFuture<UpdatedMessage> update(
            String queueId,
            @Nullable String consumerGroupId,
            String receipt,
            int visibilityInSeconds,
            OciCaller caller) {
        OciConsumerGroup source = directory.openConsumerGroupOrDeadLetters(queueId, consumerGroupId, caller);
        List<VisibilityChange> change = List.of(visibilityChange(source, receipt, visibilityInSeconds));
        return messages.changeVisibility(source.engineQueue(), change, ReceiptRule.LATEST)
                .thenApply(settled -> updated(source, settled.getFirst()));
    }

    CompletableFuture<UpdateMessagesResult> updateBatch(
            String queueId, @Nullable String consumerGroupId, UpdateMessagesDetails details, OciCaller caller) {
        OciConsumerGroup source = directory.openConsumerGroupOrDeadLetters(queueId, consumerGroupId, caller);
        return BatchEntries.run(
                        details.entries(),
                        caller.entries(),
                        entry -> visibilityChange(source, entry.receipt(), inRange(entry.visibilityInSeconds())),
                        valid -> messages.changeVisibility(source.engineQueue(), valid, ReceiptRule.LATEST),
                        settled -> UpdateMessagesResultEntry.of(updated(source, settled)),
                        UpdateMessagesResultEntry::failed)
                .thenApply(UpdateMessagesResult::of);
    }

    private static int inRange(int visibilityInSeconds) {
        if (visibilityInSeconds < 0 || visibilityInSeconds > MAX_VISIBILITY_SECONDS) {
            throw OciErrors.outOfRange("visibilityInSeconds", 0, MAX_VISIBILITY_SECONDS, visibilityInSeconds);
        }
        return visibilityInSeconds;
    }

    private VisibilityChange visibilityChange(OciConsumerGroup source, String receipt, int visibilityInSeconds) {
        return new VisibilityChange(decode(source, receipt), TimeUnit.SECONDS.toMillis(visibilityInSeconds));
    }

    private UpdatedMessage updated(OciConsumerGroup source, Settled settled) {
        Receipt receipt = settled.receipt();
        if (receipt == null) {
            throw unknownReceipt();
        }
        // A message made visible at once returns to its old position, so its visibility time may lie in the past.
        long visibleAt = Math.min(
                Math.max(receipt.visibleAt(), clocks.now(source.queue().account())),
                source.queue().expiry(receipt.sentAt()));
        return new UpdatedMessage(MessageIds.toApi(settled.messageId()), Instant.ofEpochMilli(visibleAt));
    }

    CompletableFuture<Void> delete(String queueId, @Nullable String consumerGroupId, String receipt, OciCaller caller) {
        OciConsumerGroup source = directory.openConsumerGroupOrDeadLetters(queueId, consumerGroupId, caller);
        return messages.delete(source.engineQueue(), List.of(decode(source, receipt)), ReceiptRule.LATEST)
                .thenAccept(settled -> checkDeleted(settled.getFirst()));
    }

    CompletableFuture<DeleteMessagesResult> deleteBatch(
            String queueId, @Nullable String consumerGroupId, DeleteMessagesDetails details, OciCaller caller) {
        OciConsumerGroup source = directory.openConsumerGroupOrDeadLetters(queueId, consumerGroupId, caller);
        return BatchEntries.run(
                        details.entries(),
                        caller.entries(),
                        entry -> decode(source, entry.receipt()),
                        valid -> messages.delete(source.engineQueue(), valid, ReceiptRule.LATEST),
                        settled -> {
                            checkDeleted(settled);
                            return DeleteMessagesResultEntry.DELETED;
                        },
                        DeleteMessagesResultEntry::failed)
                .thenApply(DeleteMessagesResult::of);
    }

    private static void checkDeleted(Settled settled) {
        if (settled.outcome() != Outcome.DONE) {
            throw unknownReceipt();
        }
    }

    /** @throws OciException if the receipt was not issued by this consumer group of this queue */
    private Receipt decode(OciConsumerGroup source, String text) {
        Receipt receipt = handleCodec.decode(text).orElseThrow(OciMessageService::unknownReceipt);
        messages.confirmQueueFor(source.engineQueue(), receipt);
        if (receipt.queueId() != source.engineQueue().id()
                || receipt.consumerGroupId() != source.engineConsumerGroup().id()) {
            throw unknownReceipt();
        }
        return receipt;
    }

    private static OciException unknownReceipt() {
        return OciErrors.notFound("message receipt");
    }
}
