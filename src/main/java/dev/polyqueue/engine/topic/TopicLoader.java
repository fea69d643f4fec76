package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.ChangeCounter;
import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Loads the topics that {@link TopicCache} does not have. */
@Service
class TopicLoader {

    private final TopicRepository repository;
    private final EntityManager entities;
    private final ChangeCounter changes;

    TopicLoader(TopicRepository repository, EntityManager entities, ChangeCounter changes) {
        this.repository = repository;
        this.entities = entities;
        this.changes = changes;
    }

    @Transactional(readOnly = true)
    public Optional<Topic> find(TopicKey key) {
        return repository.find(key).map(this::detach);
    }

    @Transactional(readOnly = true)
    public Optional<Topic> find(long id) {
        return repository.findById(id).map(this::detach);
    }

    /** A number that changes whenever a topic changes on any server. */
    @Transactional(readOnly = true)
    public long changeNumber() {
        return changes.read();
    }

    /** Detaches the entity, so that a later lock in the same transaction reads the topic's current state. */
    Topic detach(TopicEntity entity) {
        Topic topic = entity.toTopic();
        entities.detach(entity);
        return topic;
    }
}
