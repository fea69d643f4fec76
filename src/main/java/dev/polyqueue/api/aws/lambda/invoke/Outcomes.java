package dev.polyqueue.api.aws.lambda.invoke;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.invoke.Outcome.Kind;
import dev.polyqueue.platform.push.PushResponse;
import dev.polyqueue.platform.push.PushResponse.Ending;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/** The table of contract section 2.2. */
final class Outcomes {

    private static final int MAX_REASON_LENGTH = 500;
    private static final String FUNCTION_ERROR_HEADER = "X-Amz-Function-Error";
    private static final String EMULATOR_TIMEOUT = "Task timed out after";
    private static final String SAM_SERVER = "Werkzeug";
    private static final Pattern MARKUP = Pattern.compile("\\uFEFF?\\s*<");
    private static final Pattern HTML_TAG = Pattern.compile("(?i)<(!doctype\\s+html|html|head|body)[\\s>]");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]+");

    /** Control characters that no text has, according to the MIME Sniffing Standard. */
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\x0B\\x0E-\\x1A\\x1C-\\x1F]");

    /** The statuses with which endpoints report a handler's error (contract section 2.1). */
    private static final Set<Integer> REPORTING_STATUSES = Set.of(200, 500);

    private Outcomes() {}

    /**
     * @param sent whether the whole event has been written
     * @param isUp whether the endpoint has answered an earlier event
     */
    static Outcome of(Endpoint endpoint, PushResponse response, boolean sent, boolean isUp) {
        String url = endpoint.urlWithoutSecrets();
        int status = response.status();
        if (response.ending() == Ending.NOT_CONNECTED) {
            return failure(Kind.NOT_REACHED, "cannot reach " + url + ": " + response.failure());
        }
        if (response.ending() == Ending.CLOSED && status == 0) {
            String reason = isUp
                    ? "incomplete response: " + response.failure()
                    : "cannot reach " + url + ": it closed the connection without responding";
            return new Outcome(
                    isUp ? Kind.ENDPOINT_ERROR : Kind.NOT_REACHED, oneLine(reason), new byte[0], true, false);
        }
        if (status == HttpStatus.TOO_MANY_REQUESTS.value()) {
            return failure(Kind.NOT_REACHED, url + " is throttling: it returned status 429");
        }
        if (status == HttpStatus.SERVICE_UNAVAILABLE.value()) {
            return failure(Kind.NOT_REACHED, url + " is unavailable: it returned status 503");
        }
        if (status == HttpStatus.NOT_FOUND.value()) {
            return failure(
                    Kind.UNKNOWN_FUNCTION,
                    "no function at " + url
                            + ": it returned status 404. The Runtime Interface Emulator accepts only the name \"function\"");
        }
        if (response.failure() != null) {
            return failure(Kind.ENDPOINT_ERROR, "incomplete response: " + response.failure());
        }
        try {
            return judge(endpoint, response, AnswerDecoder.decode(response), sent);
        } catch (IOException | IllegalArgumentException undecodable) {
            String why = Objects.requireNonNullElse(undecodable.getMessage(), "it is cut off");
            return failure(Kind.ENDPOINT_ERROR, "cannot decode the response with status " + status + ": " + why);
        }
    }

    static Outcome timedOut(Endpoint endpoint) {
        return timeout("no response within the function's Timeout of "
                + endpoint.timeout().toMillis() + " ms");
    }

    private static Outcome judge(Endpoint endpoint, PushResponse response, byte[] body, boolean sent) {
        String start = new String(body, 0, Math.min(body.length, MAX_REASON_LENGTH), StandardCharsets.UTF_8);
        Optional<String> error = reportedError(response, body, start);
        int status = response.status();
        Kind kind =
                error.isPresent() && REPORTING_STATUSES.contains(status) ? Kind.FUNCTION_ERROR : Kind.ENDPOINT_ERROR;
        if (status != HttpStatus.OK.value()) {
            return failure(kind, "the endpoint returned status " + status + quote(error.orElse(start)));
        }
        boolean sam = response.headers().getOrDefault(HttpHeaders.SERVER, "").startsWith(SAM_SERVER);
        if (error.isEmpty() && start.isEmpty() && sam && !endpoint.allowEmptyAnswer()) {
            return timeout("the response is empty, which is how SAM reports a timeout or a lost container. If the"
                    + " handler returns nothing, declare the function with allowEmptyAnswer: true");
        }
        return error.or(() -> whyNotAResult(endpoint, response, start, sent))
                .map(reason -> failure(kind, reason))
                .orElseGet(() -> new Outcome(Kind.SUCCESS, "", body, false, false));
    }

    private static Optional<String> reportedError(PushResponse response, byte[] body, String start) {
        Optional<String> error = ErrorObject.describe(body);
        if (error.isPresent()) {
            return error.map(text -> text.isBlank() ? "the function reported an error" : text);
        }
        if (response.headers().containsKey(FUNCTION_ERROR_HEADER)) {
            return Optional.of("the function reported an error" + quote(start));
        }
        return start.startsWith(EMULATOR_TIMEOUT) ? Optional.of(start) : Optional.empty();
    }

    private static Optional<String> whyNotAResult(
            Endpoint endpoint, PushResponse response, String start, boolean sent) {
        if (BINARY.matcher(start).find()) {
            return Optional.of("cannot decode the response: it is not text");
        }
        if (isHtml(response, start)) {
            return Optional.of(endpoint.urlWithoutSecrets() + " returned an HTML page instead of a function's result."
                    + " Check the endpoint's port and path" + quote(start));
        }
        return sent ? Optional.empty() : Optional.of("the endpoint responded before it had read the event");
    }

    private static String quote(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    /** The content type alone proves nothing, because web frameworks give it to any text. */
    private static boolean isHtml(PushResponse response, String start) {
        String type = response.headers().getOrDefault(HttpHeaders.CONTENT_TYPE, "");
        return MARKUP.matcher(start).lookingAt()
                && (type.toLowerCase(Locale.ROOT).contains("html")
                        || HTML_TAG.matcher(start).find());
    }

    private static Outcome failure(Kind kind, String reason) {
        return new Outcome(kind, oneLine(reason), new byte[0], false, false);
    }

    private static Outcome timeout(String reason) {
        return new Outcome(Kind.ENDPOINT_ERROR, reason, new byte[0], false, true);
    }

    private static String oneLine(String reason) {
        return UNPRINTABLE
                .matcher(StringUtils.abbreviate(reason, MAX_REASON_LENGTH))
                .replaceAll(" ")
                .strip();
    }
}
