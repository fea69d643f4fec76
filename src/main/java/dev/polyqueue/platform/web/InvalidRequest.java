package dev.polyqueue.platform.web;

/** A request to the server's own API that cannot be served as it is. Nothing was changed. The text says how to correct it. */
public final class InvalidRequest extends RuntimeException {

    private final int status;
    private final String code;

    public InvalidRequest(String text) {
        this(400, "InvalidRequest", text);
    }

    private InvalidRequest(int status, String code, String text) {
        super(ErrorMessages.abbreviate(text), null, false, false);
        this.status = status;
        this.code = code;
    }

    /** The request names something that does not exist. */
    public static InvalidRequest notFound(String text) {
        return new InvalidRequest(404, "NotFound", text);
    }

    /** The request does not fit the present state. */
    public static InvalidRequest conflict(String text) {
        return new InvalidRequest(409, "Conflict", text);
    }

    /** An API refuses what is to be done with one of its queues. */
    public static InvalidRequest refused(int status, String code, String text) {
        return new InvalidRequest(status, code, text);
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }
}
