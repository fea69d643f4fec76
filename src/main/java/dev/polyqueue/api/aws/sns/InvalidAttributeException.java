package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.platform.http.ErrorMessages;

/**
 * An invalid topic or subscription attribute, worded as the actions that set an attribute report it (contract section
 * 0).
 */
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

    /** The same error, worded as CreateTopic and Subscribe report it. */
    public AwsException atCreation() {
        return SnsError.invalidParameter("Attributes Reason: " + reason);
    }
}
