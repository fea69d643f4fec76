package dev.polyqueue.platform.dispatch;

/** An error of a queue API as its clients see it. Exceptions and the bodies of responses implement it. */
public interface ApiError {

    /** The error code, such as {@code QueueNotExist}. */
    String code();

    /** The text for humans. May quote the request, with its secrets. */
    String message();

    /** Whether the caller is unknown or not allowed, although the status is neither 401 nor 403. */
    default boolean deniesAccess() {
        return false;
    }
}
