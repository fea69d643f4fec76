package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a queue.
 *
 * @param id unique, and reused only if a restore has undone the queue's creation
 * @param definition settings, API-specific attributes and tags
 * @param allConsumerGroups the consumer groups and their dead-letter groups, with the primary consumer group first
 * @param createdAt epoch milliseconds
 * @param modifiedAt when the definition last changed, in epoch milliseconds
 * @param version increases with every change; a restore can take it back
 * @param pauses at most one for the queue and one for each group. They may have ended
 */
public record Queue(
        long id,
        QueueKey key,
        QueueKind kind,
        QueueDefinition definition,
        List<ConsumerGroup> allConsumerGroups,
        long createdAt,
        long modifiedAt,
        long version,
        List<Pause> pauses) {

    private static final int MAX_OUTLINE_CHARS = 1_024;

    public Queue {
        allConsumerGroups = List.copyOf(allConsumerGroups);
        pauses = List.copyOf(pauses);
    }

    /** A queue without pauses. */
    public Queue(
            long id,
            QueueKey key,
            QueueKind kind,
            QueueDefinition definition,
            List<ConsumerGroup> allConsumerGroups,
            long createdAt,
            long modifiedAt,
            long version) {
        this(id, key, kind, definition, allConsumerGroups, createdAt, modifiedAt, version, List.of());
    }

    /** A copy for overviews of many queues. It and its groups lack tags and long attributes, such as policies. */
    Queue outline() {
        QueueDefinition outline =
                definition.withAttributes(withoutLong(definition.attributes())).withTags(Map.of());
        List<ConsumerGroup> groups =
                allConsumerGroups.stream().map(Queue::outlineOf).toList();
        return new Queue(id, key, kind, outline, groups, createdAt, modifiedAt, version, pauses);
    }

    private static ConsumerGroup outlineOf(ConsumerGroup group) {
        ConsumerGroupDefinition whole = group.definition();
        ConsumerGroupDefinition outline = new ConsumerGroupDefinition(
                whole.enabled(), whole.filter(), whole.maxReceiveCount(), withoutLong(whole.attributes()), Map.of());
        return new ConsumerGroup(
                group.id(),
                group.archiveId(),
                group.name(),
                group.primary(),
                group.deadLettersOf(),
                outline,
                group.createdAt(),
                group.modifiedAt());
    }

    private static Map<String, String> withoutLong(Map<String, String> attributes) {
        Map<String, String> kept = new HashMap<>(attributes);
        kept.values().removeIf(value -> value.length() > MAX_OUTLINE_CHARS);
        return kept;
    }

    public QueueSettings settings() {
        return definition.settings();
    }

    /** The account that owns the queue. All of the queue's times come from this account's clock. */
    public String account() {
        return key.account();
    }

    /** The primary consumer group, which every queue has. APIs without consumer groups use only this one. */
    public ConsumerGroup primary() {
        return allConsumerGroups.getFirst();
    }

    public Optional<ConsumerGroup> consumerGroup(String name) {
        return allConsumerGroups.stream()
                .filter(consumerGroup -> consumerGroup.name().equals(name))
                .findFirst();
    }

    /** The consumer group or dead-letter group with the given ID. */
    public Optional<ConsumerGroup> consumerGroup(int id) {
        return allConsumerGroups.stream()
                .filter(consumerGroup -> consumerGroup.id() == id)
                .findFirst();
    }

    /** The consumer groups without the dead-letter groups. */
    public List<ConsumerGroup> consumerGroups() {
        return allConsumerGroups.stream()
                .filter(consumerGroup -> !consumerGroup.isDeadLetterGroup())
                .toList();
    }

    /** The consumer group that a dead-letter group belongs to. Any other group is its own owner. */
    public ConsumerGroup ownerOf(ConsumerGroup group) {
        return Optional.ofNullable(group.deadLettersOf())
                .flatMap(this::consumerGroup)
                .orElse(group);
    }

    /** The dead-letter group of a consumer group, if it has one. */
    public Optional<ConsumerGroup> deadLetterGroup(ConsumerGroup consumerGroup) {
        return allConsumerGroups.stream()
                .filter(candidate -> consumerGroup.name().equals(candidate.deadLettersOf()))
                .findFirst();
    }

    /** When the last pause that covers a group ends or has ended; {@link Pause#NONE} if there is none. */
    public long pausedUntil(ConsumerGroup group) {
        long until = Pause.NONE;
        for (Pause pause : pauses) {
            if (pause.covers(group)) {
                until = Math.max(until, pause.until());
            }
        }
        return until;
    }

    /** The pauses that have not ended by the given time on the account's clock. */
    public List<Pause> pausesAt(long now) {
        return pauses.stream().filter(pause -> pause.until() > now).toList();
    }

    /** Whether a pause is the whole queue's. That of its only consumer group comes to the same. */
    public boolean isWhollyPausedBy(Pause pause) {
        return consumerGroups().stream().allMatch(pause::covers);
    }

    /** When its messages become dead letters. */
    public DeadLetterPolicy deadLetterPolicy() {
        return DeadLetterPolicy.of(key.provider());
    }

    /** How often a consumer group may receive a message; 0 for no limit, as in a dead-letter group. */
    public int maxReceiveCount(ConsumerGroup consumerGroup) {
        if (consumerGroup.isDeadLetterGroup()) {
            return 0;
        }
        Integer own = consumerGroup.definition().maxReceiveCount();
        Redrive redrive = settings().redrive();
        return own != null ? own : redrive == null ? 0 : redrive.maxReceiveCount();
    }

    public boolean isFifo() {
        return kind == QueueKind.FIFO;
    }

    /**
     * Whether it is an OCI FIFO queue, whose message groups are its channels. A receive gets messages of only one
     * channel, and none while any message of that channel is in flight (OCI contract section 3.8).
     */
    public boolean hasFifoChannels() {
        return isFifo() && settings().bucketing() == QueueSettings.Bucketing.CHANNEL;
    }

    /**
     * Returns the end of a visibility timeout, in epoch milliseconds. In a FIFO channel, it ends no later than the
     * message expires, because an expired message must not keep its channel busy.
     */
    public long hiddenUntil(long sentAt, long requested) {
        return hasFifoChannels()
                ? Math.min(requested, sentAt + settings().retention().toMillis())
                : requested;
    }

    /** Whether its messages can be dead-lettered or redriven to the given queue of the same provider. */
    public boolean mayMoveTo(Queue other) {
        return kind == other.kind || deadLetterPolicy().createsNewMessage();
    }

    /** Returns the retention cutoff: messages sent at or before it have expired. Times are epoch milliseconds. */
    public long expiredUntil(long now) {
        return now - settings().retention().toMillis();
    }

    /**
     * The part of a queue that its owner may change.
     *
     * @param settings the values that the engine acts on
     * @param attributes values that only the API interprets, stored and returned unchanged
     * @param tags the owner's labels
     * @param archive how long finished messages are kept; zero for not at all, and null for the server's default
     */
    public record QueueDefinition(
            QueueSettings settings,
            Map<String, String> attributes,
            Map<String, String> tags,
            @Nullable Duration archive) {

        public QueueDefinition {
            attributes = Map.copyOf(attributes);
            tags = Map.copyOf(tags);
        }

        /** The definition of a new queue, whose archive follows the server's default. */
        public QueueDefinition(QueueSettings settings, Map<String, String> attributes, Map<String, String> tags) {
            this(settings, attributes, tags, null);
        }

        public QueueDefinition withArchive(@Nullable Duration value) {
            return new QueueDefinition(settings, attributes, tags, value);
        }

        public QueueDefinition withSettings(QueueSettings value) {
            return new QueueDefinition(value, attributes, tags, archive);
        }

        public QueueDefinition withAttributes(Map<String, String> value) {
            return new QueueDefinition(settings, value, tags, archive);
        }

        public QueueDefinition withTags(Map<String, String> value) {
            return new QueueDefinition(settings, attributes, value, archive);
        }
    }

    /** How a queue orders its messages. */
    public enum QueueKind {
        /** Best-effort order; messages are independent of each other. */
        STANDARD,
        /** Strict order within each message group, with deduplication. */
        FIFO
    }

    /**
     * A queue to be created.
     *
     * @param primary its primary consumer group, named {@link dev.polyqueue.engine.queue.ConsumerGroup#PRIMARY}
     */
    public record QueueDraft(QueueKey key, QueueKind kind, QueueDefinition definition, ConsumerGroupDraft primary) {

        /** A queue whose only consumer group accepts every message. */
        public QueueDraft(QueueKey key, QueueKind kind, QueueDefinition definition) {
            this(key, kind, definition, ConsumerGroupDraft.PRIMARY);
        }
    }
}
