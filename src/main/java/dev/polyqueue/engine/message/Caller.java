package dev.polyqueue.engine.message;

/** The client that has sent a request. */
@FunctionalInterface
public interface Caller {

    /** False once the client has disconnected. */
    boolean isConnected();

    /**
     * Whether the client has certainly left, so that messages claimed for it can be taken back. Never true for a
     * request with an injected fault, whose receive must count.
     */
    default boolean hasGivenUp() {
        return false;
    }

    /** The client's IP address and port, or empty if unknown. */
    default String address() {
        return "";
    }

    /** How a message's attempts name the client: by its key, or else by its IP address or its function. */
    default String name() {
        return address();
    }

    /** Whether it is a consumer inside this server, that is, an event source mapping. */
    default boolean isInternal() {
        return false;
    }

    /** Takes one of the server's long-poll slots until the request is answered. Returns false if none is free. */
    default boolean mayWait() {
        return true;
    }
}
