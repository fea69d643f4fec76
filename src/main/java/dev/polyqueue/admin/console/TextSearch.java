package dev.polyqueue.admin.console;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A text to find in a body as it is, inside its encodings and envelopes, and behind the escapes of JSON. */
final class TextSearch {

    /** The time to compile a text grows with the square of its length, and the time to find it with its length. */
    private static final int MAX_CHARS = 4_096;

    private static final int CHARACTERS_BEFORE = 60;
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-fA-F]{4})|([\"/\\\\]))");

    private final Pattern pattern;

    private TextSearch(String text, int flags) {
        if (text.length() > MAX_CHARS) {
            throw new InvalidRequestException("A text to search for must not have more than " + MAX_CHARS + " characters");
        }
        this.pattern = Pattern.compile(text, Pattern.LITERAL | flags);
    }

    static TextSearch exactly(String text) {
        return new TextSearch(text, 0);
    }

    static TextSearch inAnyCase(String text) {
        return new TextSearch(text, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    boolean isIn(byte[] body) {
        return excerpt(body) != null;
    }

    /** The innermost layer that has the text, from shortly before it and with an ellipsis if cut there; null if none has it. */
    @Nullable
    String excerpt(byte[] body) {
        List<String> layers = MessageBodies.layers(body);
        for (int i = layers.size() - 1; i >= 0; i--) {
            String layer = layers.get(i);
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
        return (start > 0 ? "…" : "") + MessageView.cut(text.substring(start), MessageView.PREVIEW);
    }

    private static String unescaped(String json) {
        return ESCAPE.matcher(json)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) == null
                                ? escape.group(2)
                                : String.valueOf((char) Integer.parseInt(escape.group(1), 16))));
    }
}
