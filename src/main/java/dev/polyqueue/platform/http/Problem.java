package dev.polyqueue.platform.http;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * An error of the server's own endpoints, such as {@code {"code":"NotFound","message":"Not Found","status":404}}. The APIs have their
 * own formats.
 *
 * @param code a name for programs
 * @param message what is wrong, and how to correct it
 * @param status the HTTP status, at least 400
 */
public record Problem(String code, String message, int status) {

    private static final String MALFORMED = "The request is not valid HTTP, or its URL and headers are too long. "
            + "Special characters in a URL must be percent-encoded. Send long parameters in the body";

    public static Problem of(int status, String code, String message) {
        return new Problem(code, message, status);
    }

    /** For an error of which only the status is known. */
    public static Problem of(int status) {
        HttpStatus known = HttpStatus.resolve(status);
        String reason = known == null ? "Error" : known.getReasonPhrase();
        return of(status, reason.replaceAll("[^A-Za-z]", ""), status == 400 ? MALFORMED : reason);
    }

    /** Writes status and body, for filters. Controllers throw {@link InvalidRequestException}. */
    public void writeTo(HttpServletResponse response) throws IOException {
        byte[] body = JsonMapper.shared().writeValueAsBytes(this);
        response.setStatus(status);
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
