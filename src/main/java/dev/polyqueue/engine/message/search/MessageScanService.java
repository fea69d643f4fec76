package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Finds all messages that match at one moment, however long that takes. Its steps share a snapshot, so it finds no
 * message twice, misses none that moves, and sees nothing that happens later.
 */
@Service
public class MessageScanService {

    private static final int MAX_PER_STEP = 1_000;

    /** Gets each step's messages, outside the snapshot's transaction. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * @param now the moment of the snapshot, on the account's clock
         * @return whether to go on
         */
        boolean visit(List<FoundMessage> messages, long now);
    }

    private final MessageSearchService search;
    private final ClockRegistry clocks;
    private final TransactionTemplate snapshot;
    private final TransactionTemplate outside;

    MessageScanService(MessageSearchService search, ClockRegistry clocks, PlatformTransactionManager manager) {
        this.search = search;
        this.clocks = clocks;
        this.snapshot = new TransactionTemplate(manager);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        snapshot.setReadOnly(true);
        this.outside = new TransactionTemplate(manager);
        outside.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    }

    /** Holds a connection until it ends, and is not retried. Returns false if the visitor has stopped it. */
    public boolean scan(Queue queue, ConsumerGroup consumerGroup, SearchCriteria criteria, Visitor visitor) {
        return Boolean.TRUE.equals(snapshot.execute(_ -> {
            // Any read takes the snapshot. With an earlier time, its newest messages would seem delayed
            search.groupsWithMessages(List.of(queue));
            long now = clocks.now(queue.account());
            MessagePosition position = null;
            do {
                SearchPage step = search.next(queue, consumerGroup, criteria, position, MAX_PER_STEP, now);
                if (!Boolean.TRUE.equals(outside.execute(_ -> visitor.visit(step.messages(), now)))) {
                    return false;
                }
                position = step.end();
            } while (position != null);
            return true;
        }));
    }
}
