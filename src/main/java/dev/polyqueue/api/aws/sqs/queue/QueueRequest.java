package dev.polyqueue.api.aws.sqs.queue;

import org.jspecify.annotations.Nullable;

/** A request that names its queue by URL. A missing or forbidden queue is reported before any invalid parameter. */
public interface QueueRequest {

    /** Null or empty if the request was sent to the URL of the queue. */
    @Nullable
    String queueUrl();
}
