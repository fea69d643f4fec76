package dev.polyqueue.engine.message.maintenance;

import dev.polyqueue.engine.message.archive.ArchiveRepository;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.CheckedPayloads;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.List;
import org.springframework.stereotype.Service;

/**
 * Deletes at once the content that no search finds, and that {@link MessageMaintenanceService} would delete within a
 * minute or so.
 */
@Service
public class LeftoverService {

    private final MessageMaintenanceRepository repository;
    private final ArchiveRepository archives;
    private final TransactionRunner transactions;

    LeftoverService(
            MessageMaintenanceRepository repository, ArchiveRepository archives, TransactionRunner transactions) {
        this.repository = repository;
        this.archives = archives;
        this.transactions = transactions;
    }

    /**
     * Deletes the messages of all purged and deleted consumer groups, whose accounts are no longer known, and the given
     * queues' shared bodies that no group needs.
     *
     * @param afterStep runs after each transaction
     */
    public void remove(List<Queue> queues, Runnable afterStep) {
        for (long queueId : transactions.call(() -> repository.queuesWithDiscarded(Long.MAX_VALUE))) {
            while (transactions.call(() -> deleteDiscarded(queueId)) > 0) {
                afterStep.run();
            }
            afterStep.run();
        }
        queues.stream()
                .filter(queue -> !queue.isFifo() && queue.settings().bucketing() == Bucketing.CHANNEL)
                .forEach(queue -> deletePayloads(queue.id(), afterStep));
    }

    /** The groups stay on the list, because a server that has not heard of their end may still write to them. */
    private int deleteDiscarded(long queueId) {
        int rows = repository.deleteSomeRows(repository.lockDiscardedOf(queueId));
        return rows > 0 ? rows : archives.deleteOrphans(queueId);
    }

    private void deletePayloads(long queueId, Runnable afterStep) {
        CheckedPayloads page = checkPayloads(queueId, 0);
        long end = page.newest(); // or a fast producer would keep it going
        afterStep.run();
        while (page.count() > 0 && page.last() < end) {
            page = checkPayloads(queueId, page.last());
            afterStep.run();
        }
    }

    private CheckedPayloads checkPayloads(long queueId, long afterId) {
        return transactions.call(() -> repository.deleteSettledPayloads(queueId, afterId));
    }
}
