package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that only archived messages can meet.
 *
 * @param finishedFrom epoch milliseconds, inclusive
 * @param finishedUntil epoch milliseconds, exclusive
 * @param outcome null for any
 */
public record ArchiveCriteria(
        long finishedFrom, long finishedUntil, @Nullable ArchiveOutcome outcome) {

    public static final ArchiveCriteria ANY = new ArchiveCriteria(0, Long.MAX_VALUE, null);
}
