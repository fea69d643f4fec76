package dev.polyqueue.api.aws.error;

/** A kind of error. SDKs choose their exception class by it. */
public interface ErrorShape {

    /** The {@code __type} in the JSON protocol, with its namespace. */
    String type();

    /** The error code that clients see. */
    String code();

    /** The HTTP status. */
    int status();

    /** Whether the client caused the error. */
    default boolean senderFault() {
        return status() < 500;
    }
}
