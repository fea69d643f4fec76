package dev.polyqueue.api.aws.error;

/** An error that is returned to the client. It has no stack trace, because it is a normal response and not a bug. */
public class AwsException extends RuntimeException {

    private final ErrorShape shape;
    private final String text;

    public AwsException(ErrorShape shape, String text) {
        super(text, null, false, false);
        this.shape = shape;
        this.text = text;
    }

    /** For subclasses that carry more data, but produce the same response. */
    protected AwsException(AwsException error) {
        this(error.shape, error.text);
    }

    public ErrorShape shape() {
        return shape;
    }

    @Override
    public String getMessage() {
        return text;
    }
}
