package dev.polyqueue.engine.message.archive;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.SequencedMap;

/** Decides which archives make room. The largest are cut to a common size, so a busy queue spares a quiet one. */
final class EvictionPlan {

    private EvictionPlan() {}

    /** Returns how many bytes each archive must give up to fit the limit, the largest first. Omits the others. */
    static <A> SequencedMap<A, Long> of(Map<A, Long> sizes, long limit) {
        List<Entry<A, Long>> smallestFirst =
                sizes.entrySet().stream().sorted(Entry.comparingByValue()).toList();
        SequencedMap<A, Long> excess = new LinkedHashMap<>();
        long room = limit;
        int others = smallestFirst.size();
        for (Entry<A, Long> archive : smallestFirst) {
            long kept = Math.min(archive.getValue(), room / others--);
            room -= kept;
            if (kept < archive.getValue()) {
                excess.putFirst(archive.getKey(), archive.getValue() - kept);
            }
        }
        return excess;
    }
}
