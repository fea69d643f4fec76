package dev.polyqueue.engine.time;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

/**
 * Generates message IDs that are unique across servers and increase on each server. An ID has 41 bits of milliseconds,
 * 10 bits of server number and a 12-bit counter. The milliseconds come from a clock that never runs backwards, even
 * across restarts.
 */
public final class UniqueIdGenerator {

    private static final long EPOCH = 1_577_836_800_000L; // 2020-01-01
    private static final int COUNTER_BITS = 12;
    private static final int SERVER_BITS = 10;

    private final IntSupplier serverNumber;
    private final SteadyClock clock;
    private final AtomicLong last = new AtomicLong();

    /** @param serverNumber this server's number; only the lowest 10 bits are used */
    public UniqueIdGenerator(IntSupplier serverNumber, SteadyClock clock) {
        this.clock = clock;
        this.serverNumber = serverNumber;
    }

    /** When an ID was generated, in epoch milliseconds. */
    public static long millisOf(long id) {
        return (id >> (SERVER_BITS + COUNTER_BITS)) + EPOCH;
    }

    /** An ID without its server number. It is below 2^53 and rises with the IDs, but two servers can share it. */
    public static long tickOf(long id) {
        return id >> (SERVER_BITS + COUNTER_BITS) << COUNTER_BITS | id & ((1 << COUNTER_BITS) - 1);
    }

    public long next() {
        long floor = (clock.now() - EPOCH) << COUNTER_BITS;
        long tick = last.updateAndGet(previous -> Math.max(previous + 1, floor));
        long server = serverNumber.getAsInt() & ((1 << SERVER_BITS) - 1);
        long counter = tick & ((1 << COUNTER_BITS) - 1);
        return (tick >> COUNTER_BITS) << (SERVER_BITS + COUNTER_BITS) | server << COUNTER_BITS | counter;
    }
}
