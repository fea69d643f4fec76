package dev.polyqueue.api.aws.sqs.batch;

/**
 * An entry of a batch request. The class name must be the query protocol's name for the entries, because errors quote
 * it.
 */
public interface BatchRequestEntry {

    /** Identifies the entry in the result. */
    String id();
}
