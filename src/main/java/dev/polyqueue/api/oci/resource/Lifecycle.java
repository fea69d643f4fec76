package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.workrequest.OperationType;
import dev.polyqueue.api.oci.workrequest.Work;
import org.jspecify.annotations.Nullable;

/**
 * The latest operation on a resource and the time when it ends, stored as text with the resource (contract section
 * 2.5). The state follows from the time, so that no task has to be resumed after a restart.
 *
 * @param state state of the resource during the operation
 * @param details human-readable details, or null
 * @param until epoch milliseconds
 */
public record Lifecycle(LifecycleState state, @Nullable String details, long until) {

    /** No operation is in progress. */
    static final Lifecycle IDLE = new Lifecycle(LifecycleState.ACTIVE, null, 0);

    /** The lifecycle of a resource once work on it is accepted. */
    static Lifecycle during(Work work) {
        LifecycleState state = switch (work.operation()) {
            case CREATE_QUEUE, CREATE_CONSUMER_GROUP -> LifecycleState.CREATING;
            case UPDATE_QUEUE, MOVE_QUEUE, PURGE_QUEUE, UPDATE_CONSUMER_GROUP -> LifecycleState.UPDATING;
            case DELETE_QUEUE, DELETE_CONSUMER_GROUP -> LifecycleState.DELETING;
        };
        String details = work.operation() == OperationType.PURGE_QUEUE ? "The queue is being purged" : null;
        // Work that takes no time is never in progress, even after a test has set the clock back.
        return new Lifecycle(state, details, work.isImmediate() ? 0 : work.finishedAt());
    }

    /** Parses the result of {@link #text}; null stands for {@link #IDLE}. */
    static Lifecycle parse(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return IDLE;
        }
        String[] parts = text.split(" ", 3);
        return new Lifecycle(
                LifecycleState.valueOf(parts[0]), parts.length == 3 ? parts[2] : null, Long.parseLong(parts[1]));
    }

    /** The same operation, marked as finished. */
    Lifecycle finished() {
        return new Lifecycle(state, details, 0);
    }

    String text() {
        return state + " " + until + (details == null ? "" : " " + details);
    }

    boolean isInProgress(long now) {
        return now < until;
    }

    /** Whether the deletion of the resource is complete. */
    public boolean isDeleted(long now) {
        return state == LifecycleState.DELETING && !isInProgress(now);
    }

    /**
     * The state of the resource at a given time.
     *
     * @param idleState the state if no operation is in progress
     */
    LifecycleState state(long now, LifecycleState idleState) {
        if (isInProgress(now)) {
            return state;
        }
        return state == LifecycleState.DELETING ? LifecycleState.DELETED : idleState;
    }

    /** Whether clients can put and get messages. */
    boolean acceptsMessages(long now) {
        return state != LifecycleState.DELETING && !(state == LifecycleState.CREATING && isInProgress(now));
    }
}
