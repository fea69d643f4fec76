package dev.polyqueue.admin.console;

import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a long response as fast as the client reads it. Waiting for the client or for the next part holds no thread. */
final class Download implements WriteListener {

    private static final Logger log = LoggerFactory.getLogger(Download.class);

    private final AsyncContext context;
    private final ServletOutputStream out;
    private final Supplier<CompletableFuture<Optional<byte[]>>> parts;
    private final Reservation memory;
    private byte @Nullable [] next;
    private boolean waiting;
    private boolean over;

    /** @param parts returns the next part of the response, which is empty after the last one. Its futures do not fail */
    private Download(
            AsyncContext context,
            ServletOutputStream out,
            Supplier<CompletableFuture<Optional<byte[]>>> parts,
            Reservation memory) {
        this.memory = memory;
        this.context = context;
        this.out = out;
        this.parts = parts;
    }

    /** @param memory for one part at a time; released when the response is over */
    static void begin(AsyncContext context, Supplier<CompletableFuture<Optional<byte[]>>> parts, Reservation memory)
            throws IOException {
        context.setTimeout(0);
        ServletOutputStream out = context.getResponse().getOutputStream();
        out.setWriteListener(new Download(context, out, parts, memory));
    }

    @Override
    public synchronized void onWritePossible() throws IOException {
        while (!waiting && !over && out.isReady()) {
            if (next == null) {
                waiting = true;
                parts.get().thenAcceptAsync(this::add);
            } else {
                out.write(next);
                next = null;
            }
        }
    }

    private synchronized void add(Optional<byte[]> part) {
        waiting = false;
        if (over) {
            return;
        }
        if (part.isEmpty()) {
            end();
            return;
        }
        next = part.get();
        try {
            onWritePossible();
        } catch (IOException | RuntimeException | Error failure) { // the future would hide it
            onError(failure);
        }
    }

    @Override
    public synchronized void onError(Throwable failure) {
        log.debug("A download has failed", failure);
        if (!over) {
            end();
        }
    }

    private void end() {
        over = true;
        memory.close();
        context.complete();
    }
}
