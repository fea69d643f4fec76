package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MoveTaskStore.Destinations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Changes selected messages, and stores tasks that do so in the background. Calls block for one or more database round trips. */
public interface BulkStore {

    /**
     * Changes messages that are still where they were, in one transaction.
     *
     * @param destinations finds the queues that dead letters return to
     * @throws dev.polyqueue.engine.EngineException.QueueChanged if one of the queues is outdated
     */
    Step apply(Selection selection, List<MessagePosition> messages, Destinations destinations, long now);

    /**
     * Does the same with the next messages of a task, and adds the result to the task in the same transaction. Empty if another
     * node is working on the task.
     */
    Optional<Step> next(BulkTask task, Selection selection, int limit, Destinations destinations, long now);

    void add(BulkTask task);

    /** Adds messages to a task; false if nobody wants them any more. */
    boolean select(String taskId, List<MessagePosition> messages);

    /** Changes the status of a task if it has one of the given ones. */
    boolean change(String taskId, Set<Status> from, Status to);

    /** Starts a task whose messages are selected, with another rate unless that is null. */
    boolean start(String taskId, @Nullable Integer perSecond);

    Optional<BulkTask> find(String taskId);

    /** The tasks of a queue, the newest first. */
    List<BulkTask> latest(long queueId, int limit);

    List<BulkTask> running();

    /**
     * Forgets tasks that were created before a time, and ends those whose selection was interrupted.
     *
     * @param interrupted the time before which a selection must have gone on
     */
    int clean(long createdBefore, long interrupted);

    /** Where the messages are, and what to do with them. */
    record Selection(Queue queue, ConsumerGroup group, BulkAction action) {}

    /**
     * What was done with the first of some messages.
     *
     * @param done the messages that were deleted, released or redriven
     * @param moved those of them that are in another queue now
     */
    record Step(List<MessagePosition> done, List<Moved> moved, BulkResult result) {}
}
