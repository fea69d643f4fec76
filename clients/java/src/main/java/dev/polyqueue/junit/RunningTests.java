package dev.polyqueue.junit;

import java.util.HashSet;
import java.util.Set;

/** The tests and classes that are running, and whether they need a safeguard. Not thread-safe. */
final class RunningTests {

    private final Set<Object> guarded = new HashSet<>();
    private final Set<Object> unrelated = new HashSet<>();

    void add(Object test, boolean needsSafeguard) {
        (needsSafeguard ? guarded : unrelated).add(test);
    }

    /** Returns whether the test was running. */
    boolean remove(Object test) {
        return guarded.remove(test) || unrelated.remove(test);
    }

    /** False while nothing runs, because an application's threads may outlive its tests. */
    boolean areAllUnrelated() {
        return guarded.isEmpty() && !unrelated.isEmpty();
    }
}
