package dev.polyqueue.api.aws.filter;

/** A pattern is malformed or too large. Each API words its own error around the reason. */
public final class InvalidPatternException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String reason;

    public InvalidPatternException(String reason) {
        super(reason);
        this.reason = reason;
    }

    public static InvalidPatternException tooComplex() {
        return new InvalidPatternException("Filter policy is too complex");
    }

    /** A text without a final period, such as those of SNS contract section 6.2. */
    public String reason() {
        return reason;
    }
}
