package dev.polyqueue.api.oci.workrequest;

/** The operation of a work request. The names of the constants are part of the API. */
public enum OperationType {
    CREATE_QUEUE(true, ActionType.CREATED, "created Queue"),
    UPDATE_QUEUE(true, ActionType.UPDATED, "updated Queue"),
    DELETE_QUEUE(true, ActionType.DELETED, "deleted Queue"),
    MOVE_QUEUE(true, ActionType.UPDATED, "moved Queue"),
    PURGE_QUEUE(true, ActionType.UPDATED, "purged Queue"),
    CREATE_CONSUMER_GROUP(false, ActionType.CREATED, "created ConsumerGroup"),
    UPDATE_CONSUMER_GROUP(false, ActionType.UPDATED, "updated ConsumerGroup"),
    DELETE_CONSUMER_GROUP(false, ActionType.DELETED, "deleted ConsumerGroup");

    private final boolean ofQueue;
    private final ActionType result;
    private final String logText;

    OperationType(boolean ofQueue, ActionType result, String logText) {
        this.ofQueue = ofQueue;
        this.result = result;
        this.logText = logText;
    }

    /** Describes the finished operation in the log of the work request. */
    String logText() {
        return logText;
    }

    /** The work request's entry for its resource, with the action done or in progress. */
    WorkRequestResource resource(String ocid, boolean finished) {
        return new WorkRequestResource(
                ofQueue ? "queue" : "consumergroup",
                finished ? result : ActionType.IN_PROGRESS,
                ocid,
                (ofQueue ? "/queues/" : "/consumerGroups/") + ocid);
    }
}
