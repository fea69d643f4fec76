package dev.polyqueue.api.oci.workrequest;

/** The effect of a work request on its resource. */
enum ActionType {
    CREATED,
    UPDATED,
    DELETED,
    IN_PROGRESS
}
