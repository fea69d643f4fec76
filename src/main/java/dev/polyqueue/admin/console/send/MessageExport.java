package dev.polyqueue.admin.console.send;

import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.commons.lang3.ArrayUtils;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** Produces the chunks of an export file, with one JSON message per line and no message twice. */
final class MessageExport implements AutoCloseable {

    /** Reads the next messages. */
    @FunctionalInterface
    interface Source {
        Step next();
    }

    record Step(List<FoundMessage> messages, boolean isLast) {}

    /** How the error in a failed export's last line begins. */
    static final String INCOMPLETE = "This file is incomplete";

    private static final FailureLog failures = new FailureLog(MessageExport.class);

    /** Writes ASCII, which survives a shell that decodes a program's output in a code page. */
    private static final ObjectWriter JSON = JsonMapper.shared().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private final Source source;
    private final Predicate<Message> isWanted;
    private final ExportConverter converter;
    private final LongSupplier clock;
    private final SpillingLongSet written;
    private boolean finished;

    /**
     * @param converter is closed with the export
     * @param clock the account's
     * @param written an empty set, which is closed too
     */
    MessageExport(
            Source source,
            Predicate<Message> isWanted,
            ExportConverter converter,
            LongSupplier clock,
            SpillingLongSet written) {
        this.source = source;
        this.isWanted = isWanted;
        this.converter = converter;
        this.clock = clock;
        this.written = written;
    }

    /** Returns the next chunk, which may have no lines. Returns an empty optional at the end of the file. */
    Optional<byte[]> nextChunk() {
        return finished ? Optional.empty() : lines(source.next());
    }

    /** Like {@link #nextChunk}, but a whole file ends with an empty line. */
    Optional<byte[]> nextChunkWithEndMark() {
        return nextChunk().map(chunk -> finished ? ArrayUtils.add(chunk, (byte) '\n') : chunk);
    }

    private Optional<byte[]> lines(Step step) {
        StringBuilder lines = new StringBuilder();
        for (FoundMessage found : step.messages()) {
            // Only a message that moves can be read twice
            if (isWanted.test(found.message())
                    && (found.position().archived()
                            || written.add(found.message().id()))) {
                lines.append(JSON.writeValueAsString(converter.convert(found, clock.getAsLong())))
                        .append('\n');
            }
        }
        finished = step.isLast();
        return Optional.of(lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The chunk in place of one that could not be read. The status has been sent, so only the last line can report the
     * failure.
     */
    Optional<byte[]> failure(Throwable cause) {
        if (finished) {
            return Optional.empty();
        }
        finished = true;
        String reason = "its selection has expired";
        if (!(cause instanceof InvalidRequestException)) {
            failures.log(cause, "An export failed");
            reason = cause instanceof UncheckedIOException
                    ? "the server could not write a temporary file"
                    : "the database did not respond";
        }
        String line = JSON.writeValueAsString(
                Map.of("error", INCOMPLETE + " because " + reason + ". Export the messages again"));
        return Optional.of((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        try (converter) {
            written.close();
        }
    }
}
