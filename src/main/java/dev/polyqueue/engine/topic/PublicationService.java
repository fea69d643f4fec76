package dev.polyqueue.engine.topic;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads and erases the published messages that still wait for a push. */
@Service
public class PublicationService {

    private final PushRepository repository;

    PublicationService(PushRepository repository) {
        this.repository = repository;
    }

    /** The IDs of the topics that have such messages. */
    @Transactional(readOnly = true)
    public Set<Long> topics() {
        Set<Long> ids = new HashSet<>();
        for (Optional<Long> next = repository.nextTopicWithPushes(0);
                next.isPresent();
                next = repository.nextTopicWithPushes(next.get())) {
            ids.add(next.get());
        }
        return ids;
    }

    /** A topic's next messages, in the order of their IDs; empty at the end. */
    @Transactional(readOnly = true)
    public List<Publication> after(Topic topic, long afterId) {
        return repository.publicationsAfter(topic.id(), afterId);
    }

    @Transactional
    public void erase(Topic topic, List<Long> ids) {
        repository.erase(topic.id(), ids);
    }
}
