package dev.polyqueue.engine.bulk;

/**
 * The outcome of a bulk action, in numbers of messages.
 *
 * @param done messages that were deleted, released, redriven or replayed
 * @param changed messages that were skipped because they were received, deleted or moved after being
 *     selected, or because they are too large for this server. A replay also skips those that another has
 *     sent since, or that have a replay still in the queue
 * @param withoutSource dead letters that were skipped because there is no queue to return them to
 */
public record BulkResult(long done, long changed, long withoutSource) {

    public static final BulkResult NOTHING = new BulkResult(0, 0, 0);

    /** The number of processed messages. */
    public long total() {
        return done + changed + withoutSource;
    }

    public BulkResult plus(BulkResult other) {
        return new BulkResult(done + other.done, changed + other.changed, withoutSource + other.withoutSource);
    }
}
