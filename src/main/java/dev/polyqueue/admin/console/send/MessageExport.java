package dev.polyqueue.admin.console.send;

import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.transaction.FailureLog;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Produces the chunks of an export file, with one JSON message per line and no message twice. */
final class MessageExport {

    /** Reads the messages after a position, or the first ones. */
    @FunctionalInterface
    interface Source {
        SearchPage next(@Nullable MessagePosition after);
    }

    private static final FailureLog failures = new FailureLog(MessageExport.class);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Source source;
    private final Predicate<Message> isWanted;
    private final Function<FoundMessage, ExportedMessage> converter;
    private final Set<Long> written = new HashSet<>();
    private @Nullable MessagePosition position;
    private boolean finished;

    MessageExport(Source source, Predicate<Message> isWanted, Function<FoundMessage, ExportedMessage> converter) {
        this.source = source;
        this.isWanted = isWanted;
        this.converter = converter;
    }

    /** Returns the next chunk, which may have no lines. Returns an empty optional at the end of the file. */
    Optional<byte[]> nextChunk() {
        return finished ? Optional.empty() : lines(source.next(position));
    }

    private Optional<byte[]> lines(SearchPage step) {
        StringBuilder lines = new StringBuilder();
        for (FoundMessage found : step.messages()) {
            // Only a message that moves can be read twice
            if (isWanted.test(found.message())
                    && (found.position().archived()
                            || written.add(found.message().id()))) {
                lines.append(JSON.writeValueAsString(converter.apply(found))).append('\n');
            }
        }
        position = step.end();
        finished = position == null;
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
        failures.log(cause, "An export failed");
        finished = true;
        String line = JSON.writeValueAsString(Map.of(
                "error", "This file is incomplete because the database did not respond. Export the messages again"));
        return Optional.of((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
