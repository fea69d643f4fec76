package dev.polyqueue.command;

import dev.polyqueue.platform.log.PrintableText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** An export's output. Unless it is whole, it ends with an error line, so that an import notices. */
final class ExportFile {

    /** The start of the last line after a failure, here and on the server. */
    static final String ERROR = "{\"error\":\"";

    private final OutputStream out;
    private boolean hasEnded;

    ExportFile(OutputStream out) {
        this.out = new BufferedOutputStream(out);
    }

    /** Escapes what JSON allows in a string but a terminal would obey, which leaves the messages the same. */
    synchronized void write(String line) {
        if (hasEnded) {
            return;
        }
        try {
            out.write((PrintableText.escape(line) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw unwritable(failure);
        }
    }

    synchronized void end() {
        hasEnded = true;
        try {
            out.flush();
        } catch (IOException failure) {
            throw unwritable(failure);
        }
    }

    /** Does nothing after {@link #end}. Ctrl+C calls it from another thread. */
    synchronized void endAsIncomplete() {
        try {
            write(ERROR + "This file is incomplete because its export was interrupted. Export the messages again\"}");
            end();
        } catch (CommandException _) {
            // The export's own failure is reported
        }
    }

    private static CommandException unwritable(IOException failure) {
        return new CommandException("Cannot write the export: " + failure.getMessage(), failure);
    }
}
