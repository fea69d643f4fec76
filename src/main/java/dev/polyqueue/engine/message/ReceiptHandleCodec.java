package dev.polyqueue.engine.message;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.crypto.Mac;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;

/**
 * Encodes receipts as opaque, URL-safe receipt handles and decodes them. Handles are authenticated: those that this
 * service did not issue are rejected.
 */
public final class ReceiptHandleCodec {

    private static final int MAC_BYTES = 12;
    private static final int FIXED_BYTES = 8 + 4 + 4 + 8 + 8 + 4 + 8 + 8;
    private static final int MAX_CHARS = 1024;

    /** Set in the receive count if a note follows the fixed part, after one byte for its length. */
    private static final int HAS_NOTE = Integer.MIN_VALUE;

    private static final byte[] NO_NOTE = {};

    /**
     * The content of a handle.
     *
     * @param note what an API has added to the receipt, up to 255 bytes
     */
    public record Content(Receipt receipt, byte[] note) {}

    private record KeyedMac(byte[] secret, Mac mac) {}

    private final Supplier<byte[]> secret;
    private final ThreadLocal<KeyedMac> macs = new ThreadLocal<>();

    /** @param secret returns the current secret, which all servers share; at least 16 bytes */
    public ReceiptHandleCodec(Supplier<byte[]> secret) {
        this.secret = secret;
    }

    /**
     * Encodes a receipt with the characters A-Z, a-z, 0-9, '-' and '_', at most 300 of them if the message group is
     * ASCII.
     */
    public String encode(Receipt receipt) {
        return encode(receipt, NO_NOTE);
    }

    /** Like {@link #encode(Receipt)}, with a {@linkplain Content#note note} that makes the handle longer. */
    public String encode(Receipt receipt, byte[] note) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(toBytes(receipt, note));
    }

    /** Decodes a handle; empty if it was not written by {@link #encode} with the same secret. */
    public Optional<Receipt> decode(String handle) {
        return decodeWithNote(handle).map(Content::receipt);
    }

    /** Like {@link #decode(String)}, but also returns the note. */
    public Optional<Content> decodeWithNote(String handle) {
        return decode(handle, Base64.getUrlDecoder()::decode);
    }

    /** Encodes a receipt with the characters 0-9 and a-f, at most 400 of them if the message group is ASCII. */
    public String encodeHex(Receipt receipt) {
        return HexFormat.of().formatHex(toBytes(receipt, NO_NOTE));
    }

    /** Decodes a handle; empty if it was not written by {@link #encodeHex} with the same secret. */
    public Optional<Receipt> decodeHex(String handle) {
        return decode(handle, HexFormat.of()::parseHex).map(Content::receipt);
    }

    private byte[] toBytes(Receipt receipt, byte[] note) {
        byte[] group = receipt.messageGroup() == null
                ? new byte[0]
                : receipt.messageGroup().getBytes(StandardCharsets.UTF_8);
        boolean hasNote = note.length > 0;
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + (hasNote ? 1 + note.length : 0) + group.length + MAC_BYTES);
        out.putLong(receipt.queueId());
        out.putInt(receipt.consumerGroupId());
        out.putInt(receipt.bucket());
        out.putLong(receipt.visibleAt());
        out.putLong(receipt.id());
        out.putInt(receipt.receiveCount() | (hasNote ? HAS_NOTE : 0));
        out.putLong(receipt.receivedAt());
        out.putLong(receipt.sentAt());
        if (hasNote) {
            out.put((byte) note.length).put(note);
        }
        out.put(group);
        out.put(mac(out.array(), out.position()), 0, MAC_BYTES);
        return out.array();
    }

    private Optional<Content> decode(String handle, Function<String, byte[]> decoder) {
        if (handle.length() > MAX_CHARS) {
            return Optional.empty();
        }
        byte[] bytes;
        try {
            bytes = decoder.apply(handle);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        int length = bytes.length - MAC_BYTES;
        if (length < FIXED_BYTES || !isAuthentic(bytes, length)) {
            return Optional.empty();
        }
        return Optional.of(read(ByteBuffer.wrap(bytes, 0, length)));
    }

    private static Content read(ByteBuffer in) {
        long queueId = in.getLong();
        int consumerGroupId = in.getInt();
        int bucket = in.getInt();
        long visibleAt = in.getLong();
        long id = in.getLong();
        int count = in.getInt();
        long receivedAt = in.getLong();
        long sentAt = in.getLong();
        byte[] note = (count & HAS_NOTE) == 0 ? NO_NOTE : new byte[Byte.toUnsignedInt(in.get())];
        in.get(note);
        String group = in.hasRemaining()
                ? new String(in.array(), in.position(), in.remaining(), StandardCharsets.UTF_8)
                : null;
        return new Content(
                new Receipt(
                        queueId, consumerGroupId, bucket, visibleAt, id, count & ~HAS_NOTE, receivedAt, sentAt, group),
                note);
    }

    private boolean isAuthentic(byte[] bytes, int length) {
        byte[] given = Arrays.copyOfRange(bytes, length, bytes.length);
        return MessageDigest.isEqual(given, Arrays.copyOf(mac(bytes, length), MAC_BYTES));
    }

    private byte[] mac(byte[] bytes, int length) {
        byte[] current = secret.get();
        KeyedMac keyed = macs.get();
        if (keyed == null || !Arrays.equals(keyed.secret, current)) {
            keyed = new KeyedMac(current, HmacUtils.getInitializedMac(HmacAlgorithms.HMAC_SHA_256, current));
            macs.set(keyed);
        }
        Mac mac = keyed.mac;
        mac.update(bytes, 0, length);
        return mac.doFinal();
    }
}
