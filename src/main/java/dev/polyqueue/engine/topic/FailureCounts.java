package dev.polyqueue.engine.topic;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The failed attempts of a push so far.
 *
 * @param total all of them
 * @param inProcessing those that ended with {@link AttemptResult.Status#PROCESSING_FAILED}
 * @param lastError the beginning of the latest one's reason; null if it is unknown
 */
public record FailureCounts(
        int total, int inProcessing, @Nullable String lastError) {

    public static final FailureCounts NONE = new FailureCounts(0, 0, null);

    private static final int MAX_ERROR_LENGTH = 256;

    /** The attempts in which the endpoint did not take the message. */
    public int inDelivery() {
        return total - inProcessing;
    }

    FailureCounts plusDeliveryFailure(@Nullable String reason) {
        return new FailureCounts(total + 1, inProcessing, storable(reason));
    }

    FailureCounts plusProcessingFailure(@Nullable String reason) {
        return new FailureCounts(total + 1, inProcessing + 1, storable(reason));
    }

    /** A reason can quote an endpoint's answer, and PostgreSQL refuses NUL in a text. */
    private static @Nullable String storable(@Nullable String reason) {
        return reason == null
                ? null
                : StringUtils.truncate(reason, MAX_ERROR_LENGTH).replace('\0', ' ');
    }
}
