package dev.polyqueue.platform.backup;

import java.io.PrintWriter;
import java.util.Locale;

/** Shows how much has been copied, on one line that it overwrites. */
public final class Progress implements AutoCloseable {

    private static final long MEGABYTE = 1_000_000;

    private final PrintWriter terminal;
    private long bytes;
    private int width;

    public Progress(PrintWriter terminal) {
        this.terminal = terminal;
    }

    void add(long copied) {
        long before = bytes / MEGABYTE;
        bytes += copied;
        if (bytes / MEGABYTE > before) {
            String line = String.format(Locale.ROOT, "Copied %,d MB", bytes / MEGABYTE);
            width = line.length();
            terminal.append('\r').append(line).flush();
        }
    }

    /** Erases the line. */
    @Override
    public void close() {
        if (width > 0) {
            terminal.append('\r').append(" ".repeat(width)).append('\r').flush();
        }
    }
}
