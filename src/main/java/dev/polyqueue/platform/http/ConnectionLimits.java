package dev.polyqueue.platform.http;

import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.springframework.util.unit.DataSize;

/**
 * The number of requests that fit into the heap. Tomcat's buffers take the same memory for every request in progress,
 * whether it waits for a message, for its body or for its client to read.
 *
 * @param connections the default of {@code server.tomcat.max-connections}
 */
record ConnectionLimits(int connections) {

    /** The heap that an idle server uses, with room for the garbage collector. */
    private static final long BASE_BYTES = DataSize.ofMegabytes(100).toBytes();

    /** Measured with a long poll, without the buffer for its headers. */
    private static final long REQUEST_BYTES = DataSize.ofKilobytes(80).toBytes();

    private static final long TLS_BYTES = DataSize.ofKilobytes(85).toBytes();
    private static final int MIN_CONNECTIONS = 200;
    private static final int MAX_CONNECTIONS = 20_000;

    /**
     * @param heap in bytes
     * @param headers the maximum size of a request's headers
     */
    static ConnectionLimits of(long heap, PolyqueueSettings settings, DataSize headers, boolean tls) {
        long history = settings.hasTestTools() ? settings.historyBytes() : 0;
        long free = heap - BASE_BYTES - settings.memoryBudgetBytes() - history;
        long each = REQUEST_BYTES + headers.toBytes() + (tls ? TLS_BYTES : 0);
        return new ConnectionLimits(Math.clamp(free / each, MIN_CONNECTIONS, MAX_CONNECTIONS));
    }

    /** The limit for long polls, which must leave connections for the senders. */
    int longPolls() {
        return connections * 3 / 4;
    }

    /** The limit for clients that are slow to send. The same limit applies to those that are slow to read. */
    int slowClients() {
        return Math.max(1, connections / 6);
    }

    /**
     * The limit for requests to the console and the test tools. It exceeds {@link #slowClients}, so that slow clients
     * cannot take all slots.
     */
    int serverRequests() {
        return Math.max(2, connections / 4);
    }
}
