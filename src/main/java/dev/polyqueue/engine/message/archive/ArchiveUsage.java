package dev.polyqueue.engine.message.archive;

/**
 * What an archive holds.
 *
 * @param period how long its messages are kept, in milliseconds. One that was turned off keeps its last period
 * @param evictedUntil when the newest message finished that was deleted early, to make room; 0 if none was
 * @param droppedFrom when the first message finished that a full disk kept out; 0 if none did
 * @param droppedUntil when the last such message finished
 */
public record ArchiveUsage(
        long messages, long bytes, long period, long evictedUntil, long droppedFrom, long droppedUntil) {

    static ArchiveUsage removing(long messages, long bytes, long evictedUntil) {
        return new ArchiveUsage(-messages, -bytes, 0, evictedUntil, 0, 0);
    }

    /** Whether messages were deleted early that it would still keep at this time. */
    public boolean lacksEvicted(long now) {
        return evictedUntil > Math.max(0, now - period);
    }

    /** Whether a full disk kept messages out that it would still keep at this time. */
    public boolean lacksDropped(long now) {
        return droppedUntil > Math.max(0, now - period);
    }

    /** The usage under a queue's current period, which is 0 if its archive is off. */
    ArchiveUsage under(long currentPeriod) {
        return currentPeriod == 0
                ? this
                : new ArchiveUsage(messages, bytes, currentPeriod, evictedUntil, droppedFrom, droppedUntil);
    }
}
