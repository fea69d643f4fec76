package dev.polyqueue.engine.topic;

/**
 * The failed attempts of a push so far.
 *
 * @param total all of them
 * @param inProcessing those that ended with {@link AttemptResult.Status#PROCESSING_FAILED}
 */
public record FailureCounts(int total, int inProcessing) {

    public static final FailureCounts NONE = new FailureCounts(0, 0);

    /** The attempts in which the endpoint did not take the message. */
    public int inDelivery() {
        return total - inProcessing;
    }

    FailureCounts plusDeliveryFailure() {
        return new FailureCounts(total + 1, inProcessing);
    }

    FailureCounts plusProcessingFailure() {
        return new FailureCounts(total + 1, inProcessing + 1);
    }
}
