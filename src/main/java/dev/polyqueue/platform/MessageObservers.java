package dev.polyqueue.platform;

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

/** Forwards every event to all observers. */
record MessageObservers(List<MessageObserver> observers) implements MessageObserver {

    @Override
    public void sent(Queue queue, List<RoutedMessage> messages, List<SentMessage> results) {
        for (MessageObserver observer : observers) {
            observer.sent(queue, messages, results);
        }
    }

    @Override
    public void polled(Receive request) {
        for (MessageObserver observer : observers) {
            observer.polled(request);
        }
    }

    @Override
    public void received(Receive request, List<Delivery> deliveries) {
        for (MessageObserver observer : observers) {
            observer.received(request, deliveries);
        }
    }

    @Override
    public void deleted(Queue queue, List<Receipt> receipts, List<Settled> results) {
        for (MessageObserver observer : observers) {
            observer.deleted(queue, receipts, results);
        }
    }

    @Override
    public void deadLettersDeletedLate(Queue source, int count) {
        for (MessageObserver observer : observers) {
            observer.deadLettersDeletedLate(source, count);
        }
    }

    @Override
    public void visibilityChanged(Queue queue, List<VisibilityChange> changes, List<Settled> results) {
        for (MessageObserver observer : observers) {
            observer.visibilityChanged(queue, changes, results);
        }
    }

    @Override
    public void purged(Queue queue, ConsumerGroup consumerGroup, List<Long> ids) {
        for (MessageObserver observer : observers) {
            observer.purged(queue, consumerGroup, ids);
        }
    }

    @Override
    public void expired(long queueId, List<Long> ids) {
        for (MessageObserver observer : observers) {
            observer.expired(queueId, ids);
        }
    }

    @Override
    public void deadLettered(
            Queue queue, ConsumerGroup from, Queue target, ConsumerGroup to, List<Long> ids, List<Long> newIds) {
        for (MessageObserver observer : observers) {
            observer.deadLettered(queue, from, target, to, ids, newIds);
        }
    }

    @Override
    public void moved(Queue source, List<Moved> messages) {
        for (MessageObserver observer : observers) {
            observer.moved(source, messages);
        }
    }
}
