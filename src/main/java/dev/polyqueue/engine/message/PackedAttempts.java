package dev.polyqueue.engine.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.DeliveryAttempt.Late;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts attempts to and from the column {@code attempts}. The newest comes first, so that a statement can change or
 * remove it at a fixed offset, without the server reading the row. Each entry has:
 *
 * <ol>
 *   <li>its length in two bytes, and its number in four;
 *   <li>what a visibility change overwrites: {@code hiddenUntil}, {@code changedAt} and a byte for the end;
 *   <li>{@code receivedAt}, and the consumer after one byte for its length;
 *   <li>a byte that says whether a late delete or extension follows, with its two times;
 *   <li>the error, in the remaining bytes.
 * </ol>
 */
public final class PackedAttempts {

    /** Where an entry's number begins, counted from 1 as in SQL. */
    public static final int NUMBER_POSITION = 1 + Short.BYTES;

    /** Where the bytes of {@link #change} go, counted from 1. */
    public static final int CHANGE_POSITION = NUMBER_POSITION + Integer.BYTES;

    /** How many of the bytes of {@link #change} hold the timeout. They come first. */
    public static final int TIMEOUT_BYTES = Long.BYTES;

    /** Where an entry's end is, counted from 1. */
    public static final int END_POSITION = CHANGE_POSITION + 2 * Long.BYTES;

    private static final int MAX_CONSUMER_BYTES = 128;
    private static final int MAX_ERROR_BYTES = 256;

    private static final int CHANGE_BYTES = 2 * Long.BYTES + 1;
    private static final int FIXED_BYTES = CHANGE_POSITION - 1 + CHANGE_BYTES + Long.BYTES + 2;
    private static final int LATE_BYTES = 2 * Long.BYTES;

    private static final byte IN_TIME = 0;
    private static final byte LATE_EXTENSION = 1;
    private static final byte LATE_DELETE = 2;

    private static final End[] ENDS = End.values();
    private static final byte[] ELLIPSIS = "…".getBytes(UTF_8);

    private PackedAttempts() {}

    /** The bytes that record a visibility change in the latest attempt. {@link End#NONE} keeps the recorded end. */
    public static byte[] change(long hiddenUntil, End end, long now) {
        ByteBuffer out = ByteBuffer.allocate(end == End.NONE ? TIMEOUT_BYTES : CHANGE_BYTES)
                .putLong(Math.max(now, hiddenUntil));
        return (end == End.NONE ? out : out.putLong(now).put((byte) end.ordinal())).array();
    }

    /** @param attempts oldest first */
    static byte[] pack(List<DeliveryAttempt> attempts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        attempts.reversed().forEach(attempt -> out.writeBytes(pack(attempt)));
        return out.toByteArray();
    }

    static byte[] pack(DeliveryAttempt attempt) {
        byte[] consumer = truncated(attempt.consumer(), MAX_CONSUMER_BYTES);
        byte[] error = attempt.error() == null ? new byte[0] : truncated(attempt.error(), MAX_ERROR_BYTES);
        Late late = attempt.late();
        int length = FIXED_BYTES + consumer.length + (late == null ? 0 : LATE_BYTES) + error.length;
        ByteBuffer out = ByteBuffer.allocate(length)
                .putShort((short) length)
                .putInt(attempt.number())
                .putLong(attempt.hiddenUntil())
                .putLong(attempt.changedAt())
                .put((byte) attempt.end().ordinal())
                .putLong(attempt.receivedAt())
                .put((byte) consumer.length)
                .put(consumer);
        if (late == null) {
            out.put(IN_TIME);
        } else {
            out.put(late.deletes() ? LATE_DELETE : LATE_EXTENSION)
                    .putLong(late.at())
                    .putLong(late.deadline());
        }
        return out.put(error).array();
    }

    /** Returns the attempts oldest first. */
    static List<DeliveryAttempt> unpack(byte[] packed) {
        List<DeliveryAttempt> attempts = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(packed);
        while (in.hasRemaining()) {
            int next = in.position() + in.getShort();
            int number = in.getInt();
            long hiddenUntil = in.getLong();
            long changedAt = in.getLong();
            End end = ENDS[in.get()];
            long receivedAt = in.getLong();
            String consumer = text(in, Byte.toUnsignedInt(in.get()));
            byte lateness = in.get();
            Late late = lateness == IN_TIME ? null : new Late(lateness == LATE_DELETE, in.getLong(), in.getLong());
            String error = in.position() == next ? null : text(in, next - in.position());
            attempts.add(new DeliveryAttempt(number, receivedAt, consumer, hiddenUntil, end, changedAt, late, error));
        }
        return attempts.reversed();
    }

    private static String text(ByteBuffer in, int length) {
        String text = new String(in.array(), in.position(), length, UTF_8);
        in.position(in.position() + length);
        return text;
    }

    private static byte[] truncated(String text, int maxBytes) {
        byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length <= maxBytes) {
            return bytes;
        }
        int end = maxBytes - ELLIPSIS.length;
        while ((bytes[end] & 0xC0) == 0x80) { // within a character
            end--;
        }
        System.arraycopy(ELLIPSIS, 0, bytes, end, ELLIPSIS.length);
        return Arrays.copyOf(bytes, end + ELLIPSIS.length);
    }
}
