package dev.polyqueue.engine.citus;

import java.util.function.Supplier;

/**
 * Marks the transactions that may go to any node of a Citus cluster. They can use only the distributed tables, and
 * nothing that belongs to one node, such as its clock or its notifications. All other transactions go to the
 * coordinator.
 */
public final class AnyNode {

    private static final ThreadLocal<Boolean> ALLOWED = ThreadLocal.withInitial(() -> false);

    private AnyNode() {}

    /** Lets the transactions that the action begins go to any node. */
    public static void run(Runnable action) {
        with(true, () -> {
            action.run();
            return true;
        });
    }

    /** Within {@link #run}, lets the transactions that the action begins go to the coordinator. */
    public static <T> T suspend(Supplier<T> action) {
        return with(false, action);
    }

    /** Whether this thread's transactions may go to any node. */
    public static boolean isAllowed() {
        return ALLOWED.get();
    }

    private static <T> T with(boolean allowed, Supplier<T> action) {
        boolean before = ALLOWED.get();
        ALLOWED.set(allowed);
        try {
            return action.get();
        } finally {
            ALLOWED.set(before);
        }
    }
}
