package dev.polyqueue.api.mns.json;

import dev.polyqueue.api.mns.message.PeekedMessage;
import java.util.List;

/** One to 16 messages that can be received. */
record JsonBatchPeekResponse(List<JsonPeekedMessage> messages) {

    static JsonBatchPeekResponse of(List<PeekedMessage> peeked) {
        return new JsonBatchPeekResponse(
                peeked.stream().map(JsonPeekedMessage::of).toList());
    }
}
