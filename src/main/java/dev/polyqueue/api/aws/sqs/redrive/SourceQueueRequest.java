package dev.polyqueue.api.aws.sqs.redrive;

/** A request about the queue with an ARN. If that queue cannot be used, this is reported before any invalid parameter. */
public interface SourceQueueRequest {

    /** The name of the parameter. */
    String SOURCE_ARN = "SourceArn";

    String sourceArn();
}
