package dev.polyqueue.api.aws.sqs.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.engine.message.SentMessage;
import org.jspecify.annotations.Nullable;

/** @param sequenceNumber only in a FIFO queue */
record SendMessageResult(
        String messageId,
        @JsonProperty("MD5OfMessageBody") String md5OfMessageBody,
        @JsonProperty("MD5OfMessageAttributes") @Nullable String md5OfMessageAttributes,

        @JsonProperty("MD5OfMessageSystemAttributes") @Nullable
        String md5OfMessageSystemAttributes,

        @Nullable String sequenceNumber) {

    static SendMessageResult of(CheckedMessage message, SentMessage sent) {
        return new SendMessageResult(
                MessageIds.messageId(sent.id()),
                message.bodyDigest(),
                message.attributesDigest(),
                message.systemDigest(),
                sent.sequence() == 0 ? null : MessageIds.sequenceNumber(sent.sequence()));
    }
}
