package dev.polyqueue.api.oci.workrequest;

/**
 * An operation that has been accepted.
 *
 * @param id the OCID of the work request
 * @param account the account that owns the queue, and whose clock applies
 * @param acceptedAt epoch milliseconds
 * @param finishedAt epoch milliseconds; may be in the future
 */
public record Work(String id, String account, OperationType operation, long acceptedAt, long finishedAt) {

    /** Whether the work is finished as soon as it is accepted, so that clients never see it in progress. */
    public boolean isImmediate() {
        return finishedAt <= acceptedAt;
    }

    /** The same work without the configured delay. */
    public Work immediately() {
        return new Work(id, account, operation, acceptedAt, acceptedAt);
    }
}
