package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.fifo.FifoMessageProcessor;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.standard.StandardMessageProcessor;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MessageTransfer;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.CommitOrder;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Sends archived messages to their own consumer group again, as new messages, in the caller's transaction. */
@Component
class MessageReplayer {

    private final ReplayRepository repository;
    private final ReplayPolicy policy;
    private final StandardMessageProcessor standard;
    private final FifoMessageProcessor fifo;
    private final MessageTransfer transfer;
    private final MemoryBudget memory;
    private final DiskSpace disk;
    private final ClockRegistry clocks;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    MessageReplayer(
            ReplayRepository repository,
            ReplayPolicy policy,
            StandardMessageProcessor standard,
            FifoMessageProcessor fifo,
            MessageTransfer transfer,
            MemoryBudget memory,
            DiskSpace disk,
            ClockRegistry clocks,
            CommitOrder commitOrder,
            MessageObserver observer) {
        this.repository = repository;
        this.policy = policy;
        this.standard = standard;
        this.fifo = fifo;
        this.transfer = transfer;
        this.memory = memory;
        this.disk = disk;
        this.clocks = clocks;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    /**
     * Replays messages in the given order, but only the first ones if all would be too large for one step. Skips those
     * that were replayed or deleted since their selection, and those that {@link ReplayPolicy} holds back.
     *
     * @throws dev.polyqueue.engine.QueueChangedException if the queue is outdated
     * @throws OverloadedException if the memory budget has no room for the messages now
     */
    BulkStep replay(BulkOperation operation, List<Archived> messages, ActionMemory reserved) {
        Map<Long, Long> sizes = repository.lock(operation, messages);
        Set<Long> replayed = new HashSet<>(policy.heldBack(operation, messages).keySet());
        sizes.values().removeIf(size -> size > memory.maxMessageBytes());
        List<Archived> chosen = new ArrayList<>();
        long bytes = 0;
        int handled = 0;
        for (Archived message : messages) {
            Long size = sizes.remove(message.id());
            if (size != null && replayed.add(message.originId())) {
                if (!chosen.isEmpty() && bytes + size > transfer.maxStepBytes()) {
                    break;
                }
                chosen.add(message);
                bytes += size;
            }
            handled++;
        }
        if (!chosen.isEmpty()) {
            disk.require(bytes);
            reserved.require(bytes);
            List<RoutedMessage> routed = repository.read(operation, chosen);
            repository.record(operation, chosen, routed, send(operation.queue(), routed));
        }
        return new BulkStep(chosen, List.of(), new BulkResult(chosen.size(), handled - chosen.size(), 0));
    }

    private List<SentMessage> send(Queue queue, List<RoutedMessage> routed) {
        List<SentMessage> sent = queue.isFifo()
                ? fifo.send(fifo.lock(List.of(queue), routed, List.of()), routed, clocks.times())
                : standard.send(List.of(queue), routed, clocks.times());
        commitOrder.afterCommit(() -> observer.sent(queue, routed, sent));
        return sent;
    }
}
