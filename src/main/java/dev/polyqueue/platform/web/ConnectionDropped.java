package dev.polyqueue.platform.web;

import dev.polyqueue.engine.queue.Dialect;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fails an action whose client gets no response: its connection is closed instead. */
public final class ConnectionDropped extends RuntimeException {
    public ConnectionDropped() {
        super("A test has dropped the connection", null, false, false);
    }
}

