package dev.polyqueue.admin.console.task;

import dev.polyqueue.engine.bulk.BulkResult;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * @param done messages that were deleted, released, redriven or replayed
 * @param changed messages that were skipped because they were received, deleted or moved after being
 *     selected, or because they are too large for this server. A replay also skips those that another has
 *     sent since, that have a replay in the queue or its dead letters, whose latest replay was removed, or that
 *     would break a FIFO group's order
 * @param withoutSource dead letters that were skipped because there is no queue to return them to
 */
@Schema(name = "BulkResult")
record BulkResultView(long done, long changed, long withoutSource) {

    static BulkResultView of(BulkResult result) {
        return new BulkResultView(result.done(), result.skipped(), result.withoutSource());
    }
}
