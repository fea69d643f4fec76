package dev.polyqueue.api.aws.policy;

/** The result of evaluating a policy for a request. */
public enum Decision {
    ALLOW,
    DENY,
    /** No statement applies. */
    NONE
}
