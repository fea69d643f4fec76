package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import java.security.SecureRandom;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * An Oracle Cloud identifier (contract section 2.7): {@code ocid1.<type>.oc1.<region>.<unique>}.
 *
 * @param type type of the resource, one of the constants here
 * @param region region of the resource
 * @param unique lower-case letters and digits
 */
public record Ocid(String type, String region, String unique) {

    public static final String QUEUE = "queue";
    public static final String CONSUMER_GROUP = "queueconsumergroup";
    public static final String WORK_REQUEST = "queueworkrequest";

    /** Suffix of a queue's OCID that addresses its dead letters. */
    public static final String DEAD_LETTERS = "-dlq";

    private static final String REALM = "oc1";
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int LENGTH = 60;
    private static final int MAX_LENGTH = 255;
    /**
     * The length of the prefix that a consumer group's unique part shares with its queue's. The queue is looked up by
     * it.
     */
    private static final int PREFIX_LENGTH = 30;

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Generates a random OCID. */
    public static Ocid random(String type, String region) {
        return new Ocid(type, region, random(LENGTH));
    }

    /** Generates a random OCID for a consumer group of a queue. */
    public static Ocid newConsumerGroup(Ocid queue) {
        return new Ocid(
                CONSUMER_GROUP,
                queue.region,
                queue.unique.substring(0, PREFIX_LENGTH) + random(LENGTH - PREFIX_LENGTH));
    }

    /** Derives the OCID of a queue from the names that identify it, so that every server computes the same OCID. */
    public static Ocid deriveQueue(String region, String... names) {
        return new Ocid(QUEUE, region, derived(LENGTH, names));
    }

    /** Derives the OCID of a consumer group from its queue and its name. */
    public static Ocid deriveConsumerGroup(Ocid queue, String name) {
        String ownPart = derived(LENGTH - PREFIX_LENGTH, queue.unique, name);
        return new Ocid(CONSUMER_GROUP, queue.region, queue.unique.substring(0, PREFIX_LENGTH) + ownPart);
    }

    /** Parses an OCID; null if the text is not an OCID of that type. */
    public static @Nullable Ocid parse(String type, String text) {
        String[] parts = text.length() > MAX_LENGTH ? new String[0] : text.split("\\.", -1);
        boolean fits = parts.length == 5 && parts[0].equals("ocid1") && parts[1].equals(type) && parts[2].equals(REALM);
        return fits && isPlain(parts[3]) && isPlain(parts[4]) && parts[4].length() == LENGTH
                ? new Ocid(type, parts[3], parts[4])
                : null;
    }

    private static boolean isPlain(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-');
    }

    /** @throws OciException if the text is not the OCID of a queue */
    public static Ocid queue(String text) {
        Ocid ocid = parse(QUEUE, text);
        if (ocid == null) {
            throw OciErrors.notFound("queue " + text);
        }
        return ocid;
    }

    /** Removes the suffix {@link #DEAD_LETTERS}, if the text has it. */
    public static String withoutDeadLetters(String text) {
        return text.endsWith(DEAD_LETTERS) ? text.substring(0, text.length() - DEAD_LETTERS.length()) : text;
    }

    /** The key of the queue with this OCID in an account. */
    public QueueKey key(String account) {
        return new QueueKey(Provider.OCI, account, region, unique);
    }

    /** The OCID of the queue with that key. */
    public static Ocid of(QueueKey key) {
        return new Ocid(QUEUE, key.region(), key.name());
    }

    /** The start of the unique part, which a queue shares with its consumer groups. */
    public String queuePrefix() {
        return unique.substring(0, PREFIX_LENGTH);
    }

    @Override
    public String toString() {
        return "ocid1." + type + "." + REALM + "." + region + "." + unique;
    }

    private static String derived(int length, String... names) {
        return text(DigestUtils.sha512(String.join("\0", names)), length);
    }

    private static String random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return text(bytes, length);
    }

    private static String text(byte[] bytes, int length) {
        StringBuilder text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            text.append(ALPHABET.charAt(Math.floorMod(bytes[i], ALPHABET.length())));
        }
        return text.toString();
    }
}
