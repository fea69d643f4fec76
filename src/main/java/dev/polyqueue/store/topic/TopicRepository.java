package dev.polyqueue.store.topic;

import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.store.cluster.ChangeCounter;
import java.util.List;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

/** Queries in SQL, because the JPQL parser alone doubles the time that JPA takes to start. */
interface TopicRepository extends JpaRepository<TopicEntity, Long> {

    @Query(nativeQuery = true, value = """
            SELECT id, dialect, account, region, name, maximum_message_size, retention_ms, attributes, created_at,
              modified_at, version
            FROM topic
            WHERE dialect = :dialect AND account = :account AND region = :region AND name = :name
            """)
    Optional<TopicEntity> find(String dialect, String account, String region, String name);

    default Optional<TopicEntity> find(TopicKey key) {
        return find(key.dialect().name(), key.account(), key.region(), key.name());
    }

    /** @param pattern a LIKE pattern with backslash as the escape character */
    @Query(nativeQuery = true, value = """
            SELECT id, dialect, account, region, name, maximum_message_size, retention_ms, attributes, created_at,
              modified_at, version
            FROM topic
            WHERE dialect = :dialect AND account = :account AND region = :region
              AND name > :after AND name LIKE :pattern
            ORDER BY name
            LIMIT :limit
            """)
    List<TopicEntity> list(String dialect, String account, String region, String after, String pattern, int limit);

    /** @param pattern as above */
    @Query(nativeQuery = true, value = """
            SELECT id, dialect, account, region, name, maximum_message_size, retention_ms, attributes, created_at,
              modified_at, version
            FROM topic
            WHERE name ILIKE :pattern
            ORDER BY name, account, region
            LIMIT :limit
            """)
    List<TopicEntity> search(String pattern, int limit);

    @Modifying
    @Query(nativeQuery = true, value = """
            DELETE FROM topic
            WHERE dialect = :dialect AND account = :account AND region = :region AND name = :name
            """)
    int remove(String dialect, String account, String region, String name);

    @Modifying
    @Query(nativeQuery = true, value = ChangeCounter.RAISE)
    void countChange();
}
