package dev.polyqueue.engine.bulk;

/**
 * The outcome of a bulk action, in numbers of messages.
 *
 * @param skipped messages that were left alone, for example because they were received after being selected
 * @param withoutSource dead letters that have no queue to return to, which do not count as {@code skipped}
 */
public record BulkResult(long done, long skipped, long withoutSource) {

    public static final BulkResult NOTHING = new BulkResult(0, 0, 0);

    /** The number of processed messages. */
    public long total() {
        return done + skipped + withoutSource;
    }

    public BulkResult plus(BulkResult other) {
        return new BulkResult(done + other.done, skipped + other.skipped, withoutSource + other.withoutSource);
    }
}
