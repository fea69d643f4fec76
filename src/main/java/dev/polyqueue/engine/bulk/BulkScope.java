package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;

/**
 * Which of the chosen messages the user means.
 *
 * @param isByKeys whether each was chosen by itself, and so is meant in any state
 * @param includesInFlight whether a delete takes messages from their consumers
 * @param includesRemoved whether a replay sends messages that an operator has removed
 * @param skipsReplayed whether a replay leaves out all that have been replayed before
 */
public record BulkScope(boolean isByKeys, boolean includesInFlight, boolean includesRemoved, boolean skipsReplayed) {

    static final BulkScope KEYS = new BulkScope(true, true, true, false);

    /** The matches of a search, which must ask for the messages that an action would rather spare. */
    public static BulkScope of(SearchCriteria searched, boolean skipsReplayed) {
        return new BulkScope(
                false,
                searched.state() == MessageState.IN_FLIGHT,
                searched.archive().outcome() == ArchiveOutcome.REMOVED,
                skipsReplayed);
    }
}
