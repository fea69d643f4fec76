package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.sql.JsonMapConverter;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.OnDelete;
import org.hibernate.annotations.OnDeleteAction;
import org.jspecify.annotations.NullUnmarked;

/** A queue with its consumer groups. Everything outside its transaction uses the immutable {@link Queue}. */
@Entity
@Table(name = "queue")
@NullUnmarked
class QueueEntity {

    private static final Comparator<ConsumerGroup> PRIMARY_FIRST = Comparator.comparing(
                    (ConsumerGroup consumerGroup) -> !consumerGroup.primary())
            .thenComparing(ConsumerGroup::name);

    @Id
    @GeneratedValue(generator = "queue_number")
    @SequenceGenerator(name = "queue_number", sequenceName = "queue_number", allocationSize = 1)
    private Long id;

    @Embedded
    private QueueKey queueKey;

    @Enumerated(EnumType.STRING)
    private QueueKind kind;

    private long delayMs;
    private long visibilityTimeoutMs;
    private long retentionMs;
    private long receiveWaitMs;
    private int maximumMessageSize;
    private String deadLetterQueue;
    private Integer maxReceiveCount;

    @Enumerated(EnumType.STRING)
    private DeduplicationScope deduplicationScope;

    private long deduplicationMs;

    private Long archiveMs;

    @Enumerated(EnumType.STRING)
    private Bucketing bucketing;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> attributes;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> tags;

    @OneToMany(mappedBy = "queue", cascade = CascadeType.ALL, orphanRemoval = true)
    @OnDelete(action = OnDeleteAction.CASCADE) // the foreign key deletes them, which saves a statement for each
    private Set<ConsumerGroupEntity> consumerGroups = new HashSet<>();

    private Instant createdAt;
    private Instant modifiedAt;
    private Long pausedUntil;

    /**
     * A send compares this with the version of its cached queue. It is not a {@code @Version}, because it must also
     * increase when only a consumer group changes.
     */
    private long version;

    protected QueueEntity() {}

    QueueEntity(QueueDraft draft, Instant now, long version) {
        this.version = version;
        this.queueKey = draft.key();
        this.kind = draft.kind();
        this.createdAt = now;
        define(draft.definition(), now);
        add(draft.primary(), now);
    }

    final void define(QueueDefinition definition, Instant now) {
        QueueSettings settings = definition.settings();
        Redrive redrive = settings.redrive();
        delayMs = settings.delay().toMillis();
        visibilityTimeoutMs = settings.visibilityTimeout().toMillis();
        retentionMs = settings.retention().toMillis();
        receiveWaitMs = settings.receiveWait().toMillis();
        maximumMessageSize = settings.maximumMessageSize();
        deadLetterQueue = redrive == null ? null : redrive.deadLetterQueue();
        maxReceiveCount = redrive == null ? null : redrive.maxReceiveCount();
        deduplicationScope = settings.deduplicationScope();
        deduplicationMs = settings.deduplicationWindow().toMillis();
        bucketing = settings.bucketing();
        attributes = definition.attributes();
        tags = definition.tags();
        archiveMs = definition.archive() == null ? null : definition.archive().toMillis();
        modifiedAt = now;
    }

    /** Adds a consumer group, and its dead-letter group if it has one. */
    final void add(ConsumerGroupDraft draft, Instant now) {
        consumerGroups.add(new ConsumerGroupEntity(this, draft.name(), null, draft.definition(), now, now));
        if (draft.deadLetters()) {
            String name = ConsumerGroup.deadLetterGroup(draft.name());
            consumerGroups.add(
                    new ConsumerGroupEntity(this, name, draft.name(), ConsumerGroupDefinition.DISABLED, now, now));
        }
    }

    /** Adds a removed consumer group back under a new ID, which leaves it without messages. It keeps its archive. */
    void addEmpty(ConsumerGroup removed) {
        ConsumerGroupEntity empty = new ConsumerGroupEntity(
                this,
                removed.name(),
                removed.deadLettersOf(),
                removed.definition(),
                Instant.ofEpochMilli(removed.createdAt()),
                Instant.ofEpochMilli(removed.modifiedAt()));
        empty.keepArchive(removed.archiveId());
        consumerGroups.add(empty);
    }

    void remove(ConsumerGroup consumerGroup) {
        consumerGroups.remove(consumerGroup(consumerGroup.name()));
    }

    /** @throws IllegalArgumentException if there is none with that name */
    ConsumerGroupEntity consumerGroup(String name) {
        return consumerGroups.stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no consumer group " + name));
    }

    /** Replaces all pauses. Clients must not notice, so the time of the last change stays. */
    void pause(List<Pause> pauses) {
        pausedUntil = endOf(pauses, null);
        consumerGroups.forEach(group -> group.pauseUntil(endOf(pauses, group.name())));
    }

    private static long endOf(List<Pause> pauses, String consumerGroup) {
        return pauses.stream()
                .filter(pause -> Objects.equals(pause.consumerGroup(), consumerGroup))
                .mapToLong(Pause::until)
                .max()
                .orElse(Pause.NONE);
    }

    private List<Pause> pauses() {
        Stream<Pause> ofGroups = consumerGroups.stream()
                .map(group -> new Pause(group.name(), group.pausedUntil()))
                .sorted(Comparator.comparing(Pause::consumerGroup));
        return Stream.concat(Stream.of(new Pause(null, pausedUntil == null ? 0 : pausedUntil)), ofGroups)
                .filter(pause -> pause.until() != Pause.NONE)
                .toList();
    }

    /**
     * Raises the version, which makes the cached copies on all servers outdated. Versions follow the time, so that a
     * restored database does not reuse one that a server still remembers.
     *
     * @param realTime epoch milliseconds
     */
    void raiseVersion(long realTime) {
        version = Math.max(version + 1, realTime);
    }

    Queue toQueue() {
        QueueSettings settings = new QueueSettings(
                Duration.ofMillis(delayMs),
                Duration.ofMillis(visibilityTimeoutMs),
                Duration.ofMillis(retentionMs),
                Duration.ofMillis(receiveWaitMs),
                maximumMessageSize,
                maxReceiveCount == null ? null : new Redrive(deadLetterQueue, maxReceiveCount),
                deduplicationScope,
                Duration.ofMillis(deduplicationMs),
                bucketing);
        return new Queue(
                id,
                queueKey,
                kind,
                new QueueDefinition(
                        settings, attributes, tags, archiveMs == null ? null : Duration.ofMillis(archiveMs)),
                consumerGroups.stream()
                        .map(ConsumerGroupEntity::toConsumerGroup)
                        .sorted(PRIMARY_FIRST)
                        .toList(),
                createdAt.toEpochMilli(),
                modifiedAt.toEpochMilli(),
                version,
                pauses());
    }
}
