package dev.polyqueue.api.oci.workrequest;

import dev.polyqueue.api.oci.Ocid;

/**
 * A resource that does not exist yet.
 *
 * @param queueName the display name of the queue, or of the consumer group's queue
 */
public record NewResource(Ocid ocid, String compartment, String queueName) {}
