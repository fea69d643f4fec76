package dev.polyqueue.platform.dispatch;

/** Fails an action whose client gets no response: its connection is closed instead. */
public final class ConnectionDroppedException extends RuntimeException {
    public ConnectionDroppedException() {
        super("A test dropped the connection", null, false, false);
    }
}
