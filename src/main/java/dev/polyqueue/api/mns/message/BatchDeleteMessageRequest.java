package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.xml.XmlRoot;
import jakarta.validation.constraints.Size;
import java.util.List;

/** The receipt handles of the messages to delete. */
@XmlRoot("ReceiptHandles")
record BatchDeleteMessageRequest(
        @Size(
                min = 1,
                max = Limits.MAX_BATCH_ENTRIES,
                message = "A batch must have {min} to {max} ReceiptHandle elements")
        List<String> receiptHandle) {}
