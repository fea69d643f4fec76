package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Starts, finds and cancels the tasks that move messages out of dead-letter queues. */
@Service
public class MoveTaskService {

    private final MoveTaskRepository repository;
    private final MovableMessageRepository messages;
    private final ClockRegistry clocks;

    MoveTaskService(MoveTaskRepository repository, MovableMessageRepository messages, ClockRegistry clocks) {
        this.repository = repository;
        this.messages = messages;
        this.clocks = clocks;
    }

    /**
     * Starts to move messages; empty if another task is active on the queue.
     *
     * @param destination null to return each message to the queue that it was dead-lettered from
     * @param perSecond maximum number of messages per second, or null to let the service decide
     * @param toMove how many messages are visible now
     * @param origin see {@link dev.polyqueue.engine.task.TaskEndedEvent}
     */
    @Transactional
    public Optional<MoveTask> start(
            Queue source, @Nullable Queue destination, @Nullable Integer perSecond, long toMove, String origin) {
        if (repository.existsByQueueIdAndStatusIn(source.id(), MoveTaskRepository.ACTIVE)) {
            return Optional.empty();
        }
        String name = destination == null ? null : destination.key().name();
        Instant now = Instant.ofEpochMilli(clocks.now(source.account()));
        return Optional.of(repository
                .save(new MoveTaskEntity(source, name, perSecond, toMove, origin, now))
                .toMoveTask());
    }

    @Transactional(readOnly = true)
    public Optional<MoveTask> find(String id) {
        return repository.findById(id).map(MoveTaskEntity::toMoveTask);
    }

    /** The names of the queues that a task without a destination would return the messages of a queue to. */
    @Transactional(readOnly = true)
    public List<String> origins(Queue source) {
        return messages.origins(source);
    }

    /** The tasks of a queue, the newest first. */
    @Transactional(readOnly = true)
    public List<MoveTask> latest(Queue source, int limit) {
        return repository.findByQueueIdOrderByStartedAtDesc(source.id(), Limit.of(limit)).stream()
                .map(MoveTaskEntity::toMoveTask)
                .toList();
    }

    /** Asks a task to stop. Messages already moved stay moved. Empty if the task is not running. */
    @Transactional
    public Optional<MoveTask> cancel(String id) {
        return repository.findForUpdateById(id).filter(MoveTaskEntity::cancel).map(MoveTaskEntity::toMoveTask);
    }
}
