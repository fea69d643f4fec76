package dev.polyqueue.command;

import dev.polyqueue.command.FilterOptions.Filter;
import dev.polyqueue.platform.log.PrintableText;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "export", description = "Write the matching messages, or all, to standard output as lines of JSON.")
final class ExportCommand extends ServerCommand {

    /** The server is silent while it searches a long queue for the next match. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The start of the server's last line after a failure. */
    private static final String ERROR = "{\"error\":\"";

    @Parameters(paramLabel = QueueOptions.LABEL, description = QueueOptions.DESCRIPTION)
    String name = "";

    @Mixin
    FilterOptions filters = new FilterOptions();

    @Mixin
    QueueOptions queue = new QueueOptions();

    private long written;

    ExportCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        terminal.interruption().explain("The export has stopped, and is incomplete.");
        Target target = queue.find(console, name);
        Filter filter = filters.resolve(target::now, Map.of());
        OutputStream out = new BufferedOutputStream(terminal.data());
        try (ProgressLine progress = new ProgressLine(terminal)) {
            console.download(target.path("/export", filter.parameters()), LineReader.MEDIA_TYPE, TIMEOUT, response -> {
                try (Reader body = reader(response.getInputStream())) {
                    copy(new LineReader(body), out, progress);
                } finally {
                    flush(out);
                }
                return written;
            });
        } catch (CommandException failure) {
            throw written == 0
                    ? failure
                    : new CommandException(failure.getMessage() + "\nThe export is incomplete.", failure);
        }
        terminal.error("Exported " + Words.count(written, "message") + " from " + target + filter.period() + ".");
    }

    /** A reader calls {@code available}, at which Java's chunked stream buffers all that has arrived, without limit. */
    private static Reader reader(InputStream body) {
        InputStream unhurried = new FilterInputStream(body) {
            @Override
            public int available() {
                return 0;
            }
        };
        return new InputStreamReader(unhurried, StandardCharsets.UTF_8);
    }

    private void copy(LineReader lines, OutputStream out, ProgressLine progress) throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            write(out, line); // even the error, so that an import notices it
            if (line.startsWith(ERROR)) {
                throw new CommandException(line.substring(ERROR.length()).replace("\"}", ""));
            }
            progress.show("Exported " + ++written);
        }
    }

    /** Escapes what JSON allows in a string but a terminal would obey, which leaves the messages the same. */
    private static void write(OutputStream out, String line) {
        try {
            out.write(PrintableText.escape(line).getBytes(StandardCharsets.UTF_8));
            out.write('\n');
        } catch (IOException failure) {
            throw unwritable(failure);
        }
    }

    private static void flush(OutputStream out) {
        try {
            out.flush();
        } catch (IOException failure) {
            throw unwritable(failure);
        }
    }

    private static CommandException unwritable(IOException failure) {
        return new CommandException("Cannot write the export: " + failure.getMessage(), failure);
    }
}
