package dev.polyqueue.api.mns;

import dev.polyqueue.platform.web.ApiRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The path of a request, still percent-encoded. Empty parts are dropped, since clients send {@code //} if their
 * endpoint ends in a slash (contract section 1.2).
 *
 * @param parts the parts between slashes
 */
record MnsPath(List<String> parts) {

    /** The characters allowed in a request target. Percent-encoding is checked separately. */
    private static final Pattern TARGET = Pattern.compile("[!$-;=?-Z_a-z~]*");

    private static final int MAX_TARGET_LENGTH = 8_000;

    /**
     * Reads the path of a request.
     *
     * @throws MnsException if the URL is too long, leads upwards, or has characters that must be encoded
     */
    static MnsPath of(ApiRequest request) {
        String query = request.query();
        String target = request.path() + (query == null ? "" : "?" + query);
        if (target.length() > MAX_TARGET_LENGTH) {
            throw MnsErrors.unreadableUrl("is too long");
        }
        if (!TARGET.matcher(target).matches()) {
            throw MnsErrors.unreadableUrl("has characters that must be percent-encoded");
        }
        MnsPath path = of(request.path());
        if (path.parts().contains("..")) {
            throw MnsErrors.unreadableUrl("must not contain \"..\"");
        }
        return path;
    }

    static MnsPath of(String uri) {
        return new MnsPath(
                Arrays.stream(uri.split("/")).filter(part -> !part.isEmpty()).toList());
    }

    /** The first parts, each preceded by a slash; empty if there are none. */
    String prefix(int length) {
        return length == 0 ? "" : "/" + String.join("/", parts.subList(0, length));
    }

    /**
     * The parts from an index on, decoded.
     *
     * @throws MnsException if one is not properly encoded
     */
    List<String> segments(int from) {
        List<String> segments = new ArrayList<>(parts.size() - from);
        try {
            for (String part : parts.subList(from, parts.size())) {
                segments.add(Query.decode(part));
            }
        } catch (MnsException undecodable) {
            throw MnsErrors.unreadableUrl("is not properly percent-encoded");
        }
        return segments;
    }
}
