package dev.polyqueue.api.oci.resource;

/** The states of queues and consumer groups. */
public enum LifecycleState {
    CREATING,
    UPDATING,
    ACTIVE,
    DELETING,
    DELETED,
    FAILED,
    INACTIVE
}
