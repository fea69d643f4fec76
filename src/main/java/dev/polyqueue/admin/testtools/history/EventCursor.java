package dev.polyqueue.admin.testtools.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the events of some accounts in their order, each time those that are new. */
public final class EventCursor {

    private final History history;
    private final Set<String> accounts;

    /** For each account, the number of the last event that is not wanted. */
    private final Map<String, Long> starts = new HashMap<>();

    private long position;

    /** @param after the number of the last event that is not wanted; null to begin at the last reset of each account */
    public EventCursor(History history, Set<String> accounts, @Nullable Long after) {
        this.history = history;
        this.accounts = accounts;
        accounts.forEach(account -> starts.put(account, after == null ? history.resetAt(account) : after));
    }

    /** The events since the last call. */
    public synchronized List<MessageEvent> next() {
        long before = history.lastNumber();
        List<MessageEvent> events = history.read(accounts, account -> Math.max(position, start(account)));
        position = Math.max(
                before, events.isEmpty() ? 0 : events.get(events.size() - 1).number());
        return events;
    }

    /** The number up to which everything was read. */
    public synchronized long position() {
        return position;
    }

    /** All events from its start, with their messages as they are now. */
    public List<MessageEvent> all() {
        return history.read(accounts, this::start);
    }

    /** Whether events since its start were dropped, because there was no memory for them. */
    public boolean isIncomplete() {
        return accounts.stream().anyMatch(account -> history.isIncomplete(account, start(account)));
    }

    private long start(String account) {
        return starts.getOrDefault(account, 0L);
    }
}
