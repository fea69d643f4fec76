package dev.polyqueue.api.mns.json;

import dev.polyqueue.api.mns.Limits;
import jakarta.validation.constraints.Size;
import java.util.List;

/**
 * Several messages for a queue.
 *
 * @param messages each is validated on its own, so that an invalid one does not fail the others
 */
record JsonBatchSendRequest(
        @Size(min = 1, max = Limits.MAX_BATCH_ENTRIES, message = "A batch must have {min} to {max} Messages")
        List<JsonSendRequest> messages) {}
