package dev.polyqueue.engine.workrequest;

/**
 * A resource that an API still shows after its deletion. It is kept as long as the work request of the deletion.
 *
 * @param id the API's ID, which is unique within the account and the kind
 * @param queueId the API's ID for the resource's queue
 * @param owner as in {@link WorkRequest}
 * @param createdAt epoch milliseconds
 * @param lastState a text that only the API interprets
 */
public record DeletedResource(
        Kind kind,
        String id,
        String queueId,
        String region,
        String owner,
        String name,
        long createdAt,
        String lastState) {

    /** What was deleted. */
    public enum Kind {
        QUEUE,
        CONSUMER_GROUP
    }
}
