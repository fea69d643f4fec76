package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Counts the messages of all queues, in transactions that may take long. */
@Service
@Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
class QueueDepthService implements QueueDepths {

    private final QueueDepthRepository repository;

    QueueDepthService(QueueDepthRepository repository) {
        this.repository = repository;
    }

    @Override
    public List<Depth> depths() {
        return repository.depths();
    }

    @Override
    public List<Move> moves() {
        return repository.moves();
    }
}
