package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Comparator;
import java.util.Objects;

/** A message group of a consumer group. */
public record MessageGroupKey(long queueId, int consumerGroupId, String name) {

    static final Comparator<MessageGroupKey> ORDER =
            Comparator.comparingInt(MessageGroupKey::consumerGroupId).thenComparing(MessageGroupKey::name);

    /** A message group of a FIFO queue's only consumer group, and not of its dead-letter group. */
    public static MessageGroupKey of(Queue queue, String name) {
        return of(queue, queue.primary(), name);
    }

    public static MessageGroupKey of(Queue queue, ConsumerGroup consumerGroup, String name) {
        return new MessageGroupKey(queue.id(), consumerGroup.id(), name);
    }

    public static MessageGroupKey of(Receipt receipt) {
        return new MessageGroupKey(
                receipt.queueId(), receipt.consumerGroupId(), Objects.requireNonNullElse(receipt.messageGroup(), ""));
    }

    public static MessageGroupKey of(RoutedMessage routed) {
        ConsumerGroup recipient = routed.recipients().isEmpty()
                ? routed.queue().primary()
                : routed.recipients().getFirst();
        return of(
                routed.queue(),
                recipient,
                Objects.requireNonNull(routed.message().messageGroup()));
    }
}
