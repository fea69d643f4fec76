package dev.polyqueue.api.aws;

import dev.polyqueue.engine.message.Attributes.Attribute;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;

/** Computes the digests with which clients verify messages (contract section 4.3). */
public final class Digests {

    private static final HexFormat HEX = HexFormat.of();
    private static final byte TEXT = 1;
    private static final byte BINARY = 2;

    private static final ThreadLocal<MessageDigest> MD5 = ThreadLocal.withInitial(DigestUtils::getMd5Digest);

    private Digests() {}

    /** Lower-case hexadecimal MD5. */
    public static String md5(byte[] bytes) {
        return HEX.formatHex(MD5.get().digest(bytes));
    }

    /** Lower-case hexadecimal SHA-256, used as the content-based deduplication ID. */
    public static String sha256(byte[] bytes) {
        return DigestUtils.sha256Hex(bytes);
    }

    /** MD5 of the attributes, sorted by the UTF-8 bytes of their names. */
    public static String ofAttributes(List<Attribute> attributes) {
        byte[][] names = new byte[attributes.size()][];
        Integer[] order = new Integer[names.length];
        for (int i = 0; i < names.length; i++) {
            names[i] = utf8(attributes.get(i).name());
            order[i] = i;
        }
        Arrays.sort(order, (a, b) -> Arrays.compareUnsigned(names[a], names[b]));
        MessageDigest md5 = MD5.get();
        for (int i : order) {
            Attribute attribute = attributes.get(i);
            update(md5, names[i]);
            update(md5, utf8(attribute.type()));
            md5.update(attribute.binary() ? BINARY : TEXT);
            update(md5, attribute.value());
        }
        return HEX.formatHex(md5.digest());
    }

    private static void update(MessageDigest md5, byte[] bytes) {
        md5.update((byte) (bytes.length >>> 24));
        md5.update((byte) (bytes.length >>> 16));
        md5.update((byte) (bytes.length >>> 8));
        md5.update((byte) bytes.length);
        md5.update(bytes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
