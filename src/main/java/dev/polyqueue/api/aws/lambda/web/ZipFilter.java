package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.platform.http.BodyFilter;
import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * Empties the string {@code ZipFile} in the JSON of CreateFunction and UpdateFunctionCode. Jackson cannot do this: its
 * non-blocking parser collects every string, even one that is skipped.
 */
final class ZipFilter implements BodyFilter {

    /** AWS's limit for these requests, which has room for 50 MiB in base64. */
    static final long MAX_BYTES = 70_167_211;

    private static final String MEMBER = "ZipFile";
    private static final int MISMATCH = -1;
    private static final Pattern PATHS = Pattern.compile("/2015-03-31/functions(/[^/]+/code)?/?");

    private enum State {
        OUTSIDE_STRING,
        IN_STRING,
        AFTER_NAME,
        AFTER_COLON,
        IN_ZIP
    }

    private State state = State.OUTSIDE_STRING;
    private boolean escaped;

    /** How many characters of {@link #MEMBER} the current string has had, or {@link #MISMATCH}. */
    private int matched;

    /** Returns null for other requests, and for a compressed body. */
    static @Nullable BodyFilter select(HttpServletRequest request, AwsSettings settings) {
        String uri = request.getRequestURI();
        if (!uri.contains("/functions") || request.getHeader(HttpHeaders.CONTENT_ENCODING) != null) {
            return null;
        }
        String path =
                LambdaCall.withoutPrefix(uri.substring(request.getContextPath().length()), settings);
        return PATHS.matcher(path).matches() ? new ZipFilter() : null;
    }

    @Override
    public long maxBytes() {
        return MAX_BYTES;
    }

    @Override
    public int filter(byte[] bytes, int offset, int count) {
        int end = offset;
        for (int i = offset; i < offset + count; i++) {
            State before = state;
            state = before == State.IN_STRING || before == State.IN_ZIP ? inString(bytes[i]) : outsideString(bytes[i]);
            if (before != State.IN_ZIP || state != State.IN_ZIP) {
                bytes[end++] = bytes[i];
            }
        }
        return end - offset;
    }

    private State inString(byte next) {
        if (next == '"' && !escaped) {
            return state == State.IN_STRING && matched == MEMBER.length() ? State.AFTER_NAME : State.OUTSIDE_STRING;
        }
        escaped = next == '\\' && !escaped;
        boolean matches = matched != MISMATCH && matched < MEMBER.length() && next == MEMBER.charAt(matched);
        matched = matches ? matched + 1 : MISMATCH;
        return state;
    }

    private State outsideString(byte next) {
        matched = 0;
        return switch (next) {
            case ' ', '\t', '\r', '\n' -> state;
            case ':' -> state == State.AFTER_NAME ? State.AFTER_COLON : State.OUTSIDE_STRING;
            case '"' -> state == State.AFTER_COLON ? State.IN_ZIP : State.IN_STRING;
            default -> State.OUTSIDE_STRING;
        };
    }
}
