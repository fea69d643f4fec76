package dev.polyqueue.admin.console.task;

import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.queue.Queue;

/**
 * Decides which of its matches a task leaves out, because the user has not asked for such messages.
 *
 * @param searched what the user searched for
 */
record TaskScope(Queue queue, BulkAction action, SearchCriteria searched) {

    enum Verdict {
        SELECT,
        /** Left to its consumer, and counted as skipped. */
        SKIP,
        IGNORE
    }

    /** @param now the time on the account's clock */
    Verdict verdictOn(FoundMessage found, long now) {
        return switch (found.state(queue, now)) {
            case VISIBLE -> action == BulkAction.RELEASE ? Verdict.IGNORE : Verdict.SELECT;
            case IN_FLIGHT -> isWantedInFlight() ? Verdict.SELECT : Verdict.SKIP;
            case EXPIRED ->
                action == BulkAction.RELEASE || action == BulkAction.REDRIVE ? Verdict.IGNORE : Verdict.SELECT;
            case ARCHIVED -> wouldUndoRemoval(found) ? Verdict.IGNORE : Verdict.SELECT;
            case DELAYED, ANY -> Verdict.SELECT;
        };
    }

    /** A redrive never takes a selected message from its consumer. */
    private boolean isWantedInFlight() {
        return action == BulkAction.SELECT
                || action == BulkAction.RELEASE
                || (action == BulkAction.DELETE && searched.state() == MessageState.IN_FLIGHT);
    }

    /** An operator has deleted or replaced such a message on purpose, so it is replayed only if asked for. */
    private boolean wouldUndoRemoval(FoundMessage found) {
        return action == BulkAction.REPLAY && found.outcome() == ArchiveOutcome.REMOVED && !includesRemoved();
    }

    boolean includesRemoved() {
        return searched.archive().outcome() == ArchiveOutcome.REMOVED;
    }
}
