package dev.polyqueue.platform.yaml;

import java.io.IOException;
import java.io.Writer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Bounds the JSON that a file's values become. It can be far larger than the file, because aliases and references
 * repeat a value, and escaping makes a control character six times as long.
 */
public final class JsonSize {

    private static final int UNICODE_ESCAPE_LENGTH = 6;

    private JsonSize() {}

    /** The most characters that a text takes between the quotation marks of a JSON string. */
    public static long of(String text) {
        long size = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            size += "\"\\\n".indexOf(next) >= 0 ? 2 : next < ' ' ? UNICODE_ESCAPE_LENGTH : 1;
        }
        return size;
    }

    /** Writes a value as JSON. Stops and returns null as soon as it is too long or nested too deeply. */
    public static @Nullable String writeAtMost(int maxChars, @Nullable Object value) {
        BoundedWriter json = new BoundedWriter(maxChars);
        try {
            JsonMapper.shared().writeValue(json, value);
            return json.text.toString();
        } catch (JacksonException failure) {
            if (json.isFull || failure instanceof StreamConstraintsException) {
                return null;
            }
            throw failure;
        }
    }

    private static final class BoundedWriter extends Writer {

        private final StringBuilder text = new StringBuilder();
        private final int maxChars;
        private boolean isFull;

        BoundedWriter(int maxChars) {
            this.maxChars = maxChars;
        }

        @Override
        public void write(char[] characters, int offset, int length) throws IOException {
            if (length > maxChars - text.length()) {
                isFull = true;
                throw new IOException("More than " + maxChars + " characters");
            }
            text.append(characters, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
