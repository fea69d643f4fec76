package dev.polyqueue.api.aws.sqs.conformance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A simple in-memory model of a FIFO queue (contract section 5.9). The deliverable messages of a group are those from
 * its head up to the first that is in flight.
 */
final class FifoModel {

    static final class Entry {
        final String body;
        final String group;
        private long visibleAt;
        private int receives;
        private @Nullable String handle;

        Entry(String body, String group) {
            this.body = body;
            this.group = group;
        }

        int receives() {
            return receives;
        }
    }

    private final Map<String, List<Entry>> groups = new LinkedHashMap<>();
    private final Map<String, Entry> byHandle = new LinkedHashMap<>();
    private long now;

    void advanceClock(long millis) {
        now += millis;
    }

    void send(String group, String body) {
        groups.computeIfAbsent(group, name -> new ArrayList<>()).add(new Entry(body, group));
    }

    List<Entry> deliverable(String group) {
        List<Entry> prefix = new ArrayList<>();
        for (Entry entry : groups.getOrDefault(group, List.of())) {
            if (entry.visibleAt > now) {
                break;
            }
            prefix.add(entry);
        }
        return prefix;
    }

    int deliverable() {
        return groups.keySet().stream()
                .mapToInt(group -> deliverable(group).size())
                .sum();
    }

    /** The message with that body, which must have been sent and not deleted. */
    Entry withBody(String body) {
        return groups.values().stream()
                .flatMap(List::stream)
                .filter(entry -> entry.body.equals(body))
                .findFirst()
                .orElseThrow(() -> new AssertionError(body + " was deleted or never sent"));
    }

    void receive(Entry entry, String handle, long timeoutMillis) {
        entry.visibleAt = now + timeoutMillis;
        entry.receives++;
        entry.handle = handle;
        byHandle.put(handle, entry);
    }

    /** All receipt handles that were ever returned. */
    List<String> handles() {
        return List.copyOf(byHandle.keySet());
    }

    /** The message of a receipt handle, if the handle is from its last receive and the message is still in flight. */
    Optional<Entry> inFlight(String handle) {
        Entry entry = Objects.requireNonNull(byHandle.get(handle));
        return exists(entry) && handle.equals(entry.handle) && entry.visibleAt > now
                ? Optional.of(entry)
                : Optional.empty();
    }

    boolean isDeleted(String handle) {
        return !exists(Objects.requireNonNull(byHandle.get(handle)));
    }

    void changeVisibility(Entry entry, long timeoutMillis) {
        entry.visibleAt = now + timeoutMillis;
    }

    void delete(Entry entry) {
        groups.getOrDefault(entry.group, new ArrayList<>()).remove(entry);
    }

    private boolean exists(Entry entry) {
        return groups.getOrDefault(entry.group, List.of()).contains(entry);
    }
}
