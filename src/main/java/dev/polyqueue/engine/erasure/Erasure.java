package dev.polyqueue.engine.erasure;

/**
 * A stored erasure. Only the server that works on it knows its conditions' values.
 *
 * @param owner identifies the only user who can see and start it
 * @param details without message content
 */
public record Erasure(String id, String owner, Status status, String details) {

    public enum Status {
        COUNTING,
        READY,
        RUNNING,
        COMPLETED,
        FAILED
    }
}
