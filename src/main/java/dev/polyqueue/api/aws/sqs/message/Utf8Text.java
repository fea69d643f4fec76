package dev.polyqueue.api.aws.sqs.message;

import java.nio.charset.StandardCharsets;

/**
 * Text in the form in which it is stored and digested.
 *
 * @param bytes the text in UTF-8
 * @param firstIllegal its first code point that a message must not contain (contract section 4.1); -1 if there is none
 */
record Utf8Text(byte[] bytes, int firstIllegal) {

    private static final byte ALLOWED = 0;
    private static final byte FORBIDDEN = 1;
    private static final byte QUESTION_MARK = 2;
    private static final byte MAYBE_NONCHARACTER = 3;

    /** The class of each byte value, for {@link #isLegal}. */
    private static final byte[] BYTE_CLASSES = byteClasses();

    static Utf8Text of(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return new Utf8Text(utf8, isLegal(text, utf8) ? -1 : firstIllegal(text));
    }

    /** Whether the text has only characters that a message may contain. */
    boolean legal() {
        return firstIllegal < 0;
    }

    int length() {
        return bytes.length;
    }

    private static boolean isLegal(String text, byte[] utf8) {
        boolean questionMarks = false;
        for (int i = 0; i < utf8.length; i++) {
            byte byteClass = BYTE_CLASSES[utf8[i] & 0xff];
            if (byteClass != ALLOWED) {
                if (byteClass == FORBIDDEN || byteClass == MAYBE_NONCHARACTER && isNonCharacter(utf8, i)) {
                    return false;
                }
                questionMarks |= byteClass == QUESTION_MARK;
            }
        }
        // Encoding has replaced each lone surrogate with a question mark.
        return !questionMarks || !hasLoneSurrogate(text);
    }

    /**
     * Finds the first illegal code point. This is slower than {@link #isLegal}, so it runs only after that has failed.
     */
    private static int firstIllegal(String text) {
        return text.codePoints()
                .filter(point -> point < ' '
                        ? BYTE_CLASSES[point] == FORBIDDEN
                        : point == 0xfffe || point == 0xffff || Character.getType(point) == Character.SURROGATE)
                .findFirst()
                .orElseThrow();
    }

    /** U+FFFE and U+FFFF are EF BF BE and EF BF BF. */
    private static boolean isNonCharacter(byte[] utf8, int at) {
        return utf8[at + 1] == (byte) 0xbf && (utf8[at + 2] & 0xfe) == 0xbe;
    }

    private static boolean hasLoneSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                if (Character.isLowSurrogate(c)
                        || i + 1 == text.length()
                        || !Character.isLowSurrogate(text.charAt(i + 1))) {
                    return true;
                }
                i++;
            }
        }
        return false;
    }

    private static byte[] byteClasses() {
        byte[] byteClasses = new byte[256];
        for (int control = 0; control < 0x20; control++) {
            byteClasses[control] = FORBIDDEN;
        }
        byteClasses['\t'] = ALLOWED;
        byteClasses['\n'] = ALLOWED;
        byteClasses['\r'] = ALLOWED;
        byteClasses['?'] = QUESTION_MARK;
        byteClasses[0xef] = MAYBE_NONCHARACTER;
        return byteClasses;
    }
}
