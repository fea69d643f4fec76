package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptHandles;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.QueueSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Delivers messages to a consumer, waiting for the first one if necessary (contract section 3.3). */
final class GetMessages implements OciRoutes.Action {

    private static final int MAX_WAIT_SECONDS = 30;
    private static final int MAX_MESSAGES = 20;
    private static final int DEFAULT_LIMIT = 1;

    private final QueueDirectory directory;
    private final MessageService messages;
    private final ReceiptHandles handles;
    private final OciMetrics metrics;

    GetMessages(QueueDirectory directory, MessageService messages, ReceiptHandles handles, OciMetrics metrics) {
        this.directory = directory;
        this.messages = messages;
        this.handles = handles;
        this.metrics = metrics;
    }

    record Got(
            long id,
            String content,
            String receipt,
            int deliveryCount,
            String visibleAfter,
            String expireAfter,
            String createdAt,
            MessageContent.@Nullable Metadata metadata) {}

    record GetResult(List<Got> messages) {}

    @Override
    public CompletableFuture<OciResponse> run(Call call) {
        Integer visibility = call.integer("visibilityInSeconds", 0, UpdateMessages.MAX_VISIBILITY_SECONDS);
        Integer timeout = call.integer("timeoutInSeconds", 0, MAX_WAIT_SECONDS);
        Integer limit = call.integer("limit", 1, MAX_MESSAGES);
        String channel = call.text("channelFilter", 1, MessageContent.MAX_CHANNEL_LENGTH);
        OciGroup group = directory.openGroupOrDeadLetters(call);
        QueueSettings settings = group.engineQueue().settings();
        Receive receive = new Receive(
                group.engineQueue(),
                group.group(),
                MessageContent.channel(channel),
                limit == null ? DEFAULT_LIMIT : limit,
                millis(visibility, settings.visibilityTimeout().toMillis()),
                millis(timeout, settings.receiveWait().toMillis()),
                call.caller(),
                null);
        return messages.receive(receive).thenApply(deliveries -> result(group, deliveries));
    }

    private static long millis(@Nullable Integer seconds, long defaultValue) {
        return seconds == null ? defaultValue : TimeUnit.SECONDS.toMillis(seconds);
    }

    private OciResponse result(OciGroup group, List<Delivery> deliveries) {
        metrics.countGet(group.queue(), deliveries.size());
        GetResult result = new GetResult(
                deliveries.stream().map(delivery -> got(group, delivery)).toList());
        Runnable undelivered = deliveries.isEmpty() ? null : () -> makeVisibleAgain(group, deliveries);
        return new OciResponse(200, Map.of(), result, undelivered);
    }

    private Got got(OciGroup group, Delivery delivery) {
        Message message = delivery.message();
        Receipt receipt = delivery.receipt();
        long expiry = group.queue().expiry(message.sentAt());
        return new Got(
                MessageContent.id(message.id()),
                new String(message.body(), StandardCharsets.UTF_8),
                handles.encode(receipt),
                delivery.receiveCount(),
                OciResponse.time(Math.min(receipt.visibleAt(), expiry)),
                OciResponse.time(expiry),
                OciResponse.time(message.sentAt()),
                MessageContent.metadata(message));
    }

    /** Makes messages visible again if the client disconnected before it received them. */
    private void makeVisibleAgain(OciGroup group, List<Delivery> deliveries) {
        List<VisibilityChange> changes = deliveries.stream()
                .map(delivery -> new VisibilityChange(delivery.receipt(), 0))
                .toList();
        var unused = messages.changeVisibility(group.engineQueue(), changes, ReceiptRule.LATEST);
    }
}
