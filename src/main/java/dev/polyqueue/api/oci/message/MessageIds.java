package dev.polyqueue.api.oci.message;

import java.util.List;
import java.util.stream.LongStream;

/** Converts between the engine's message IDs and those that clients see. */
public final class MessageIds {

    private static final int COUNTER_BITS = 12;
    private static final int SERVER_BITS = 10;

    private MessageIds() {}

    /**
     * The message ID that clients see: below 2^53, so that JavaScript can represent it (contract section 3.3).
     *
     * <p>Keeps the time and the counter of an engine ID, and XORs the counter with the bit-reversed server number. Its
     * lowest bits land where {@code UniqueIdGenerator} leaves the counter empty, so no two running servers show the
     * same ID.
     */
    public static long toApi(long id) {
        long counter = id & (1 << COUNTER_BITS) - 1;
        int server = (int) (id >>> COUNTER_BITS) & (1 << SERVER_BITS) - 1;
        long time = id >>> COUNTER_BITS + SERVER_BITS;
        return time << COUNTER_BITS | counter ^ Integer.reverse(server) >>> Integer.SIZE - COUNTER_BITS;
    }

    /** The engine IDs that map to a client's ID: one for each server that may have created it. */
    public static List<Long> toEngine(long id) {
        long time = id >>> COUNTER_BITS;
        return LongStream.range(0, 1 << SERVER_BITS)
                .map(server -> time << COUNTER_BITS + SERVER_BITS
                        | server << COUNTER_BITS
                        | (id ^ Integer.reverse((int) server) >>> Integer.SIZE - COUNTER_BITS)
                                & (1 << COUNTER_BITS) - 1)
                .boxed()
                .toList();
    }
}
