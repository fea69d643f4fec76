package dev.polyqueue.testing;

/** Lets fuzz, model and stress tests run small by default, and at full size with {@code -P thorough}, as in CI. */
public final class TestSize {

    static final boolean FULL = Boolean.getBoolean("test.full-size");

    private TestSize() {}

    /** Returns the value for this run. */
    public static int of(int small, int full) {
        return FULL ? full : small;
    }
}
