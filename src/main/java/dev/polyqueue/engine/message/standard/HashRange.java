package dev.polyqueue.engine.message.standard;

import java.util.ArrayList;
import java.util.List;

/** The message groups with hashes from {@code low} to {@code high}, both included. */
record HashRange(long low, long high) {

    static List<HashRange> only(long group) {
        return List.of(new HashRange(group, group));
    }

    static List<HashRange> allExcept(List<Long> groups) {
        List<HashRange> ranges = new ArrayList<>();
        long low = 1;
        for (long group : groups.stream().sorted().toList()) {
            ranges.add(new HashRange(low, group - 1));
            low = group + 1;
        }
        ranges.add(new HashRange(low, Long.MAX_VALUE));
        return ranges;
    }
}
