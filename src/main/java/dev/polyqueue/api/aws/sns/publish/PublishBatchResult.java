package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.BatchResultErrorEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

record PublishBatchResult(List<Entry> successful, List<BatchResultErrorEntry> failed) {

    /** @param sequenceNumber only from a FIFO topic */
    record Entry(String id, String messageId, @Nullable String sequenceNumber) {}
}
