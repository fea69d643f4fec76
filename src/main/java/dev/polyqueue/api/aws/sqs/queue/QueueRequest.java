package dev.polyqueue.api.aws.sqs.queue;

import org.jspecify.annotations.Nullable;

/** A request about the queue with a URL. If that queue cannot be used, this is reported before any invalid parameter. */
public interface QueueRequest {

    /** Null or empty if the request was sent to the URL of the queue. */
    @Nullable
    String queueUrl();
}
