package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.sql.JsonMapConverter;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.NullUnmarked;

/** A topic. Its row lock also guards its subscriptions. Other code uses the immutable {@link TopicRow}. */
@Entity
@Table(name = "topic")
@DynamicUpdate // a change to a subscription writes only the version
@NullUnmarked
class TopicEntity {

    @Id
    @GeneratedValue(generator = "topic_number")
    @SequenceGenerator(name = "topic_number", sequenceName = "topic_number", allocationSize = 1)
    private Long id;

    @Enumerated(EnumType.STRING)
    private Provider provider;

    private String account;
    private String region;
    private String name;
    private int maximumMessageSize;

    @Column(name = "retention_ms")
    private long retentionMillis;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> attributes;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> tags;

    @Enumerated(EnumType.STRING)
    private Topic.DeduplicationScope deduplicationScope;

    private long version;
    private Instant createdAt;
    private Instant modifiedAt;

    protected TopicEntity() {}

    TopicEntity(TopicKey key, TopicDefinition definition, Instant now) {
        this.provider = key.provider();
        this.account = key.account();
        this.region = key.region();
        this.name = key.name();
        this.createdAt = now;
        define(definition, now);
    }

    TopicKey key() {
        return new TopicKey(provider, account, region, name);
    }

    TopicDefinition definition() {
        return new TopicDefinition(
                maximumMessageSize, Duration.ofMillis(retentionMillis), attributes, tags, deduplicationScope);
    }

    final void define(TopicDefinition definition, Instant now) {
        maximumMessageSize = definition.maximumMessageSize();
        retentionMillis = definition.retention().toMillis();
        attributes = definition.attributes();
        tags = definition.tags();
        deduplicationScope = definition.deduplicationScope();
        modifiedAt = now;
    }

    /** Returns the new version. */
    long raiseVersion() {
        return ++version;
    }

    TopicRow toRow() {
        return new TopicRow(id, key(), definition(), createdAt.toEpochMilli(), modifiedAt.toEpochMilli(), version);
    }
}
