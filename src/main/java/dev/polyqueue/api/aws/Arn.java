package dev.polyqueue.api.aws;

import java.util.Optional;

/**
 * An Amazon Resource Name.
 *
 * @param partition {@code aws}, or another partition such as {@code aws-cn}
 * @param resource everything after the account; may contain colons
 */
public record Arn(String partition, String service, String region, String account, String resource) {

    /** The minimum number of colon-separated parts in an ARN. */
    public static final int PARTS = 6;

    /** Far more than AWS allows. Parsing copies the text, and a request can hold one that would then fill the heap. */
    private static final int MAX_LENGTH = 1 << 16;

    /** Parses an ARN; empty if the text is malformed or too long. */
    public static Optional<Arn> parse(String text) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String[] parts = text.split(":", PARTS);
        if (parts.length != PARTS || !parts[0].equals("arn") || parts[5].isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Arn(parts[1], parts[2], parts[3], parts[4], parts[5]));
    }

    public static String partitionOf(String region) {
        return Partition.of(region).id();
    }

    @Override
    public String toString() {
        return "arn:" + partition + ":" + service + ":" + region + ":" + account + ":" + resource;
    }
}
