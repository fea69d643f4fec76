package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.platform.web.ErrorMessages;

/** A bad attribute of a topic or a subscription, in the words of the actions that set one (contract section 0). */
public final class InvalidAttributeException extends AwsException {

    private final String reason;

    InvalidAttributeException(String reason) {
        super(SnsError.invalidParameter(reason));
        this.reason = ErrorMessages.abbreviate(reason);
    }

    /** The text without its prefix. */
    public String reason() {
        return reason;
    }

    /** The same error in the words of CreateTopic and Subscribe. */
    public AwsException atCreation() {
        return SnsError.invalidParameter("Attributes Reason: " + reason);
    }
}
