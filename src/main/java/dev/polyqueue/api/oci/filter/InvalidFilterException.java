package dev.polyqueue.api.oci.filter;

/** Thrown for an invalid filter, with a message for its author. Has no stack trace, because it is not a bug. */
public final class InvalidFilterException extends RuntimeException {

    private final int column;

    InvalidFilterException(int column, String reason) {
        super("Invalid filter at column " + column + ": " + reason, null, false, false);
        this.column = column;
    }

    /** The position of the error in code points, starting at 1; the end of the filter is one past its length. */
    public int column() {
        return column;
    }
}
