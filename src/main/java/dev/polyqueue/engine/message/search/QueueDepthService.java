package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Counts the messages of all queues, in transactions that may take long. */
@Service
@Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
class QueueDepthService implements QueueDepths {

    private final QueueDepthRepository repository;
    private final DeadLetterQueueRepository deadLetterQueues;

    QueueDepthService(QueueDepthRepository repository, DeadLetterQueueRepository deadLetterQueues) {
        this.repository = repository;
        this.deadLetterQueues = deadLetterQueues;
    }

    @Override
    public List<Depth> depths() {
        return repository.depths();
    }

    @Override
    public List<Move> moves() {
        return repository.moves();
    }

    @Override
    public Set<Long> deadLetterQueues(List<Long> queueIds) {
        return deadLetterQueues.among(queueIds);
    }
}
