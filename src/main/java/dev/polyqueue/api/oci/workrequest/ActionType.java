package dev.polyqueue.api.oci.workrequest;

/** What a work request has done to its resource. */
enum ActionType {
    CREATED,
    UPDATED,
    DELETED,
    IN_PROGRESS
}
