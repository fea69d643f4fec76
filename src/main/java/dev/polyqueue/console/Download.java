package dev.polyqueue.console;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a long response as fast as the client reads it. Waiting for the client or for the next part holds no thread. */
final class Download implements WriteListener {

    private final AsyncContext context;
    private final ServletOutputStream out;
    private final Supplier<CompletableFuture<Optional<byte[]>>> parts;
    private byte @Nullable [] next;
    private boolean waiting;
    private boolean over;

    /** @param parts returns the next part of the response, which is empty after the last one. Its futures do not fail */
    private Download(
            AsyncContext context, ServletOutputStream out, Supplier<CompletableFuture<Optional<byte[]>>> parts) {
        this.context = context;
        this.out = out;
        this.parts = parts;
    }

    static void begin(AsyncContext context, Supplier<CompletableFuture<Optional<byte[]>>> parts) throws IOException {
        context.setTimeout(0);
        ServletOutputStream out = context.getResponse().getOutputStream();
        out.setWriteListener(new Download(context, out, parts));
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
            over = true;
            context.complete();
            return;
        }
        next = part.get();
        try {
            onWritePossible();
        } catch (IOException disconnected) {
            onError(disconnected);
        }
    }

    @Override
    public synchronized void onError(Throwable failure) {
        if (!over) {
            over = true;
            context.complete();
        }
    }
}
