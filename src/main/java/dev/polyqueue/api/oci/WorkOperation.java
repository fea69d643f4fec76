package dev.polyqueue.api.oci;

import dev.polyqueue.api.oci.Lifecycle.State;
import org.jspecify.annotations.Nullable;

/** The operations of work requests (contract section 2.6). The names of the constants are part of the API. */
public enum WorkOperation {
    CREATE_QUEUE(true, State.CREATING, "CREATED", "created Queue"),
    UPDATE_QUEUE(true, State.UPDATING, "UPDATED", "updated Queue"),
    DELETE_QUEUE(true, State.DELETING, "DELETED", "deleted Queue"),
    MOVE_QUEUE(true, State.UPDATING, "UPDATED", "moved Queue"),
    PURGE_QUEUE(true, State.UPDATING, "UPDATED", "purged Queue"),
    CREATE_CONSUMER_GROUP(false, State.CREATING, "CREATED", "created ConsumerGroup"),
    UPDATE_CONSUMER_GROUP(false, State.UPDATING, "UPDATED", "updated ConsumerGroup"),
    DELETE_CONSUMER_GROUP(false, State.DELETING, "DELETED", "deleted ConsumerGroup");

    private final boolean ofQueue;
    private final State stateDuring;
    private final String actionType;
    private final String logText;

    WorkOperation(boolean ofQueue, State stateDuring, String actionType, String logText) {
        this.ofQueue = ofQueue;
        this.stateDuring = stateDuring;
        this.actionType = actionType;
        this.logText = logText;
    }

    /** The state of the resource during the operation. */
    State stateDuring() {
        return stateDuring;
    }

    /** The {@code lifecycleDetails} of the queue during the operation, or null. */
    @Nullable
    String details() {
        return this == PURGE_QUEUE ? "The queue is being purged" : null;
    }

    /** The {@code actionType} of the resource when the operation is finished. */
    String actionType() {
        return actionType;
    }

    /** Describes the finished operation in the log of the work request. */
    String logText() {
        return logText;
    }

    String entityType() {
        return ofQueue ? "queue" : "consumergroup";
    }

    /** The {@code entityUri} of the resource with that OCID. */
    String entityUri(String ocid) {
        return (ofQueue ? "/queues/" : "/consumerGroups/") + ocid;
    }
}
