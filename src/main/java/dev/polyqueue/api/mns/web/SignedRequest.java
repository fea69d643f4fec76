package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.error.MnsErrors;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that a signature may cover.
 *
 * @param method such as {@code GET}
 * @param target path and query exactly as on the request line
 * @param resource the path after the endpoint's prefix, see {@link MnsPath#resource}
 * @param query the parameters
 * @param headerNames names of all headers, as sent
 * @param headers returns the value of a header, or null; ignores the case of names
 * @param body empty for none
 */
record SignedRequest(
        String method,
        String target,
        String resource,
        Query query,
        List<String> headerNames,
        UnaryOperator<@Nullable String> headers,
        byte[] body) {

    /** The value of a header; empty if there is none. */
    String header(String name) {
        String value = headers.apply(name);
        return value == null ? "" : value;
    }

    /** The {@code Date} header, or {@code x-mns-date} from clients that cannot set it; empty if both are absent. */
    String date() {
        String date = header("Date");
        return date.isEmpty() ? header("x-mns-date") : date;
    }

    /** @throws MnsException if the date is missing or not like {@code Mon, 30 Nov 2026 17:04:56 GMT} */
    Instant instant() {
        if (date().isEmpty()) {
            throw MnsErrors.missingDate();
        }
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(date(), Instant::from);
        } catch (DateTimeParseException _) {
            throw MnsErrors.invalidDate();
        }
    }

    /** The {@code x-mns-} headers by lower-case name, sorted. */
    Map<String, String> mnsHeaders() {
        Map<String, String> selected = new TreeMap<>();
        for (String name : headerNames) {
            String lower = name.toLowerCase(Locale.ROOT);
            if (lower.startsWith("x-mns-")) {
                selected.put(lower, header(name));
            }
        }
        return selected;
    }
}
