package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.sql.JsonMapConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.NullUnmarked;

/** A consumer group or a dead-letter group of a {@link QueueEntity}. */
@Entity
@Table(name = "consumer_group")
@NullUnmarked
class ConsumerGroupEntity {

    @Id
    @GeneratedValue(generator = "consumer_group_number")
    @SequenceGenerator(name = "consumer_group_number", sequenceName = "consumer_group_number", allocationSize = 1)
    private Integer consumerGroupId;

    @ManyToOne(fetch = FetchType.LAZY, optional = false)
    private QueueEntity queue;

    /** Null while the archive has the group's own ID. */
    private Integer archiveId;

    private String name;
    private String deadLettersOf;
    private boolean enabled;
    private String filter;
    private Integer maxReceiveCount;
    private long pausedUntil;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> attributes;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> tags;

    private Instant createdAt;
    private Instant modifiedAt;

    protected ConsumerGroupEntity() {}

    /** @param deadLettersOf the name of the consumer group whose dead-letter group this is, or null */
    ConsumerGroupEntity(
            QueueEntity queue,
            String name,
            String deadLettersOf,
            ConsumerGroupDefinition definition,
            Instant createdAt,
            Instant modifiedAt) {
        this.queue = queue;
        this.name = name;
        this.deadLettersOf = deadLettersOf;
        this.createdAt = createdAt;
        define(definition, modifiedAt);
    }

    void keepArchive(int id) {
        archiveId = id;
    }

    String name() {
        return name;
    }

    long pausedUntil() {
        return pausedUntil;
    }

    void pauseUntil(long time) {
        pausedUntil = time;
    }

    final void define(ConsumerGroupDefinition definition, Instant now) {
        enabled = definition.enabled();
        filter = definition.filter();
        maxReceiveCount = definition.maxReceiveCount();
        attributes = definition.attributes();
        tags = definition.tags();
        modifiedAt = now;
    }

    ConsumerGroup toConsumerGroup() {
        return new ConsumerGroup(
                consumerGroupId,
                Objects.requireNonNullElse(archiveId, consumerGroupId),
                name,
                name.equals(ConsumerGroup.PRIMARY),
                deadLettersOf,
                new ConsumerGroupDefinition(enabled, filter, maxReceiveCount, attributes, tags),
                createdAt.toEpochMilli(),
                modifiedAt.toEpochMilli());
    }
}
