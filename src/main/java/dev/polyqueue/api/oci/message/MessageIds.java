package dev.polyqueue.api.oci.message;

import java.util.List;
import java.util.stream.LongStream;

/** Converts between the engine's ids of messages and those that clients see. */
public final class MessageIds {

    private static final int COUNTER_BITS = 12;
    private static final int NODE_BITS = 10;

    private MessageIds() {}

    /**
     * The id of a message as clients see it: below 2^53, so that JavaScript can represent it (contract section 3.3).
     *
     * <p>Keeps the time and the counter of an engine id, and combines the counter with the node number in reverse bit
     * order. In a small cluster, ids therefore differ unless a node creates thousands in a millisecond. Duplicates are
     * harmless, because no request refers to a message by its id.
     */
    public static long toApi(long id) {
        long counter = id & (1 << COUNTER_BITS) - 1;
        int node = (int) (id >>> COUNTER_BITS) & (1 << NODE_BITS) - 1;
        long time = id >>> COUNTER_BITS + NODE_BITS;
        return time << COUNTER_BITS | counter ^ Integer.reverse(node) >>> Integer.SIZE - COUNTER_BITS;
    }

    /** The engine ids that clients see as the given one: one for each node that may have created it. */
    public static List<Long> toEngine(long id) {
        long time = id >>> COUNTER_BITS;
        return LongStream.range(0, 1 << NODE_BITS)
                .map(node -> time << COUNTER_BITS + NODE_BITS
                        | node << COUNTER_BITS
                        | (id ^ Integer.reverse((int) node) >>> Integer.SIZE - COUNTER_BITS) & (1 << COUNTER_BITS) - 1)
                .boxed()
                .toList();
    }
}
