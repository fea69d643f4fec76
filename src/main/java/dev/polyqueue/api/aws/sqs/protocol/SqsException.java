package dev.polyqueue.api.aws.sqs.protocol;

import dev.polyqueue.api.aws.sqs.protocol.SqsError.Shape;

/** An error that is returned to the client. It has no stack trace, because it is a normal answer and not a bug. */
public class SqsException extends RuntimeException {

    private final Shape shape;
    private final String text;

    public SqsException(Shape shape, String text) {
        super(text, null, false, false);
        this.shape = shape;
        this.text = text;
    }

    /** For subclasses that carry more data, but produce the same response. */
    protected SqsException(SqsException answer) {
        this(answer.shape, answer.text);
    }

    public Shape shape() {
        return shape;
    }

    @Override
    public String getMessage() {
        return text;
    }

    /** The text in the query protocol, which differs for one error (contract section 1.7). */
    String queryText() {
        return shape == Shape.QUEUE_DOES_NOT_EXIST ? "The specified queue does not exist for this wsdl version." : text;
    }
}
