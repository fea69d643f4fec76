package dev.polyqueue.command;

import dev.polyqueue.command.FilterOptions.Filter;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "export", description = "Write the matching messages, or all, to standard output as lines of JSON.")
final class ExportCommand extends ServerCommand {

    /** The server is silent while it searches a long queue for the next match. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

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
        Target target = queue.findGroup(console, name);
        Filter filter = filters.resolve(target::now, Map.of());
        Map<String, String> parameters = new LinkedHashMap<>(filter.parameters());
        parameters.put("endMark", "true");
        ExportFile file = new ExportFile(terminal.data());
        try (ProgressLine progress = new ProgressLine(terminal)) {
            console.download(target.path("/export", parameters), LineReader.MEDIA_TYPE, TIMEOUT, response -> {
                terminal.interruption().cleanUpWith(file::endAsIncomplete);
                try (Reader body = reader(response.getInputStream())) {
                    copy(new LineReader(body), file, progress);
                } finally {
                    file.endAsIncomplete();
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

    private void copy(LineReader lines, ExportFile file, ProgressLine progress) throws IOException {
        for (String line = next(lines); !line.isEmpty(); line = next(lines)) {
            file.write(line); // even the error, so that an import notices it
            if (line.startsWith(ExportFile.ERROR)) {
                file.end();
                throw new CommandException(
                        line.substring(ExportFile.ERROR.length()).replace("\"}", ""));
            }
            progress.show("Exported " + ++written);
        }
        file.end();
    }

    /** Returns a whole line, which is empty at the end. A proxy can end a response early without any error. */
    private static String next(LineReader lines) throws IOException {
        String line = lines.next();
        if (line == null || !lines.hadLineFeed()) {
            throw new CommandException("The server's answer was cut off.");
        }
        return line;
    }
}
