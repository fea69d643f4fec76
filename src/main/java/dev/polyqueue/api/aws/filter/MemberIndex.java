package dev.polyqueue.api.aws.filter;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/**
 * Where the members of a large JSON object begin in the document, so that a pattern reads only those that it names. It
 * takes eight bytes for each member, of which the shortest has five characters. Thread-safe.
 */
final class MemberIndex {

    /** A member or a document with fewer characters is quickly parsed again. */
    static final int LARGE = 2_048;

    /** Bounds the recursion and the number of indexes. Deeper objects have none, and neither do those in arrays. */
    static final int MAX_LEVELS = 4;

    /** Bounds the memory for building an index. An object with more members has none. */
    private static final int MAX_MEMBERS = 16_384;

    /**
     * A member that may be {@link #LARGE}.
     *
     * @param end an offset after its value
     * @param index that of its value, if it has one
     */
    record LargeMember(
            String name,
            int end,
            boolean isScalar,
            @Nullable MemberIndex index) {}

    /** Sorted. The high half of each is the hash code of the name up to its first dot, and the low half the offset. */
    private final long[] members;

    private final Map<Integer, LargeMember> largeByOffset;

    private MemberIndex(long[] members, Map<Integer, LargeMember> largeByOffset) {
        this.members = members;
        this.largeByOffset = largeByOffset;
    }

    /** Reads the parser's current value to its end. Returns null unless it is a large object within the bounds. */
    static @Nullable MemberIndex read(JsonParser parser, int levels) {
        if (levels == 0 || !parser.isExpectedStartObjectToken()) {
            parser.skipChildren();
            return null;
        }
        int objectStart = tokenStart(parser);
        LongStream.Builder members = LongStream.builder();
        Map<Integer, LargeMember> large = new HashMap<>();
        int count = 0;
        String name = parser.nextName();
        int start = tokenStart(parser);
        while (name != null) {
            boolean isScalar = parser.nextToken().isScalarValue();
            MemberIndex inner = read(parser, levels - 1);
            String next = parser.nextName();
            int nextStart = tokenStart(parser); // or the closing brace
            if (++count <= MAX_MEMBERS) {
                int dot = name.indexOf('.');
                members.add(entry((dot < 0 ? name : name.substring(0, dot)).hashCode(), start));
                if (nextStart - start >= LARGE) {
                    large.put(start, new LargeMember(name, nextStart + 1, isScalar, inner));
                }
            }
            name = next;
            start = nextStart;
        }
        return start - objectStart < LARGE || count > MAX_MEMBERS
                ? null
                : new MemberIndex(members.build().sorted().toArray(), large);
    }

    private static int tokenStart(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    private static long entry(int hash, int offset) {
        return (long) hash << Integer.SIZE | offset;
    }

    /**
     * The offsets of all members whose name up to its first dot is one of these, and perhaps of some others; null if
     * there are more than the limit.
     */
    int @Nullable [] offsetsOf(Collection<String> names, int limit) {
        int[] offsets = names.stream()
                .mapToInt(String::hashCode)
                .distinct()
                .flatMap(hash -> IntStream.range(position(entry(hash, 0)), position(entry(hash, Integer.MAX_VALUE))))
                .limit(limit + 1L)
                .map(position -> (int) members[position])
                .toArray();
        return offsets.length > limit ? null : offsets;
    }

    /** @param absent no member has its offset */
    private int position(long absent) {
        return -Arrays.binarySearch(members, absent) - 1;
    }

    /** The large members, by their offsets. */
    Map<Integer, LargeMember> large() {
        return largeByOffset;
    }
}
