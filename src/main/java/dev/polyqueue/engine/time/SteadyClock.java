package dev.polyqueue.engine.time;

import dev.polyqueue.engine.time.SteadyClock.ReferenceTime.Lead;
import dev.polyqueue.engine.time.SteadyClock.ReferenceTime.Reading;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Follows the reference clock that all servers share, but never runs backwards. If the reference clock is set back,
 * this clock continues from its current time and runs slower until the two agree again.
 */
@Component
public final class SteadyClock implements Clock {

    /** Servers may differ by this much. A larger difference means that the reference clock was set. */
    private static final long TOLERANCE_MILLIS = 100;

    private static final long RENEWAL_MILLIS = 5_000;

    /** The longest that a crashed server can have kept running after it last renewed the shared lead. */
    private static final long UNRECORDED_MILLIS = 2 * RENEWAL_MILLIS;

    /**
     * Converts the milliseconds elapsed since this clock was created into a time.
     *
     * @param offset added to the elapsed time to get the reference time
     */
    private record Calibration(long offset, Lead lead) {

        long reference(long elapsed) {
            return offset + elapsed;
        }

        long time(long elapsed) {
            return reference(elapsed) + lead.at(reference(elapsed));
        }
    }

    private final LongSupplier nanoTime;
    private final long origin;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Calibration calibration;
    /** The shared lead as of the last measurement; null before the first one. */
    private @Nullable Lead agreed;

    /** Shows the system time until it follows another clock. */
    public SteadyClock() {
        this(System.currentTimeMillis(), System::nanoTime);
    }

    SteadyClock(long now, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.origin = nanoTime.getAsLong();
        this.calibration = new Calibration(now, new Lead(now, 0));
    }

    @Override
    public long now() {
        return calibration.time(elapsed());
    }

    @Override
    public long realMillisUntil(long time) {
        Calibration current = calibration;
        long elapsed = elapsed();
        long left = time - current.time(elapsed);
        if (left <= 0) {
            return 0;
        }
        return left + Math.min(current.lead.at(current.reference(elapsed)), left / (Lead.SLOWER_BY_ONE_IN - 1));
    }

    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** The time of the reference clock itself, for dates that clients compare with their own clocks. */
    public InstantSource wallClock() {
        return () -> Instant.ofEpochMilli(calibration.reference(elapsed()));
    }

    /**
     * Synchronizes with the reference clock. Must be called about once a second, because {@link System#nanoTime} stands
     * still while the machine is suspended.
     */
    public void follow(ReferenceTime reference) {
        follow(reference, RENEWAL_MILLIS);
    }

    /** Records the current time at shutdown, in case the reference clock is set back before the next start. */
    public void stopFollowing(ReferenceTime reference) {
        follow(reference, 0);
    }

    private synchronized void follow(ReferenceTime reference, long renewalMillis) {
        long startedAt = elapsed();
        Reading reading = reference.read();
        long endedAt = elapsed();
        Lead shared = reading.lead();
        long referenceNow =
                clamp(reading.now(), calibration.reference(endedAt), reading.now() + endedAt - startedAt + 1);
        long ahead = (agreed == null ? lastUse(reading) : calibration.time(endedAt)) - referenceNow;
        long sharedAhead = shared.at(referenceNow);
        boolean setBack = ahead > sharedAhead + TOLERANCE_MILLIS;
        // If another server has changed the lead, this server is the one that is wrong: it was suspended.
        boolean setForward = ahead < sharedAhead - TOLERANCE_MILLIS && shared.equals(agreed);
        Lead own = new Lead(referenceNow, Math.max(ahead, setForward ? 0 : sharedAhead));
        setCalibration(new Calibration(referenceNow - endedAt, own), endedAt);
        agreed = shared;
        if (setBack || setForward) {
            replaceLead(reference, own);
        } else if (reading.inUse() && referenceNow - shared.since() >= renewalMillis) {
            replaceLead(reference, new Lead(referenceNow, sharedAhead));
        }
    }

    /** The latest time that any server may have used, if the reference clock has been set back since; otherwise 0. */
    private static long lastUse(Reading reading) {
        Lead lead = reading.lead();
        return reading.now() < lead.since() - TOLERANCE_MILLIS ? lead.since() + lead.millis() + UNRECORDED_MILLIS : 0;
    }

    private void replaceLead(ReferenceTime reference, Lead lead) {
        if (reference.replace(Objects.requireNonNull(agreed), lead)) {
            agreed = lead;
        }
    }

    private void setCalibration(Calibration next, long elapsed) {
        Calibration before = calibration;
        calibration = next;
        boolean movedForward = next.offset - before.offset > TOLERANCE_MILLIS
                || next.time(elapsed) - before.time(elapsed) > TOLERANCE_MILLIS;
        if (movedForward) {
            listeners.forEach(Runnable::run);
        }
    }

    private long elapsed() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - origin);
    }

    private static long clamp(long min, long value, long max) {
        return Math.max(min, Math.min(value, max));
    }

    /** The clock that all servers follow, and their shared lead over it. Calls may block on the database. */
    public interface ReferenceTime {

        Reading read();

        /**
         * Replaces the shared lead, as a compare-and-set: returns false and changes nothing if it no longer equals
         * {@code known}.
         */
        boolean replace(Lead known, Lead lead);

        /**
         * @param now epoch milliseconds
         * @param inUse whether there was any traffic since the lead was last replaced
         */
        record Reading(long now, Lead lead, boolean inUse) {}

        /**
         * How far the servers are ahead of the reference clock after it was set back.
         *
         * @param since a time of the reference clock, in epoch milliseconds
         * @param millis the lead at that time
         */
        record Lead(long since, long millis) {

            /** While servers are ahead, their clocks lose one millisecond in this many. */
            public static final int SLOWER_BY_ONE_IN = 10;

            /** The remaining lead at the given time of the reference clock. */
            public long at(long time) {
                return Math.max(0, millis - Math.max(0, time - since) / SLOWER_BY_ONE_IN);
            }
        }
    }
}
