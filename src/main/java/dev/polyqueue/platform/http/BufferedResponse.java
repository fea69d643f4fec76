package dev.polyqueue.platform.http;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.util.ContentCachingResponseWrapper;

/** Collects a response in memory, including the errors and redirects that Tomcat would write with a blocking call. */
final class BufferedResponse extends ContentCachingResponseWrapper {

    BufferedResponse(HttpServletResponse response) {
        super(response);
    }

    @Override
    public void sendError(int status) throws IOException {
        sendError(status, null);
    }

    /** @param message not sent, because Spring's messages name Java types */
    @Override
    public void sendError(int status, @Nullable String message) throws IOException {
        resetBuffer();
        Problem.of(status).writeTo(this);
    }

    @Override
    public void sendRedirect(String location) {
        sendRedirect(location, SC_FOUND, true);
    }

    @Override
    public void sendRedirect(String location, int status) {
        sendRedirect(location, status, true);
    }

    @Override
    public void sendRedirect(String location, boolean clearBuffer) {
        sendRedirect(location, SC_FOUND, clearBuffer);
    }

    @Override
    public void sendRedirect(String location, int status, boolean clearBuffer) {
        if (clearBuffer) {
            resetBuffer();
        }
        setStatus(status);
        setHeader(HttpHeaders.LOCATION, location);
    }

    /** Returns status and body, and frees the buffer. The headers have gone to the container's response already. */
    ApiResponse collect() {
        ApiResponse collected = new ApiResponse().status(getStatus()).body(getContentAsByteArray());
        resetBuffer();
        return collected;
    }
}
