package dev.polyqueue.api.oci.workrequest;

/**
 * A deleted resource, as recorded in the work request of its deletion.
 *
 * @param resourceId the OCID of the queue or consumer group
 * @param lastState as given to {@link OciWorkRequestService#recordDeletion}
 */
public record Deletion(String resourceId, String lastState) {}
