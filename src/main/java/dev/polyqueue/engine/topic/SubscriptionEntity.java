package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.sql.JsonMapConverter;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Subscription.Location;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Map;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.NullUnmarked;

/** A subscription of a {@link TopicEntity}. */
@Entity
@Table(name = "subscription")
@NullUnmarked
class SubscriptionEntity {

    @Id
    @GeneratedValue(generator = "subscription_number")
    @SequenceGenerator(name = "subscription_number", sequenceName = "subscription_number", allocationSize = 1)
    private Long id;

    private long topicId;

    /** The topic's version after the latest change to this subscription. */
    private long version;

    private String name;
    private String endpoint;
    private String queue;
    private String queueAccount;
    private String queueRegion;
    private String format;

    @Enumerated(EnumType.STRING)
    private RetrySchedule retry;

    private String tag;
    private String deadLetterQueue;
    private String deadLetterAccount;
    private String deadLetterRegion;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> attributes;

    private Instant expiresAt;
    private Instant createdAt;
    private Instant modifiedAt;

    protected SubscriptionEntity() {}

    SubscriptionEntity(long topicId, Subscription.Draft draft, Instant now, long version) {
        this.topicId = topicId;
        this.name = draft.name();
        this.endpoint = draft.endpoint().address();
        this.queue = draft.endpoint().queue();
        Location location = draft.endpoint().location();
        this.queueAccount = location == null ? null : location.account();
        this.queueRegion = location == null ? null : location.region();
        this.format = draft.format();
        this.createdAt = now;
        define(draft.definition(), now, version);
    }

    String name() {
        return name;
    }

    Subscription.Definition definition() {
        return new Subscription.Definition(
                retry,
                tag,
                deadLetterQueue,
                location(deadLetterAccount, deadLetterRegion),
                attributes,
                expiresAt == null ? null : expiresAt.toEpochMilli());
    }

    private static Location location(String account, String region) {
        return account == null ? null : new Location(account, region);
    }

    final void define(Subscription.Definition definition, Instant now, long topicVersion) {
        version = topicVersion;
        retry = definition.retry();
        tag = definition.tag();
        deadLetterQueue = definition.deadLetterQueue();
        Location location = definition.deadLetterLocation();
        deadLetterAccount = location == null ? null : location.account();
        deadLetterRegion = location == null ? null : location.region();
        attributes = definition.attributes();
        expiresAt = definition.expiresAt() == null ? null : Instant.ofEpochMilli(definition.expiresAt());
        modifiedAt = now;
    }

    Subscription toSubscription() {
        return new Subscription(
                id,
                name,
                new Endpoint(endpoint, queue, location(queueAccount, queueRegion)),
                format,
                definition(),
                createdAt.toEpochMilli(),
                modifiedAt.toEpochMilli());
    }
}
