package dev.polyqueue.api.oci.workrequest;

/**
 * What the work request of a deletion remembers.
 *
 * @param resourceId OCID of the queue or consumer group
 * @param lastState as given to {@link OciWorkRequestService#recordDeletion}
 */
public record Deletion(String resourceId, String lastState) {}
