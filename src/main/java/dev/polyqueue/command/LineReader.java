package dev.polyqueue.command;

import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** Reads the lines of an export, however many there are. Unlike {@code BufferedReader}, it limits their length. */
final class LineReader {

    static final String MEDIA_TYPE = "application/x-ndjson";

    /** Holds the largest message, even if each of its characters is escaped. */
    static final int MAX_LENGTH = 8 << 20;

    private final Reader source;
    private final char[] buffer = new char[8 << 10];
    private int position;
    private int end;
    private long number;
    private boolean hadLineFeed;

    LineReader(Reader source) {
        this.source = source;
    }

    /** The number of the line that was read last, from 1. */
    long number() {
        return number;
    }

    /** Whether the line that was read last had a line feed, which only the source's last line can lack. */
    boolean hadLineFeed() {
        return hadLineFeed;
    }

    /** Returns a line without its line feed, or null at the end. */
    @Nullable
    String next() throws IOException {
        StringBuilder line = new StringBuilder();
        while (position < end || fill()) {
            int start = position;
            while (position < end && buffer[position] != '\n') {
                position++;
            }
            if (line.length() + position - start > MAX_LENGTH) {
                throw new CommandException("Line " + (number + 1) + " is longer than any message");
            }
            line.append(buffer, start, position - start);
            if (position < end) {
                position++;
                number++;
                hadLineFeed = true;
                return line.toString();
            }
        }
        hadLineFeed = false;
        if (line.isEmpty()) {
            return null;
        }
        number++;
        return line.toString();
    }

    private boolean fill() throws IOException {
        position = 0;
        end = source.read(buffer);
        return end > 0;
    }
}
