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

    /** Takes one of the server's limited slots for long polls until the request is answered. False if there is none. */
    default boolean mayWait() {
        return true;
    }
}
