package dev.polyqueue.engine.bulk;

/**
 * What became of selected messages.
 *
 * @param done how many were deleted, released or redriven
 * @param changed how many were left alone, because since their selection they were received, released, deleted or
 *     moved, or because they are too large for this server to redrive
 * @param withoutSource how many dead letters were left alone, because there is no queue to return them to
 */
public record BulkResult(long done, long changed, long withoutSource) {

    public static final BulkResult NOTHING = new BulkResult(0, 0, 0);

    /** The number of messages that it is about. */
    public long total() {
        return done + changed + withoutSource;
    }

    public BulkResult plus(BulkResult other) {
        return new BulkResult(done + other.done, changed + other.changed, withoutSource + other.withoutSource);
    }
}
