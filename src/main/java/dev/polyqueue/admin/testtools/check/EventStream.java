package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.history.EventCursor;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.engine.concurrent.WorkerPool;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Streams the events of some accounts as server-sent events, starting with past ones. Reads the history only as fast as
 * the client reads the stream.
 */
final class EventStream implements Supplier<CompletableFuture<Optional<byte[]>>>, AutoCloseable {

    /**
     * Heartbeats keep proxies from closing an idle stream, and only a write reveals that the client has disconnected.
     */
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private static final byte[] COMMENT = ":\n\n".getBytes(StandardCharsets.US_ASCII);
    private static final int PART_BYTES = 32 * 1024;

    private final EventCursor cursor;
    private final EventFilter filter;
    private final Function<MessageEvent, EventView> view;
    private final WorkerPool pool;
    private final Runnable stopListening;
    private final Deque<MessageEvent> unsent = new ArrayDeque<>();

    /** Completed when new events arrive. It starts out completed, so that the response begins at once. */
    private volatile CompletableFuture<Boolean> newEvents = CompletableFuture.completedFuture(false);

    /** @param after the event number after which to start; null to start at the last reset */
    EventStream(
            History history,
            Set<String> accounts,
            @Nullable Long after,
            EventFilter filter,
            Function<MessageEvent, EventView> view,
            WorkerPool pool) {
        this.cursor = new EventCursor(history, accounts, after);
        this.filter = filter;
        this.view = view;
        this.pool = pool;
        this.stopListening = history.listen(accounts, () -> newEvents.complete(true));
    }

    /** Completes with the next events, or with a comment line as a heartbeat. */
    @Override
    public CompletableFuture<Optional<byte[]>> get() {
        CompletableFuture<Boolean> due = unsent.isEmpty()
                ? newEvents.completeOnTimeout(false, HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS)
                : CompletableFuture.completedFuture(true);
        return due.thenCompose(_ -> pool.submit(() -> Optional.of(nextPart())));
    }

    private byte[] nextPart() {
        if (unsent.isEmpty()) {
            newEvents = new CompletableFuture<>(); // before reading, so that no event is missed
            for (MessageEvent event : cursor.next()) {
                if (filter.selects(event)) {
                    unsent.add(filter.narrow(event));
                }
            }
        }
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        while (!unsent.isEmpty() && part.size() < PART_BYTES) {
            MessageEvent event = unsent.remove();
            String data = JsonMapper.shared().writeValueAsString(view.apply(event));
            part.writeBytes(("id:" + event.number() + "\nevent:" + event.type().label() + "\ndata:" + data + "\n\n")
                    .getBytes(StandardCharsets.UTF_8));
        }
        return part.size() == 0 ? COMMENT : part.toByteArray();
    }

    @Override
    public void close() {
        stopListening.run();
    }
}
