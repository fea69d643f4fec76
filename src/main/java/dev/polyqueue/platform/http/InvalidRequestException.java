package dev.polyqueue.platform.http;

/**
 * A request to the server's own API that cannot be served as it is. Nothing was changed. The text says how to correct
 * it.
 */
public final class InvalidRequestException extends RuntimeException {

    private final int status;
    private final String code;

    public InvalidRequestException(String text) {
        this(400, "InvalidRequest", text);
    }

    private InvalidRequestException(int status, String code, String text) {
        super(ErrorMessages.abbreviate(text), null, false, false);
        this.status = status;
        this.code = code;
    }

    /** The request names something that does not exist. */
    public static InvalidRequestException notFound(String text) {
        return new InvalidRequestException(404, "NotFound", text);
    }

    /** The request does not fit the present state. */
    public static InvalidRequestException conflict(String text) {
        return new InvalidRequestException(409, "Conflict", text);
    }

    /** @param kind such as {@code queue} */
    public static InvalidRequestException alreadyExists(String kind, String name) {
        return new InvalidRequestException("The " + kind + " " + name + " already exists");
    }

    /** A cloud API has refused the operation, with its own status and code. */
    public static InvalidRequestException refused(int status, String code, String text) {
        return new InvalidRequestException(status, code, text);
    }

    public Problem toProblem() {
        return Problem.of(status, code, String.valueOf(getMessage()));
    }
}
