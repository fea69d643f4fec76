package dev.polyqueue.command;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.platform.log.PrintableText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A line on the terminal that is rewritten while work goes on, and erased at its end. Quick work shows none. */
final class ProgressLine implements AutoCloseable {

    private static final Duration FIRST_AFTER = Duration.ofSeconds(1);
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final Terminal terminal;
    private Deadline next = Deadline.after(FIRST_AFTER);
    private @Nullable Boolean isWatched;
    private int width;

    ProgressLine(Terminal terminal) {
        this.terminal = terminal;
    }

    void show(String text) {
        if (!next.hasPassed()) {
            return;
        }
        next = Deadline.after(INTERVAL);
        if (isWatched == null) {
            isWatched = terminal.isErrWatched().getAsBoolean();
        }
        if (isWatched) {
            write(PrintableText.escape(text));
        }
    }

    /** Makes room for other output. */
    void erase() {
        if (width > 0) {
            write("");
        }
    }

    private void write(String text) {
        terminal.err().print("\r" + " ".repeat(width) + "\r" + text);
        terminal.err().flush();
        width = text.length();
    }

    @Override
    public void close() {
        erase();
    }
}
