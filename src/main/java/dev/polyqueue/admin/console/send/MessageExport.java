package dev.polyqueue.admin.console.send;

import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.json.JsonMapper;

/** Produces the chunks of an export file, with one JSON message per line and no message twice. */
final class MessageExport {

    /** Reads the next messages. */
    @FunctionalInterface
    interface Source {
        Step next();
    }

    record Step(List<FoundMessage> messages, boolean isLast) {}

    private static final FailureLog failures = new FailureLog(MessageExport.class);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Source source;
    private final Predicate<Message> isWanted;
    private final Function<FoundMessage, ExportedMessage> converter;
    private final Set<Long> written = new HashSet<>();
    private boolean finished;

    MessageExport(Source source, Predicate<Message> isWanted, Function<FoundMessage, ExportedMessage> converter) {
        this.source = source;
        this.isWanted = isWanted;
        this.converter = converter;
    }

    /** Returns the next chunk, which may have no lines. Returns an empty optional at the end of the file. */
    Optional<byte[]> nextChunk() {
        return finished ? Optional.empty() : lines(source.next());
    }

    private Optional<byte[]> lines(Step step) {
        StringBuilder lines = new StringBuilder();
        for (FoundMessage found : step.messages()) {
            // Only a message that moves can be read twice
            if (isWanted.test(found.message())
                    && (found.position().archived()
                            || written.add(found.message().id()))) {
                lines.append(JSON.writeValueAsString(converter.apply(found))).append('\n');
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
            reason = "the database did not respond";
        }
        String line = JSON.writeValueAsString(
                Map.of("error", "This file is incomplete because " + reason + ". Export the messages again"));
        return Optional.of((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
