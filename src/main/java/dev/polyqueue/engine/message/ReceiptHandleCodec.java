package dev.polyqueue.engine.message;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encodes receipts as opaque, URL-safe receipt handles and decodes them. Handles are authenticated: those that this
 * service did not issue are rejected.
 */
public final class ReceiptHandleCodec {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int MAC_BYTES = 12;
    private static final int FIXED_BYTES = 8 + 4 + 4 + 8 + 8 + 4 + 8 + 8;
    private static final int MAX_CHARS = 1024;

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
        return Base64.getUrlEncoder().withoutPadding().encodeToString(toBytes(receipt));
    }

    /** Decodes a handle; empty if it was not written by {@link #encode} with the same secret. */
    public Optional<Receipt> decode(String handle) {
        return decode(handle, Base64.getUrlDecoder()::decode);
    }

    /** Encodes a receipt with the characters 0-9 and a-f, at most 400 of them if the message group is ASCII. */
    public String encodeHex(Receipt receipt) {
        return HexFormat.of().formatHex(toBytes(receipt));
    }

    /** Decodes a handle; empty if it was not written by {@link #encodeHex} with the same secret. */
    public Optional<Receipt> decodeHex(String handle) {
        return decode(handle, HexFormat.of()::parseHex);
    }

    private byte[] toBytes(Receipt receipt) {
        byte[] group = receipt.messageGroup() == null
                ? new byte[0]
                : receipt.messageGroup().getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + group.length + MAC_BYTES);
        out.putLong(receipt.queueId());
        out.putInt(receipt.consumerGroupId());
        out.putInt(receipt.bucket());
        out.putLong(receipt.visibleAt());
        out.putLong(receipt.id());
        out.putInt(receipt.receiveCount());
        out.putLong(receipt.receivedAt());
        out.putLong(receipt.sentAt());
        out.put(group);
        out.put(mac(out.array(), out.position()), 0, MAC_BYTES);
        return out.array();
    }

    private Optional<Receipt> decode(String handle, Function<String, byte[]> decoder) {
        if (handle.length() > MAX_CHARS) {
            return Optional.empty();
        }
        byte[] bytes;
        try {
            bytes = decoder.apply(handle);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        int length = bytes.length - MAC_BYTES;
        if (length < FIXED_BYTES || !isAuthentic(bytes, length)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, 0, length);
        return Optional.of(
                new Receipt( // in the order of toBytes()
                        in.getLong(),
                        in.getInt(),
                        in.getInt(),
                        in.getLong(),
                        in.getLong(),
                        in.getInt(),
                        in.getLong(),
                        in.getLong(),
                        in.hasRemaining()
                                ? new String(bytes, FIXED_BYTES, length - FIXED_BYTES, StandardCharsets.UTF_8)
                                : null));
    }

    private boolean isAuthentic(byte[] bytes, int length) {
        byte[] given = Arrays.copyOfRange(bytes, length, bytes.length);
        return MessageDigest.isEqual(given, Arrays.copyOf(mac(bytes, length), MAC_BYTES));
    }

    private byte[] mac(byte[] bytes, int length) {
        byte[] current = secret.get();
        KeyedMac keyed = macs.get();
        if (keyed == null || !Arrays.equals(keyed.secret, current)) {
            keyed = new KeyedMac(current, newMac(new SecretKeySpec(current, ALGORITHM)));
            macs.set(keyed);
        }
        Mac mac = keyed.mac;
        mac.update(bytes, 0, length);
        return mac.doFinal();
    }

    private static Mac newMac(SecretKeySpec key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
