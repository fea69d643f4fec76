package dev.polyqueue.api.oci;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer of an operation.
 *
 * @param body written as JSON without null fields; null for none
 * @param undelivered called if the client disconnected before it received the answer; null if that does not matter
 */
record OciResponse(
        int status,
        Map<String, String> headers,
        @Nullable Object body,
        @Nullable Runnable undelivered) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    static OciResponse ok(Object body) {
        return new OciResponse(200, Map.of(), body, null);
    }

    static OciResponse ok(Object body, Map<String, String> headers) {
        return new OciResponse(200, headers, body, null);
    }

    static OciResponse noContent() {
        return new OciResponse(204, Map.of(), null, null);
    }

    /** 202 with the work request that shows the progress of the operation. */
    static OciResponse accepted(String workRequestId) {
        return new OciResponse(202, Map.of("opc-work-request-id", workRequestId), null, null);
    }

    /** A time in a body: RFC 3339 in UTC with three fraction digits (contract section 1.7). */
    static String time(long epochMillis) {
        return TIME.format(Instant.ofEpochMilli(epochMillis));
    }
}
