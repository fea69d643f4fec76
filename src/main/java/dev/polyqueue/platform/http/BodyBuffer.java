package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import org.apache.commons.codec.digest.DigestUtils;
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
    private final @Nullable BodyFilter filter;

    /** Only for a filtered body, whose digest cannot be computed afterwards. */
    private final @Nullable MessageDigest digest;

    /** The free space that a read needs. A filtered body may never fill it, and must not be read byte by byte. */
    private final int minRoom;

    private volatile @Nullable Reservation reservation;
    private byte[] bytes = EMPTY;
    private long received;

    /** The number of bytes that are kept. */
    private int length;

    private boolean throttled;
    private byte @Nullable [] sha256;

    /** @param contentLength negative if it is not known */
    BodyBuffer(long contentLength, MemoryBudget budget, @Nullable BodyFilter filter) {
        this.contentLength = contentLength;
        this.budget = budget;
        this.filter = filter;
        this.digest = filter == null ? null : DigestUtils.getSha256Digest();
        this.minRoom = filter == null ? 1 : FIRST_BYTES;
    }

    /**
     * Reads once. A body that is too long or throttled is dropped: many clients read no response while they are
     * sending.
     *
     * @return false at the end of the stream
     */
    boolean readFrom(InputStream in) throws IOException {
        if (!isDropped() && bytes.length - length < minRoom && bytes.length != contentLength) {
            grow();
        }
        boolean dropped = isDropped();
        int count = dropped ? in.read(new byte[FIRST_BYTES]) : in.read(bytes, length, bytes.length - length);
        if (count > 0) {
            received += count;
            length += dropped ? 0 : keep(count);
        }
        return count >= 0;
    }

    private int keep(int count) {
        if (digest != null) {
            digest.update(bytes, length, count);
        }
        return filter == null ? count : filter.filter(bytes, length, count);
    }

    /**
     * Reserves all memory for a large body at once. Otherwise concurrent requests could each get a part, and all fail.
     */
    private void grow() {
        long capacity = Math.clamp(4L * bytes.length, FIRST_BYTES, ApiRequest.MAX_BODY_BYTES + minRoom);
        if (contentLength >= 0 && (capacity > contentLength || (capacity > SMALL_BYTES && filter == null))) {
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
        return received == contentLength;
    }

    boolean isTooLong() {
        long maxBytes = filter == null ? ApiRequest.MAX_BODY_BYTES : filter.maxBytes();
        return Math.max(received, contentLength) > maxBytes || length > ApiRequest.MAX_BODY_BYTES;
    }

    /** Whether the memory budget had no room. */
    boolean isThrottled() {
        return throttled && !isTooLong();
    }

    private boolean isDropped() {
        return throttled || isTooLong();
    }

    /** The bytes kept so far; empty if the body was dropped. */
    byte[] bytes() {
        if (isDropped()) {
            bytes = EMPTY;
        } else if (length != bytes.length) {
            bytes = Arrays.copyOf(bytes, length);
        }
        return bytes;
    }

    /** The SHA-256 digest of the complete body as it was sent, with the parts that a filter has discarded. */
    byte[] sha256() {
        if (sha256 == null) {
            sha256 = digest == null ? DigestUtils.sha256(bytes()) : digest.digest();
        }
        return sha256;
    }

    /** The bytes of the budget that the body holds. */
    long reservedBytes() {
        Reservation held = reservation;
        return held == null ? 0 : held.bytes();
    }

    /** Returns the memory to the budget. */
    void release() {
        Reservation held = reservation;
        if (held != null) {
            held.close();
        }
    }
}
