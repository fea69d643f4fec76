package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.AttemptNotRepeatableException;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Claims messages for a receiver, and returns them with the requested attributes. */
@Service
class SqsReceiveService {

    private static final Pattern ATTEMPT_ID = Pattern.compile(Limits.ID);

    private final MessageService messages;
    private final InFlightLimit inFlight;
    private final SqsQueueFinder finder;
    private final SqsReceiptCodec receiptCodec;

    SqsReceiveService(
            MessageService messages, InFlightLimit inFlight, SqsQueueFinder finder, SqsReceiptCodec receiptCodec) {
        this.messages = messages;
        this.inFlight = inFlight;
        this.finder = finder;
        this.receiptCodec = receiptCodec;
    }

    CompletableFuture<ReceiveMessageResult> receive(ReceiveMessageRequest request, AwsCaller caller) {
        Queue queue = finder.find(request, caller);
        String attemptId = attemptId(request.receiveRequestAttemptId(), queue);
        Receive receive = new Receive(
                queue,
                queue.primary(),
                Objects.requireNonNullElse(request.maxNumberOfMessages(), 1),
                millis(request.visibilityTimeout(), queue.settings().visibilityTimeout()),
                millis(request.waitTimeSeconds(), queue.settings().receiveWait()),
                caller.connection(),
                attemptId);
        CompletableFuture<ReceiveMessageResult> received = inFlight.admit(receive)
                .thenCompose(admitted -> admitted.isPresent()
                        ? messages.receive(admitted.get())
                        : CompletableFuture.completedFuture(List.of()))
                .thenApply(deliveries -> {
                    inFlight.recordDeliveries(receive, deliveries.size());
                    caller.entries().received(deliveries);
                    if (!deliveries.isEmpty()) {
                        caller.ifUndelivered(renderedBytes(deliveries), unsent -> release(receive, deliveries, unsent));
                    }
                    return result(request, queue, deliveries);
                });
        return attemptId == null
                ? received
                : received.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        EngineException.causeOf(failure) instanceof AttemptNotRepeatableException
                                ? SqsError.ATTEMPT_NOT_REPEATABLE.exception(attemptId)
                                : failure));
    }

    /** A receive that counts stays in flight if it has an attempt ID, so that the client can repeat it. */
    private void release(Receive receive, List<Delivery> deliveries, boolean unsent) {
        if (receive.attemptId() == null || unsent && !deliveries.getFirst().alwaysCounts()) {
            // Not SqsReceiptCodec.rule, which would also release a message that someone has claimed since.
            messages.release(receive.queue(), deliveries, ReceiptRule.IN_FLIGHT, unsent);
        }
    }

    private static long millis(@Nullable Integer seconds, Duration queueDefault) {
        return seconds == null ? queueDefault.toMillis() : seconds * 1000L;
    }

    private static @Nullable String attemptId(@Nullable String attemptId, Queue queue) {
        if (attemptId == null || attemptId.isEmpty() || !queue.isFifo()) {
            return null;
        }
        if (!ATTEMPT_ID.matcher(attemptId).matches()) {
            throw SqsError.IDENTIFIER.exception(attemptId, "ReceiveRequestAttemptId");
        }
        return attemptId;
    }

    private ReceiveMessageResult result(ReceiveMessageRequest request, Queue queue, List<Delivery> deliveries) {
        Set<SystemAttribute> systemAttributes = SystemAttribute.named(request.messageSystemAttributeNames());
        systemAttributes.addAll(SystemAttribute.named(request.attributeNames()));
        AttributeSelection attributes = new AttributeSelection(request.messageAttributeNames());
        return ReceiveMessageResult.of(deliveries, delivery -> {
            Message message = delivery.message();

            return ReceivedMessage.of(
                    message,
                    receiptCodec.write(delivery.receipt()),
                    SystemAttribute.values(
                            systemAttributes, queue, message, delivery.receiveCount(), delivery.firstReceivedAt()),
                    attributes.of(message.attributes().user()));
        });
    }

    private static long renderedBytes(List<Delivery> deliveries) {
        long bytes = 0;
        for (Delivery delivery : deliveries) {
            bytes += ReceivedMessage.renderedBytes(delivery.message());
        }
        return bytes;
    }
}
