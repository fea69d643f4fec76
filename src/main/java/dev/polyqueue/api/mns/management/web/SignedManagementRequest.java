package dev.polyqueue.api.mns.management.web;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that a signature may cover.
 *
 * @param host with its port, as the client wrote it
 * @param path as the client wrote it
 * @param headers returns the value of a header, or null; ignores the case of names
 * @param body empty for none
 */
record SignedManagementRequest(
        String method,
        String host,
        String path,
        Parameters parameters,
        UnaryOperator<@Nullable String> headers,
        byte[] body) {

    /** The value of a header; empty if there is none. */
    String header(String name) {
        String value = name.equals("host") ? host : headers.apply(name);
        return value == null ? "" : value.strip();
    }
}
