package dev.polyqueue.api.aws.sqs.message;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parameters of a message that is sent, alone or in a batch. */
interface MessageParameters {

    /** Null or empty only in an invalid entry of a batch. */
    @Nullable
    String messageBody();

    /** Null for the queue's delay. */
    @Nullable
    Integer delaySeconds();

    @Nullable
    String messageGroupId();

    @Nullable
    String messageDeduplicationId();

    Map<String, MessageAttributeValue> messageAttributes();

    Map<String, MessageAttributeValue> messageSystemAttributes();
}
