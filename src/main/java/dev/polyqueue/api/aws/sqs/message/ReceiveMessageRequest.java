package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import java.util.List;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * @param maxNumberOfMessages by default 1
 * @param visibilityTimeout seconds; by default that of the queue
 * @param waitTimeSeconds by default that of the queue
 * @param attributeNames the former name of {@code messageSystemAttributeNames}
 * @param receiveRequestAttemptId ignored by standard queues, even if it is malformed
 */
record ReceiveMessageRequest(
        @Nullable String queueUrl,

        @Range(min = 1, max = 10, message = "MAX_NUMBER_OF_MESSAGES") @Nullable
        Integer maxNumberOfMessages,

        @Range(min = 0, max = SqsVisibilityService.MAX_SECONDS, message = "RECEIVE_VISIBILITY_TIMEOUT") @Nullable
        Integer visibilityTimeout,

        @Range(min = 0, max = 20, message = "WAIT_TIME_SECONDS") @Nullable
        Integer waitTimeSeconds,

        @QueryName("AttributeName") List<String> attributeNames,
        @QueryName("MessageSystemAttributeName") List<String> messageSystemAttributeNames,
        @QueryName("MessageAttributeName") List<String> messageAttributeNames,
        @Nullable String receiveRequestAttemptId)
        implements QueueRequest {}
