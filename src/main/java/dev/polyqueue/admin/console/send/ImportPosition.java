package dev.polyqueue.admin.console.send;

import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.text.TextFile;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place between two messages of a file, with all that a server needs to go on reading there.
 *
 * @param line the line that it is in, from 1
 * @param messages how many messages precede it
 * @param nesting a letter for each open array or object, the outermost first
 */
record ImportPosition(Charset charset, long line, long messages, String nesting) {

    static final String START = "start";
    static final char ARRAY = 'a';
    static final char OBJECT = 'o';

    private static final Pattern FORMAT =
            Pattern.compile("(UTF-(?:8|(?:16|32)[BL]E))\\.(\\d{1,15})\\.(\\d{1,15})\\.([ao]*)");

    /** @param bytes those that follow the position */
    static ImportPosition parse(String text, byte[] bytes) {
        if (text.equals(START)) {
            return new ImportPosition(TextFile.charsetOf(bytes), 1, 0, "");
        }
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw new InvalidRequestException("from must be " + START + ", or the next of an earlier answer");
        }
        return new ImportPosition(
                Charset.forName(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                parts.group(4));
    }

    String format() {
        return charset.name() + "." + line + "." + messages + "." + nesting;
    }
}
