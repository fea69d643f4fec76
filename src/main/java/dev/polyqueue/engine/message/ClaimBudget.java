package dev.polyqueue.engine.message;

/** How many bytes of bodies and attributes the claims of one batch may still read. Not thread-safe. */
public final class ClaimBudget {

    private long left;

    public ClaimBudget(long bytes) {
        this.left = bytes;
    }

    public long left() {
        return left;
    }

    public void spend(long bytes) {
        left -= bytes;
    }
}
