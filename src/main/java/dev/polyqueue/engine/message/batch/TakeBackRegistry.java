package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.fifo.FifoMessageProcessor;
import dev.polyqueue.engine.message.fifo.ReceiveAttemptStore;
import dev.polyqueue.engine.message.standard.StandardMessageProcessor;
import dev.polyqueue.engine.message.store.RowVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * The take-backs that are not known to have committed. Each joins every batch that could deliver or dead-letter its
 * messages, so this server never acts on a receive count that it knows to be too high.
 */
@Component
class TakeBackRegistry {

    /** Bounds the memory to about 15 MB. */
    static final int MAX_MESSAGES = 50_000;

    /** Each take-back also has a job, and these must not fill the writer's queue. */
    private static final int MIN_MESSAGES_EACH = 10;

    private final StandardMessageProcessor standard;
    private final FifoMessageProcessor fifo;
    private final ReceiveAttemptStore attempts;
    private final Set<TakeBack> owed = ConcurrentHashMap.newKeySet();
    private final Semaphore room = new Semaphore(MAX_MESSAGES);

    TakeBackRegistry(StandardMessageProcessor standard, FifoMessageProcessor fifo, ReceiveAttemptStore attempts) {
        this.standard = standard;
        this.fifo = fifo;
        this.attempts = attempts;
    }

    /** Returns false if too many are owed. The receives then count. */
    boolean add(TakeBack takeBack) {
        return room.tryAcquire(weight(takeBack)) && owed.add(takeBack);
    }

    private static int weight(TakeBack takeBack) {
        return Math.max(MIN_MESSAGES_EACH, takeBack.changes.size());
    }

    /** Locks the messages of the take-backs that must precede the given jobs, and returns a job for each of them. */
    List<SettleJob> prepareFor(List<MessageJob<?>> jobs) {
        if (owed.isEmpty()) {
            return List.of();
        }
        Set<Long> queueIds = jobs.stream().map(MessageJob::countsReceivesOf).collect(Collectors.toSet());
        List<TakeBack> due =
                owed.stream().filter(each -> queueIds.contains(each.queue.id())).toList();
        Map<Receipt, RowVersion> rows = new HashMap<>(standard.lockForTakeBack(changes(due, false)));
        rows.putAll(fifo.lockForTakeBack(changes(due, true)));
        List<SettleJob> settles = new ArrayList<>();
        for (TakeBack takeBack : due) {
            SettleJob job = takeBack.attempt(rows, settled -> {
                if (owed.remove(takeBack)) {
                    room.release(weight(takeBack));
                    takeBack.finish(settled);
                }
            });
            String attemptId = takeBack.attemptId();
            if (attemptId != null && !job.receipts.isEmpty()) {
                attempts.forget(attemptId, takeBack.receipts());
            }
            settles.add(job);
        }
        return settles;
    }

    private static List<VisibilityChange> changes(List<TakeBack> takeBacks, boolean fifo) {
        return takeBacks.stream()
                .filter(each -> each.queue.isFifo() == fifo)
                .flatMap(each -> each.changes.stream())
                .toList();
    }
}
