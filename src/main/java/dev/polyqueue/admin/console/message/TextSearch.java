package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds a text in a message body, including inside Base64, envelopes and JSON escapes. */
public final class TextSearch {

    /** Compiling a literal pattern takes quadratic time in its length. */
    private static final int MAX_CHARS = 4_096;

    private static final int CHARACTERS_BEFORE = 60;
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-fA-F]{4})|([\"/\\\\]))");

    private final Pattern pattern;

    private TextSearch(String text, int flags) {
        if (text.length() > MAX_CHARS) {
            throw new InvalidRequestException("The search text must not be longer than " + MAX_CHARS + " characters");
        }
        this.pattern = Pattern.compile(text, Pattern.LITERAL | flags);
    }

    public static TextSearch exactly(String text) {
        return new TextSearch(text, 0);
    }

    public static TextSearch ignoringCase(String text) {
        return new TextSearch(text, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    public boolean isIn(byte[] body) {
        return excerpt(body) != null;
    }

    /** Returns the text around the match in the innermost layer that has one; null if there is no match. */
    @Nullable
    public String excerpt(byte[] body) {
        List<String> layers = MessageBodies.layers(body);
        for (String layer : layers.reversed()) {
            String found = around(layer);
            if (found == null && layer.indexOf('\\') >= 0) {
                found = around(unescaped(layer));
            }
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private @Nullable String around(String text) {
        Matcher match = pattern.matcher(text);
        if (!match.find()) {
            return null;
        }
        int start = Math.max(0, match.start() - CHARACTERS_BEFORE);
        start += start > 0 && Character.isLowSurrogate(text.charAt(start)) ? 1 : 0;
        return (start > 0 ? "…" : "") + MessageView.truncate(text.substring(start), MessageView.PREVIEW_LENGTH);
    }

    private static String unescaped(String json) {
        return ESCAPE.matcher(json)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) == null
                                ? escape.group(2)
                                : String.valueOf((char) Integer.parseInt(escape.group(1), 16))));
    }
}
