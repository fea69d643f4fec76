package dev.polyqueue.api.aws.sns.http;

/** An invalid delivery policy. The message is the reason, which follows {@code DeliveryPolicy: } in the API error. */
public final class InvalidDeliveryPolicyException extends RuntimeException {

    InvalidDeliveryPolicyException(String reason) {
        super(reason, null, false, false);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
