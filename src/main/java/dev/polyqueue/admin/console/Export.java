package dev.polyqueue.admin.console;

import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.SearchPage;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Writes messages in JSON, one in each line, and each of them once. */
final class Export implements Supplier<CompletableFuture<Optional<byte[]>>> {

    /** Reads the messages after a position, or the first ones. */
    @FunctionalInterface
    interface Source {
        CompletableFuture<SearchPage> next(@Nullable MessagePosition after);
    }

    private static final Logger log = LoggerFactory.getLogger(Export.class);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Source source;
    private final Function<FoundMessage, Optional<MessageView>> view;
    private final Set<Long> written = new HashSet<>();
    private @Nullable MessagePosition position;
    private boolean over;

    /** @param view the form in which to write a message; empty to leave it out */
    Export(Source source, Function<FoundMessage, Optional<MessageView>> view) {
        this.source = source;
        this.view = view;
    }

    /** Returns the next lines, perhaps none. Empty after the last ones. */
    @Override
    public CompletableFuture<Optional<byte[]>> get() {
        return over
                ? CompletableFuture.completedFuture(Optional.empty())
                : source.next(position).thenApplyAsync(this::lines).exceptionally(this::failure);
    }

    private Optional<byte[]> lines(SearchPage step) {
        StringBuilder lines = new StringBuilder();
        for (FoundMessage found : step.messages()) {
            Optional<MessageView> message = view.apply(found);
            if (message.isPresent() && written.add(found.message().id())) {
                lines.append(JSON.writeValueAsString(message.get())).append('\n');
            }
        }
        position = step.end();
        over = position == null;
        return Optional.of(lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The response has begun, so only its last line can say that something is missing. */
    private Optional<byte[]> failure(Throwable outage) {
        log.debug("An export has failed", outage);
        over = true;
        String line = JSON.writeValueAsString(
                Map.of("error", "This file is incomplete, because the database did not respond. Export it again"));
        return Optional.of((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
