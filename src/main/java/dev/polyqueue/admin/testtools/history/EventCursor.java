package dev.polyqueue.admin.testtools.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the events of some accounts in order. Each call to {@link #next} continues where the last one ended. */
public final class EventCursor {

    private final History history;
    private final Set<String> accounts;

    /** For each account, the event number after which reading starts. */
    private final Map<String, Long> starts = new HashMap<>();

    private long position;

    /** @param after the event number after which to start; null to start at each account's last reset */
    public EventCursor(History history, Set<String> accounts, @Nullable Long after) {
        this.history = history;
        this.accounts = accounts;
        accounts.forEach(account -> starts.put(account, after == null ? history.resetAt(account) : after));
    }

    /** The events since the last call. */
    public synchronized List<MessageEvent> next() {
        long before = history.lastNumber();
        List<MessageEvent> events = history.read(accounts, account -> Math.max(position, start(account)));
        position = Math.max(before, events.isEmpty() ? 0 : events.getLast().number());
        return events;
    }

    /** The event number up to which everything has been read. */
    public synchronized long position() {
        return position;
    }

    /** All events since the cursor's start, with their messages in their current state. */
    public List<MessageEvent> all() {
        return history.read(accounts, this::start);
    }

    /** Whether any event since the cursor's start was dropped for lack of memory. */
    public boolean isIncomplete() {
        return accounts.stream().anyMatch(account -> history.isIncomplete(account, start(account)));
    }

    private long start(String account) {
        return starts.getOrDefault(account, 0L);
    }
}
