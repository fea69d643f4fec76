package dev.polyqueue.api.aws.sqs.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.engine.message.SentMessage;
import org.jspecify.annotations.Nullable;

/** @param sequenceNumber only in a FIFO queue */
record SendMessageBatchResultEntry(
        String id,
        String messageId,
        @JsonProperty("MD5OfMessageBody") String md5OfMessageBody,
        @JsonProperty("MD5OfMessageAttributes") @Nullable String md5OfMessageAttributes,

        @JsonProperty("MD5OfMessageSystemAttributes") @Nullable
        String md5OfMessageSystemAttributes,

        @Nullable String sequenceNumber) {

    static SendMessageBatchResultEntry of(String id, CheckedMessage message, SentMessage sent) {
        return new SendMessageBatchResultEntry(
                id,
                MessageIds.messageId(sent.id()),
                message.bodyDigest(),
                message.attributesDigest(),
                message.systemDigest(),
                sent.sequence() == 0 ? null : MessageIds.sequenceNumber(sent.sequence()));
    }
}
