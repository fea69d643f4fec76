package dev.polyqueue.platform.http;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * Discards the unneeded parts of one request body while it arrives, so that the body may be longer than
 * {@link ApiRequest#MAX_BODY_BYTES}. That limit still applies to the parts that are kept.
 */
public interface BodyFilter {

    /** Chooses a filter before the body is read, and so before the API and the caller are known. */
    interface Selector {

        /** Returns a new filter, or null to keep the whole body. */
        @Nullable
        BodyFilter select(HttpServletRequest request);
    }

    /** The limit for the body as it is sent. */
    long maxBytes();

    /**
     * Filters the body's next bytes in place.
     *
     * @return how many bytes are kept. They begin at the offset
     */
    int filter(byte[] bytes, int offset, int count);
}
