package dev.polyqueue.api.aws.protocol;

import org.jspecify.annotations.Nullable;

/** Writes results and errors in one of the wire protocols. */
public interface Protocol {

    String contentType();

    /** @param result a record, or null if the action has no output */
    byte[] result(String action, @Nullable Object result, String requestId);

    byte[] error(ErrorResponse error, String requestId);
}
