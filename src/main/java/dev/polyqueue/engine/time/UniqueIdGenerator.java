package dev.polyqueue.engine.time;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/**
 * Generates message IDs that are unique across servers and increase on each server. An ID has 41 bits of milliseconds,
 * 10 bits of server number and a 12-bit counter. The milliseconds come from a clock that never runs backwards, even
 * across restarts.
 *
 * <p>The counter uses only its lowest 7 bits, and a burst borrows from the next milliseconds. That leaves the other 5
 * to the server number where an ID must be short, as in OCI Queue.
 */
public final class UniqueIdGenerator {

    /** Even their short IDs differ if the running servers' numbers are less than this far apart. */
    public static final int MAX_SERVER_DISTANCE = 32;

    private static final long EPOCH = 1_577_836_800_000L; // 2020-01-01
    private static final int COUNTER_BITS = 12;
    private static final int SERVER_BITS = 10;
    private static final int IDS_PER_MILLI = (1 << COUNTER_BITS) / MAX_SERVER_DISTANCE;

    /** An ID tells a message's age, so a longer burst is slowed down to the clock's pace. */
    private static final long MAX_BORROWED_MILLIS = 100;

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
        long floor = (clock.now() - EPOCH) * IDS_PER_MILLI;
        long tick = last.updateAndGet(previous -> Math.max(previous + 1, floor));
        if (tick - floor > MAX_BORROWED_MILLIS * IDS_PER_MILLI) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        long server = serverNumber.getAsInt() & ((1 << SERVER_BITS) - 1);
        return (tick / IDS_PER_MILLI) << (SERVER_BITS + COUNTER_BITS) | server << COUNTER_BITS | tick % IDS_PER_MILLI;
    }
}
