package dev.polyqueue.api.mns.json;

import dev.polyqueue.api.mns.Limits;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Size;
import java.util.List;

/** The receipt handles of the messages to delete. */
record JsonBatchDeleteRequest(
        @NotEmpty(message = JsonBatchDeleteRequest.RULE)
        @Size(max = Limits.MAX_BATCH_ENTRIES, message = JsonBatchDeleteRequest.RULE)
        List<String> receiptHandles) {

    private static final String RULE = "A batch must have 1 to " + Limits.MAX_BATCH_ENTRIES + " ReceiptHandles";
}
