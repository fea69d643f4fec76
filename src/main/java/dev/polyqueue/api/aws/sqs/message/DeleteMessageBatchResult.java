package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.BatchResultErrorEntry;
import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.List;

record DeleteMessageBatchResult(
        @QueryName("DeleteMessageBatchResultEntry") List<DeleteMessageBatchResultEntry> successful,
        @QueryName("BatchResultErrorEntry") List<BatchResultErrorEntry> failed) {}
