package dev.polyqueue.api.aws.sqs.web;

/** Thrown when a request in the query protocol names no action. */
final class MissingActionException extends RuntimeException {

    MissingActionException() {
        super("The request names no action", null, false, false);
    }
}
