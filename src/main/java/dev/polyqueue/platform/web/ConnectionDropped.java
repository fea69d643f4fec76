package dev.polyqueue.platform.web;

/** Fails an action whose client gets no response: its connection is closed instead. */
public final class ConnectionDropped extends RuntimeException {
    public ConnectionDropped() {
        super("A test has dropped the connection", null, false, false);
    }
}
