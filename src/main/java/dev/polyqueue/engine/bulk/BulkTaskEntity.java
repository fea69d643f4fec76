package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.sql.JsonMapConverter;
import dev.polyqueue.engine.task.Task;
import dev.polyqueue.engine.task.TaskEndedEvent;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.NullUnmarked;

/** A stored {@link BulkTask}. Its times come from the service's clock, not the account's. */
@Entity
@Table(name = "bulk_task")
@NullUnmarked
class BulkTaskEntity implements Task {

    @Id
    private String id;

    private long queueId;

    @Embedded
    @AttributeOverride(name = "name", column = @Column(name = "queue_name"))
    private QueueKey queueKey;

    private String consumerGroup;

    @Enumerated(EnumType.STRING)
    private BulkAction action;

    /** An erasure's task is stored as a delete with this mark, so that all servers of a rolling upgrade can read it. */
    private boolean erases;

    private Integer perSecond;

    @Enumerated(EnumType.STRING)
    private Status status;

    private Instant createdAt;
    private Instant progressedAt;
    private long selected;
    private long done;

    @Column(name = "changed")
    private long skipped;

    private long withoutSource;

    /** Who has asked for what, for the audit log. In a task that only selects, its owner. */
    private String origin;

    private String userName;
    private String owner;
    private String preview;
    private String failure;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> filter;

    protected BulkTaskEntity() {}

    /** A task whose messages are selected next. */
    BulkTaskEntity(BulkOperation operation, Integer perSecond, TaskOrigin origin, Instant now) {
        this.filter = origin.filter();
        this.origin = origin.description();
        this.userName = origin.user();
        this.owner = origin.previewer();
        this.id = UUID.randomUUID().toString();
        this.queueId = operation.queue().id();
        this.queueKey = operation.queue().key();
        this.consumerGroup = operation.consumerGroup().name();
        this.erases = operation.action().erases();
        this.action = switch (operation.action()) {
            case ERASE -> BulkAction.DELETE;
            case ERASE_ARCHIVED -> BulkAction.DELETE_ARCHIVED;
            default -> operation.action();
        };
        this.perSecond = perSecond;
        this.status = Status.SELECTING;
        this.createdAt = now;
        this.progressedAt = now;
    }

    /** Adds to the number of selected messages, and returns how many of the previous ones were not skipped. */
    long select(long messages, BulkResult spared, Instant now) {
        long before = stored();
        progressedAt = now;
        selected += messages + spared.total();
        skipped += spared.skipped();
        withoutSource += spared.withoutSource();
        return before;
    }

    /** Replaces the messages that are stored so far, which sorting has made fewer. */
    void recount(long messages, BulkResult spared, Instant now) {
        select(messages - stored(), spared, now);
    }

    private long stored() {
        return selected - skipped - withoutSource;
    }

    void finishSelection(String description, Instant now) {
        preview = description;
        enter(Status.SELECTED, now);
    }

    void enter(Status next, Instant now) {
        status = next;
        progressedAt = now;
    }

    void fail(String reason, Instant now) {
        failure = reason;
        enter(Status.FAILED, now);
    }

    /** @param rate messages per second, or null to keep the task's rate */
    void start(Integer rate, Instant now) {
        perSecond = rate == null ? perSecond : rate;
        owner = null;
        preview = null;
        enter(Status.RUNNING, now);
    }

    /** Adds the result of a step. Ends the task after the last message. */
    void advance(BulkResult step, Instant now) {
        done += step.done();
        skipped += step.skipped();
        withoutSource += step.withoutSource();
        enter(done + skipped + withoutSource >= selected ? Status.COMPLETED : status, now);
    }

    @Override
    public String account() {
        return queueKey.account();
    }

    @Override
    public Integer perSecond() {
        return perSecond;
    }

    @Override
    public long doneMessages() {
        return done;
    }

    @Override
    public Optional<TaskEndedEvent> outcome() {
        return switch (status) {
            case SELECTING, SELECTED, RUNNING -> Optional.empty();
            case CANCELLED, COMPLETED, FAILED ->
                Optional.of(new TaskEndedEvent(id, origin, action().name(), status.name(), done, selected));
        };
    }

    private BulkAction action() {
        if (!erases) {
            return action;
        }
        return action.isOnArchive() ? BulkAction.ERASE_ARCHIVED : BulkAction.ERASE;
    }

    BulkTask toBulkTask() {
        return new BulkTask(
                id,
                queueKey,
                consumerGroup,
                action(),
                perSecond,
                status,
                createdAt.toEpochMilli(),
                progressedAt.toEpochMilli(),
                selected,
                new BulkResult(done, skipped, withoutSource),
                new TaskOrigin(origin, userName, filter, owner),
                failure,
                preview);
    }
}
