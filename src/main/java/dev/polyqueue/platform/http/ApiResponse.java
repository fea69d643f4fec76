package dev.polyqueue.platform.http;

import jakarta.servlet.http.HttpServletResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** A response as it goes on the wire, while an API puts it together. */
public final class ApiResponse {

    private static final byte[] EMPTY = {};

    private final Map<String, String> headers = new LinkedHashMap<>();
    private int status = HttpServletResponse.SC_OK;
    private byte[] body = EMPTY;

    public ApiResponse() {}

    public int status() {
        return status;
    }

    public ApiResponse status(int code) {
        status = code;
        return this;
    }

    /** Sets a header. Over HTTP/1.1, its name keeps its case. */
    public ApiResponse header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    @Nullable
    String header(String name) {
        return headers.get(name);
    }

    public ApiResponse contentType(String type) {
        return header(HttpHeaders.CONTENT_TYPE, type);
    }

    /** @param bytes not copied, so the caller must not change them afterwards */
    public ApiResponse body(byte[] bytes) {
        body = bytes;
        return this;
    }

    byte[] bytes() {
        return body;
    }

    void writeHead(HttpServletResponse to) {
        to.setStatus(status);
        headers.forEach(to::setHeader);
        if (status != HttpServletResponse.SC_NO_CONTENT && status != HttpServletResponse.SC_NOT_MODIFIED) {
            to.setContentLength(body.length);
        }
    }
}
