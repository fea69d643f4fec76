package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores move tasks and moves their messages. Calls block for one or more database round trips. */
public interface MoveTaskStore {

    /** Adds a running task; false if another task is active on the same queue. */
    boolean add(MoveTask task);

    Optional<MoveTask> find(String id);

    /** The tasks of a queue, the newest first. */
    List<MoveTask> latest(long queueId, int limit);

    List<MoveTask> active();

    /** Changes a running task to cancelling; empty if it does not exist or is not running. */
    Optional<MoveTask> cancel(String id);

    /** Ends an active task. */
    void end(String id, MoveTask.Status status, MoveTask.@Nullable Failure failure);

    /**
     * Moves the next visible messages of a task's queue, as new messages, and adds their number to the task, all in one
     * transaction. Messages without a destination stay in the queue, and the next steps skip them.
     *
     * @return what was done, or empty if another node is working on the task
     * @throws dev.polyqueue.engine.EngineException.QueueChanged if one of the queues is outdated
     */
    Optional<Step> move(MoveTask task, Queue source, Destinations destinations, int limit, long now);

    /** Finds the queues that messages go to. */
    @FunctionalInterface
    interface Destinations {

        /** @param origin name of the queue that a message was dead-lettered from, or null if it was not */
        Optional<Queue> find(@Nullable String origin);
    }

    /**
     * What a step of a task has done.
     *
     * @param last whether no message is left that could be moved
     * @param failure why this step or an earlier one has left messages in the queue; null if none were left
     */
    record Step(List<Moved> moved, boolean last, MoveTask.@Nullable Failure failure) {}
}
