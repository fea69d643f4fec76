package dev.polyqueue.api.mns.json;

import dev.polyqueue.api.mns.message.ReceivedMessage;
import java.util.List;

/** One to 16 messages that are now hidden from other consumers. */
record JsonBatchReceiveResponse(List<JsonReceivedMessage> messages) {

    static JsonBatchReceiveResponse of(List<ReceivedMessage> received) {
        return new JsonBatchReceiveResponse(
                received.stream().map(JsonReceivedMessage::of).toList());
    }
}
