package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.topic.Subscription.Endpoint;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import java.time.Instant;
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

    @ManyToOne(fetch = FetchType.LAZY)
    private TopicEntity topic;

    private String name;
    private String endpoint;
    private String queue;
    private String format;

    @Enumerated(EnumType.STRING)
    private RetrySchedule retry;

    private String tag;
    private String deadLetterQueue;
    private Instant createdAt;
    private Instant modifiedAt;

    protected SubscriptionEntity() {}

    SubscriptionEntity(TopicEntity topic, Subscription.Draft draft, Instant now) {
        this.topic = topic;
        this.name = draft.name();
        this.endpoint = draft.endpoint().address();
        this.queue = draft.endpoint().queue();
        this.format = draft.format();
        this.createdAt = now;
        define(draft.definition(), now);
    }

    Subscription.Definition definition() {
        return new Subscription.Definition(retry, tag, deadLetterQueue);
    }

    final void define(Subscription.Definition definition, Instant now) {
        retry = definition.retry();
        tag = definition.tag();
        deadLetterQueue = definition.deadLetterQueue();
        modifiedAt = now;
    }

    Subscription toSubscription() {
        return new Subscription(
                id,
                name,
                new Endpoint(endpoint, queue),
                format,
                definition(),
                createdAt.toEpochMilli(),
                modifiedAt.toEpochMilli());
    }
}
