package dev.polyqueue.engine.task;

import java.util.List;
import java.util.Optional;

/**
 * One kind of task. {@link TaskRunner} finds all beans of this type, and calls each method in a transaction.
 *
 * @param <T> the entity that stores a task
 */
public interface TaskHandler<T extends Task> {

    /** The IDs of the tasks that need a step, the oldest first. They must be unique among all kinds of tasks. */
    List<String> findActiveIds();

    /** An account's running tasks that have a rate, including those that a step has locked. */
    List<TaskProgress> findRateLimited(String account);

    /** Locks a task. Returns empty if another server holds the lock, or if the task is no longer active. */
    Optional<T> tryLock(String id);

    /**
     * Processes the next messages of a locked task and records its progress, or ends the task.
     *
     * @param allowance the number of messages that the task's rate allows now. May be 0, so that a task can still end
     * @param now the time of the task's account, in epoch milliseconds
     * @return whether the task has made progress, so that the next step should follow at once
     */
    boolean step(T task, long allowance, long now, StepContext context);
}
