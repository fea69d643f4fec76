package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.preview.BulkPreviewer;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkResult;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

/**
 * @param done messages that were deleted, released, redriven or replayed
 * @param changed messages that were skipped because they were received, deleted or moved after being
 *     selected, or because they are too large for this server. A replay also skips those that another has
 *     sent since, that have a replay in the queue or its dead letters, whose latest replay was removed, or that
 *     would break a FIFO group's order
 * @param withoutSource dead letters that were skipped because there is no queue to return them to
 * @param reasons a sentence for each of those two counts, unless it is 0
 */
@Schema(name = "BulkResult")
record BulkResultView(long done, long changed, long withoutSource, List<String> reasons) {

    static BulkResultView of(BulkAction action, BulkResult result) {
        return new BulkResultView(
                result.done(), result.skipped(), result.withoutSource(), BulkPreviewer.reasons(action, result));
    }
}
