package dev.polyqueue.engine.citus;

import java.util.function.Supplier;

/**
 * Marks the transactions that may go to any node of a Citus cluster. They can use only the distributed tables, and
 * nothing that belongs to one node, such as its clock or its notifications. All other transactions go to the
 * coordinator.
 */
public final class AnyNode {

    private static final int COORDINATOR = -1;
    private static final ScopedValue<Integer> PREFERRED = ScopedValue.newInstance();

    private AnyNode() {}

    /**
     * Lets the transactions that the action begins go to any node.
     *
     * @param preferred the node to use if it responds, see {@link NodeAffinity}
     */
    public static void run(int preferred, Runnable action) {
        ScopedValue.where(PREFERRED, preferred).run(action);
    }

    /** Within {@link #run}, lets the transactions that the action begins go to the coordinator. */
    public static <T> T suspend(Supplier<T> action) {
        return ScopedValue.where(PREFERRED, COORDINATOR).call(action::get);
    }

    /** Whether this thread's transactions may go to any node. */
    public static boolean isAllowed() {
        return preferred() != COORDINATOR;
    }

    /** The node that was passed to {@link #run}; negative unless any node {@link #isAllowed}. */
    public static int preferred() {
        return PREFERRED.orElse(COORDINATOR);
    }
}
