package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.search.MessagePosition;
import java.util.List;

/**
 * What was done with the first of some messages.
 *
 * @param done the messages that were deleted, released or redriven
 * @param moved those of them that are in another queue now
 */
record BulkStep(List<MessagePosition> done, List<Moved> moved, BulkResult result) {}
