package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;

/** Forwards every event to two observers. */
record MessageObservers(MessageObserver first, MessageObserver second) implements MessageObserver {

    @Override
    public void sent(Queue queue, List<RoutedMessage> messages, List<SentMessage> results) {
        first.sent(queue, messages, results);
        second.sent(queue, messages, results);
    }

    @Override
    public void polled(Receive request) {
        first.polled(request);
        second.polled(request);
    }

    @Override
    public void received(Receive request, List<Delivery> deliveries) {
        first.received(request, deliveries);
        second.received(request, deliveries);
    }

    @Override
    public void deleted(Queue queue, List<Receipt> receipts, List<Settled> results) {
        first.deleted(queue, receipts, results);
        second.deleted(queue, receipts, results);
    }

    @Override
    public void visibilityChanged(Queue queue, List<VisibilityChange> changes, List<Settled> results) {
        first.visibilityChanged(queue, changes, results);
        second.visibilityChanged(queue, changes, results);
    }

    @Override
    public void expired(long queueId, List<Long> ids) {
        first.expired(queueId, ids);
        second.expired(queueId, ids);
    }

    @Override
    public void deadLettered(
            Queue queue, ConsumerGroup from, DeadLetterTarget target, List<Long> ids, List<Long> newIds) {
        first.deadLettered(queue, from, target, ids, newIds);
        second.deadLettered(queue, from, target, ids, newIds);
    }

    @Override
    public void moved(Queue source, List<Moved> messages) {
        first.moved(source, messages);
        second.moved(source, messages);
    }
}
