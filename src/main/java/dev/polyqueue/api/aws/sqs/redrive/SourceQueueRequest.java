package dev.polyqueue.api.aws.sqs.redrive;

/** A request that names its queue by ARN. A missing or forbidden queue is reported before any invalid parameter. */
public interface SourceQueueRequest {

    /** The name of the parameter. */
    String SOURCE_ARN = "SourceArn";

    String sourceArn();
}
