package dev.polyqueue.platform.web;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.springframework.http.HttpStatus;

/**
 * The format in which a dialect reports errors that the server detects before the dialect sees the request. A dialect whose
 * clients understand only its own errors registers one as a bean.
 */
public interface ErrorFormat {

    /** Whether a request is for this dialect. The server may not have read all of it. */
    boolean fits(ApiRequest request);

    /**
     * Creates the response.
     *
     * @param status the status that the server would answer with, at least 400
     */
    Report report(ApiRequest request, int status);

    /**
     * A complete response.
     *
     * @param status at least 400
     */
    record Report(int status, String contentType, Map<String, String> headers, byte[] body) {

        private static final String MALFORMED = "The request is not valid HTTP, or its URL and headers are too long. "
                + "Special characters in a URL must be percent-encoded. Send long parameters in the body";

        /** The response to requests that are for no dialect, such as {@code {"code":"NotFound","message":"Not Found","status":404}}. */
        public static Report json(int status) {
            HttpStatus known = HttpStatus.resolve(status);
            String error = known == null ? "Error" : known.getReasonPhrase();
            String code = error.replaceAll("[^A-Za-z]", "");
            String message = status == 400 ? MALFORMED : error;
            return json(status, code, message);
        }

        /** @param message needs no escapes in JSON */
        public static Report json(int status, String code, String message) {
            String body = "{\"code\":\"%s\",\"message\":\"%s\",\"status\":%d}".formatted(code, message, status);
            return new Report(status, "application/json", Map.of(), body.getBytes(StandardCharsets.UTF_8));
        }

        /** Writes status, headers and body. */
        public void writeTo(jakarta.servlet.http.HttpServletResponse response) throws java.io.IOException {
            response.setStatus(status);
            headers.forEach(response::setHeader);
            response.setContentType(contentType);
            response.setContentLength(body.length);
            response.getOutputStream().write(body);
        }

        /** The same response with other headers. */
        public Report withHeaders(Map<String, String> others) {
            return new Report(status, contentType, others, body);
        }
    }
}
