package dev.polyqueue.api.aws.sns.subscription.attribute;

/** Whether a subscription gets messages (contract sections 3.3, 3.4). */
public enum SubscriptionStatus {
    /** Its endpoint has not confirmed it yet. */
    PENDING,

    /** The only status in which it gets notifications. */
    CONFIRMED,

    /**
     * Ended by an unsigned request. The API treats it as deleted. It is kept only so that its endpoint can be notified,
     * and can restore it.
     */
    UNSUBSCRIBED
}
