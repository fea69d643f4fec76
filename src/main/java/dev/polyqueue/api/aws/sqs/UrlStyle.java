package dev.polyqueue.api.aws.sqs;

/** The formats in which the server returns queue URLs. Requests may use any of them. */
public enum UrlStyle {
    /** {@code http://host:port/<account>/<name>}. */
    PATH,
    /**
     * {@code http://sqs.<region>.host:port/<account>/<name>}; the same as {@link #PATH} if the host is an IP address.
     */
    DOMAIN,
    /** {@code http://host:port/queue/<region>/<account>/<name>}. */
    REGION
}
