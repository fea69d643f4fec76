package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.batch.BatchResultErrorEntry;
import java.util.List;

record ChangeMessageVisibilityBatchResult(
        @QueryName("ChangeMessageVisibilityBatchResultEntry")
        List<ChangeMessageVisibilityBatchResultEntry> successful,

        @QueryName("BatchResultErrorEntry") List<BatchResultErrorEntry> failed) {}
