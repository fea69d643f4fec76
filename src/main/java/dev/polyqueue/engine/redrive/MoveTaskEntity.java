package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.task.Task;
import dev.polyqueue.engine.task.TaskEndedEvent;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullUnmarked;

/** A stored {@link MoveTask}, with its cursor in the source queue. */
@Entity
@Table(name = "move_task")
@NullUnmarked
class MoveTaskEntity implements Task {

    @Id
    private String id;

    private long queueId;

    @Embedded
    @AttributeOverride(name = "name", column = @Column(name = "source"))
    private QueueKey source;

    private String destination;
    private Integer perSecond;

    @Enumerated(EnumType.STRING)
    private Status status;

    @Enumerated(EnumType.STRING)
    private Failure failure;

    private Instant startedAt;
    private long moved;
    private long toMove;
    private String origin;
    private String passedMessageGroup = "";
    private long passedVisibleAt;
    private long passedId;

    protected MoveTaskEntity() {}

    /** A running task. The parameters are those of {@link MoveTask}. */
    MoveTaskEntity(Queue source, String destination, Integer perSecond, long toMove, String origin, Instant now) {
        this.origin = origin;
        this.id = UUID.randomUUID().toString();
        this.queueId = source.id();
        this.source = source.key();
        this.destination = destination;
        this.perSecond = perSecond;
        this.status = Status.RUNNING;
        this.startedAt = now;
        this.toMove = toMove;
    }

    /** The position up to which all messages have been moved or stay in the queue. */
    MoveCursor passed() {
        return new MoveCursor(passedMessageGroup, passedVisibleAt, passedId);
    }

    /** @param reason why messages stay in the queue, or null if none do so far */
    void advance(int messages, MoveCursor passed, Failure reason) {
        moved += messages;
        passedMessageGroup = passed.messageGroup();
        passedVisibleAt = passed.visibleAt();
        passedId = passed.id();
        failure = reason;
    }

    /** Asks the task to stop; false if it is not running. */
    boolean cancel() {
        boolean running = status == Status.RUNNING;
        if (running) {
            status = Status.CANCELLING;
        }
        return running;
    }

    /** @param reason why it has failed, or null */
    void end(Status outcome, Failure reason) {
        status = outcome;
        failure = reason;
    }

    @Override
    public String account() {
        return source.account();
    }

    @Override
    public Integer perSecond() {
        return perSecond;
    }

    @Override
    public long doneMessages() {
        return moved;
    }

    @Override
    public Optional<TaskEndedEvent> outcome() {
        return MoveTaskRepository.ACTIVE.contains(status)
                ? Optional.empty()
                : Optional.of(new TaskEndedEvent(id, origin, "REDRIVE", status.name(), moved, toMove));
    }

    MoveTask toMoveTask() {
        return new MoveTask(
                id, queueId, source, destination, perSecond, status, failure, startedAt.toEpochMilli(), moved, toMove);
    }
}
