package dev.polyqueue.platform.http;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Charges the memory budget for the trees that a request's JSON, XML, YAML or form becomes, which can be fifty times as
 * large as the text. The memory is released when the response has been sent.
 *
 * <p>It is bound to the request's thread, so that it also covers documents within strings, such as policies, however
 * deep in a service they are parsed. Background work is not charged: it has few threads, and reads only documents that
 * were validated before they were stored.
 */
public final class TreeBudget {

    /** The memory for one node, with its entry in the parent and its share of the records that are made from it. */
    public static final int NODE_BYTES = 200;

    /** Enough for any receive and any batch of deletes, which must not be throttled because senders fill the budget. */
    private static final int FREE_NODES = 250;

    private static final ThreadLocal<@Nullable TreeBudget> CURRENT = new ThreadLocal<>();

    private final ApiRequest request;
    private boolean callerIsKnown;
    private long freeNodes = FREE_NODES;

    private TreeBudget(ApiRequest request) {
        this.request = request;
    }

    static void begin(ApiRequest request) {
        CURRENT.set(new TreeBudget(request));
    }

    static void end() {
        CURRENT.remove();
    }

    /** Allows the current request to build trees. Called once Spring Security has accepted its caller. */
    public static void open() {
        TreeBudget budget = CURRENT.get();
        if (budget != null) {
            budget.callerIsKnown = true;
        }
    }

    /** Wraps a call that continues the current request on another thread. */
    public static <T> Callable<T> propagateTo(Callable<T> call) {
        TreeBudget budget = CURRENT.get();
        return () -> {
            CURRENT.set(budget);
            try {
                return call.call();
            } finally {
                end();
            }
        };
    }

    /**
     * Reserves memory for a tree that is about to be built.
     *
     * @throws dev.polyqueue.engine.OverloadedException if the memory budget has no room
     * @throws IllegalStateException if the request's caller is not known yet. Routing must scan the body instead
     */
    public static void reserve(long nodes) {
        TreeBudget budget = CURRENT.get();
        if (budget == null) {
            return;
        }
        if (!budget.callerIsKnown) {
            throw new IllegalStateException("A request must not become a tree before its caller is known");
        }
        long free = Math.min(nodes, budget.freeNodes);
        budget.freeNodes -= free;
        budget.request.reserve((nodes - free) * NODE_BYTES);
    }
}
