package dev.polyqueue.engine.message;

/** The client that has sent a request. */
@FunctionalInterface
public interface Caller {

    /** False once the client has disconnected. */
    boolean isConnected();

    /** The client's IP address and port, or empty if unknown. */
    default String address() {
        return "";
    }

    /** Takes one of the server's long-poll slots until the request is answered. Returns false if none is free. */
    default boolean mayWait() {
        return true;
    }
}
