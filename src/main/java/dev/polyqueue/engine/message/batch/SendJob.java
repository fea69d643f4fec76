package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.function.Consumer;

/** Stores messages, all or none. See {@link MessageStore#send}. */
final class SendJob extends MessageJob<List<SentMessage>> {

    final List<Queue> queues;
    final List<RoutedMessage> messages;
    private final Consumer<List<SentMessage>> committed;
    private final int rows;
    private final long bytes;

    SendJob(List<Queue> queues, List<RoutedMessage> messages, Consumer<List<SentMessage>> committed) {
        super(queues.get(0).id());
        this.queues = queues;
        this.messages = messages;
        this.committed = committed;
        int deliveries = 0;
        long size = 0;
        for (RoutedMessage routed : messages) {
            deliveries += routed.recipients().size();
            size += routed.message().body().length
                    + routed.message().attributes().valueBytes();
        }
        this.rows = Math.max(1, deliveries);
        this.bytes = size;
    }

    boolean isFifo() {
        return queues.get(0).isFifo();
    }

    @Override
    protected int rows() {
        return rows;
    }

    @Override
    protected long bytes() {
        return bytes;
    }

    @Override
    void report() {
        committed.accept(result());
    }
}
