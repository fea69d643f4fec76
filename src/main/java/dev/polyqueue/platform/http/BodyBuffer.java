package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Collects a request body as it arrives. Up to 64 KiB, the buffer grows with the data, because Content-Length may be
 * false.
 */
final class BodyBuffer {

    /** Memory for a larger body comes from the budget. Smaller ones are bounded by {@link ConnectionLimits}. */
    private static final int SMALL_BYTES = 64 * 1024;

    private static final int FIRST_BYTES = 4 * 1024;
    private static final byte[] EMPTY = {};

    private final long contentLength;
    private final MemoryBudget budget;

    private volatile @Nullable Reservation reservation;
    private byte[] bytes = EMPTY;
    private long length;
    private boolean throttled;

    /** @param contentLength negative if it is not known */
    BodyBuffer(long contentLength, MemoryBudget budget) {
        this.contentLength = contentLength;
        this.budget = budget;
    }

    /**
     * Reads once. A body that is too long or throttled is dropped: many clients read no response while they are
     * sending.
     *
     * @return false at the end of the stream
     */
    boolean readFrom(InputStream in) throws IOException {
        if (!isDropped() && length == bytes.length) {
            grow();
        }
        int count = isDropped()
                ? in.read(new byte[FIRST_BYTES])
                : in.read(bytes, (int) length, bytes.length - (int) length);
        length += Math.max(0, count);
        return count >= 0;
    }

    /**
     * Reserves all memory for a large body at once. Otherwise concurrent requests could each get a part, and all fail.
     */
    private void grow() {
        long capacity = Math.min(Math.max(FIRST_BYTES, 4L * bytes.length), ApiRequest.MAX_BODY_BYTES + 1);
        if (contentLength >= 0 && (capacity > contentLength || capacity > SMALL_BYTES)) {
            capacity = contentLength;
        }
        if (capacity > SMALL_BYTES) {
            release();
            reservation = budget.tryReserveForRequest(capacity).orElse(null);
            throttled = reservation == null;
        }
        bytes = throttled ? EMPTY : Arrays.copyOf(bytes, (int) capacity);
    }

    /** Whether as many bytes have arrived as were announced. */
    boolean isComplete() {
        return length == contentLength;
    }

    boolean isTooLong() {
        return Math.max(length, contentLength) > ApiRequest.MAX_BODY_BYTES;
    }

    /** Whether the memory budget had no room. */
    boolean isThrottled() {
        return throttled && !isTooLong();
    }

    private boolean isDropped() {
        return throttled || isTooLong();
    }

    /** The bytes received so far; empty if the body was dropped. */
    byte[] bytes() {
        if (isDropped()) {
            bytes = EMPTY;
        } else if (length != bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) length);
        }
        return bytes;
    }

    /** Returns the memory to the budget. */
    void release() {
        Reservation held = reservation;
        if (held != null) {
            held.close();
        }
    }
}
