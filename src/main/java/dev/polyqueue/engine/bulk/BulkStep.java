package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.search.MessagePosition;
import java.util.List;

/**
 * The outcome of one step of a bulk action.
 *
 * @param done the messages that were deleted, released or redriven
 * @param moved those of them that are in another queue now
 */
record BulkStep(List<? extends MessagePosition> done, List<Moved> moved, BulkResult result) {}
