package dev.polyqueue.api.aws.lambda.invoke;

/**
 * The outcome of an invocation (contract section 2.2).
 *
 * @param reason why it failed, in one line of bounded length that may quote the endpoint; empty for a success
 * @param body the decoded answer of a success, of up to 6 MiB, so it should not be kept; otherwise empty
 * @param unanswered whether the endpoint closed the connection without responding. Either the event crashed the
 *     function, or a proxy has no function behind it
 * @param timedOut whether the function has used up its time without a result
 */
public record Outcome(Kind kind, String reason, byte[] body, boolean unanswered, boolean timedOut) {

    /** The rows of the table in section 2.2. */
    public enum Kind {
        SUCCESS,
        /** The endpoint works, and reports that the function failed. */
        FUNCTION_ERROR,
        /** The function may have run, but the endpoint gave neither its result nor its error. */
        ENDPOINT_ERROR,
        /** The function has not run. */
        NOT_REACHED,
        /** The endpoint has answered 404. */
        UNKNOWN_FUNCTION;

        public boolean hasReachedFunction() {
            return this == SUCCESS || this == FUNCTION_ERROR || this == ENDPOINT_ERROR;
        }
    }
}
