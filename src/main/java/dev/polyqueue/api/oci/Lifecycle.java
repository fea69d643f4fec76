package dev.polyqueue.api.oci;

import org.jspecify.annotations.Nullable;

/**
 * The latest operation on a resource and the time when it ends, stored as text with the resource (contract section
 * 2.5). The state follows from the time, so that no task has to be resumed after a restart.
 *
 * @param state state of the resource during the operation
 * @param details human-readable details, or null
 * @param until epoch milliseconds
 */
public record Lifecycle(State state, @Nullable String details, long until) {

    /** The states of queues and consumer groups. */
    public enum State {
        CREATING,
        UPDATING,
        ACTIVE,
        DELETING,
        DELETED,
        FAILED,
        INACTIVE
    }

    /** No operation is in progress. */
    static final Lifecycle IDLE = new Lifecycle(State.ACTIVE, null, 0);

    /** Parses the result of {@link #text}; null stands for {@link #IDLE}. */
    static Lifecycle parse(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return IDLE;
        }
        String[] parts = text.split(" ", 3);
        return new Lifecycle(State.valueOf(parts[0]), parts.length == 3 ? parts[2] : null, Long.parseLong(parts[1]));
    }

    String text() {
        return state + " " + until + (details == null ? "" : " " + details);
    }

    boolean isInProgress(long now) {
        return now < until;
    }

    /** Whether the deletion of the resource is complete. */
    boolean isDeleted(long now) {
        return state == State.DELETING && !isInProgress(now);
    }

    /**
     * The state of the resource at a given time.
     *
     * @param idleState the state if no operation is in progress
     */
    State state(long now, State idleState) {
        if (isInProgress(now)) {
            return state;
        }
        return state == State.DELETING ? State.DELETED : idleState;
    }

    /** Whether clients can put and get messages. */
    boolean acceptsMessages(long now) {
        return state != State.DELETING && !(state == State.CREATING && isInProgress(now));
    }
}
