package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.RoutedMessage;
import java.util.Comparator;
import java.util.Objects;

/** A message group of a consumer group. */
public record MessageGroupKey(int consumerGroupId, String name) {

    static final Comparator<MessageGroupKey> ORDER =
            Comparator.comparingInt(MessageGroupKey::consumerGroupId).thenComparing(MessageGroupKey::name);

    public static MessageGroupKey of(Receipt receipt) {
        return new MessageGroupKey(receipt.consumerGroupId(), Objects.requireNonNullElse(receipt.messageGroup(), ""));
    }

    public static MessageGroupKey of(RoutedMessage routed) {
        return new MessageGroupKey(
                routed.queue().primary().id(),
                Objects.requireNonNull(routed.message().messageGroup()));
    }
}
