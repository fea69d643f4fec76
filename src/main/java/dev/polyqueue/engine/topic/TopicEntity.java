package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.sql.JsonMapConverter;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.MapKey;
import jakarta.persistence.OneToMany;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hibernate.annotations.BatchSize;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.SortNatural;
import org.jspecify.annotations.NullUnmarked;

/** A topic with its subscriptions. Everything outside its transaction uses the immutable {@link Topic}. */
@Entity
@Table(name = "topic")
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

    /** The subscriptions by name. When topics are listed, their subscriptions are loaded in one batch. */
    @OneToMany(mappedBy = "topic", cascade = CascadeType.ALL, orphanRemoval = true)
    @MapKey(name = "name")
    @SortNatural
    @BatchSize(size = 1_000)
    private SortedMap<String, SubscriptionEntity> subscriptions = new TreeMap<>();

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

    Map<String, SubscriptionEntity> subscriptions() {
        return subscriptions;
    }

    Topic toTopic() {
        return new Topic(
                id,
                key(),
                definition(),
                subscriptions.values().stream()
                        .map(SubscriptionEntity::toSubscription)
                        .toList(),
                createdAt.toEpochMilli(),
                modifiedAt.toEpochMilli());
    }
}
