package dev.polyqueue.api.aws.sqs.batch;

/** An entry of a batch request. Its class has the name that the query protocol gives to the entries. */
public interface BatchRequestEntry {

    /** Identifies the entry in the result. */
    String id();
}
