package dev.polyqueue.platform.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Decodes a form or a query string: pairs, percent escapes, {@code +} as space, UTF-8. */
public final class FormDecoder {

    private final byte[] form;
    private final Supplier<? extends RuntimeException> malformed;

    /** @param malformed creates the exception to throw if the form is not properly encoded */
    public FormDecoder(byte[] form, Supplier<? extends RuntimeException> malformed) {
        this.malformed = malformed;
        this.form = form;
    }

    /** Passes each name and value to the consumer, in the order sent. Refuses invalid escapes and invalid UTF-8. */
    public void decode(BiConsumer<String, String> pair) {
        decode(_ -> true, pair);
    }

    /** Like {@link #decode(BiConsumer)}, but skips the values of unwanted names. */
    public void decode(Predicate<String> isWanted, BiConsumer<String, String> pair) {
        int start = 0;
        while (start < form.length) {
            int end = indexOf('&', start, form.length);
            if (end > start) {
                int equals = indexOf('=', start, end);
                String name = text(start, equals);
                if (isWanted.test(name)) {
                    pair.accept(name, text(Math.min(equals + 1, end), end));
                }
            }
            start = end + 1;
        }
    }

    /** The index of a byte, or the end if it is absent. */
    private int indexOf(char wanted, int from, int to) {
        for (int i = from; i < to; i++) {
            if (form[i] == wanted) {
                return i;
            }
        }
        return to;
    }

    private String text(int from, int to) {
        byte[] decoded = new byte[to - from];
        int length = 0;
        int allBits = 0;
        for (int i = from; i < to; i++) {
            byte value = form[i];
            if (value == '+') {
                value = ' ';
            } else if (value == '%') {
                value = escaped(i, to);
                i += 2;
            }
            allBits |= value;
            decoded[length++] = value;
        }
        // A byte outside ASCII is negative, and makes the combined bits negative.
        return allBits >= 0 ? new String(decoded, 0, length, StandardCharsets.ISO_8859_1) : utf8(decoded, length);
    }

    private byte escaped(int percent, int to) {
        int high = percent + 2 < to ? Character.digit(form[percent + 1], 16) : -1;
        int low = percent + 2 < to ? Character.digit(form[percent + 2], 16) : -1;
        if (high < 0 || low < 0) {
            throw malformed.get();
        }
        return (byte) (high << 4 | low);
    }

    /** Refuses invalid UTF-8, which the constructor of {@code String} would silently replace. */
    private String utf8(byte[] decoded, int length) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(decoded, 0, length))
                    .toString();
        } catch (CharacterCodingException _) {
            throw malformed.get();
        }
    }
}
