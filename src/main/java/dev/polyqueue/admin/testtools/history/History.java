package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.history.EventLog.Chunk;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory history of the message events on this server since it started. The oldest events are dropped when the
 * history exceeds its size limit.
 */
public final class History implements AccountState, ServerState {

    /** Beyond this number, the least recently used account is evicted. */
    static final int MAX_ACCOUNTS = 10_000;

    private static final int MAX_CHUNK = 1 << 20;
    private static final int MIN_CHUNKS = 16;

    /**
     * The table of messages whose content is already in the log has 2 to this power slots. Content that the table has
     * lost track of is simply written again.
     */
    private static final int WRITTEN_BITS = 15;

    private final class Account {
        final EventLog log = new EventLog(maxChunk, chunks::add);

        /** Caches the decoded events since the last reset, for as long as the account has listeners. */
        @Nullable
        EventReader reader;
    }

    private final long maxBytes;
    private final int maxChunk;

    /** In order of last use. */
    private final SequencedMap<String, Account> accounts = new LinkedHashMap<>(16, 0.75f, true);

    /** The chunks of all logs, oldest first. */
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();

    /** By account, so that an event does not wake the checks of other tests. The lists are immutable. */
    private final Map<String, List<Runnable>> listeners = new HashMap<>();

    /**
     * A hash table of the messages whose content is already in the log: their IDs, and the numbers of the events that
     * hold the content.
     */
    private final long[] writtenIds = new long[1 << WRITTEN_BITS];

    private final long[] writtenNumbers = new long[1 << WRITTEN_BITS];
    private long bytes;
    private long lastNumber;

    public History(long maxBytes) {
        this.maxBytes = maxBytes;
        this.maxChunk = (int) Math.min(MAX_CHUNK, maxBytes / MIN_CHUNKS);
    }

    /** The latest number assigned to an event or request; 0 if there was none. */
    public synchronized long lastNumber() {
        return lastNumber;
    }

    /** @throws InvalidRequestException if the cursor is in the future, where a check could not see any events */
    public void checkCursor(@Nullable Long after) {
        if (after != null && after > lastNumber()) {
            throw new InvalidRequestException(
                    "after must be a cursor from one of this server's earlier responses, not " + after);
        }
    }

    /**
     * Assigns a number to something that is not an event, such as a request, so that it can be ordered among the
     * events.
     */
    public synchronized long nextNumber() {
        return ++lastNumber;
    }

    /**
     * Returns the latest events after the given number, oldest first. It reads only the end of each log, so it is cheap
     * enough to call often, but may lack the content of messages that were sent much earlier.
     *
     * @param names the accounts; null for all
     */
    List<MessageEvent> latest(long number, @Nullable Set<String> names, int limit) {
        long until;
        List<List<Chunk>> logs;
        synchronized (this) {
            until = lastNumber;
            logs = accounts.entrySet().stream()
                    .filter(account -> names == null || names.contains(account.getKey()))
                    .map(account -> account.getValue().log)
                    .filter(log -> log.lastNumber() > number)
                    .sorted(Comparator.comparingLong(EventLog::lastNumber).reversed())
                    .limit(limit)
                    .map(log -> log.latestChunksFor(number, limit))
                    .toList();
        }
        List<MessageEvent> events = inOrder(logs.stream().map(log -> new EventReader().read(log, number)), until);
        return events.subList(Math.max(0, events.size() - limit), events.size());
    }

    private static List<MessageEvent> inOrder(Stream<List<MessageEvent>> ofAccounts, long until) {
        return ofAccounts
                .flatMap(List::stream)
                .filter(event -> event.number() <= until)
                .sorted(Comparator.comparingLong(MessageEvent::number))
                .toList();
    }

    /** The value of {@link #lastNumber} at the account's last reset; 0 if there was none. */
    public synchronized long resetAt(String name) {
        Account account = accounts.get(name);
        return account == null ? 0 : account.log.resetAt();
    }

    /** Returns the events since each account's last reset, oldest first. */
    public List<MessageEvent> sinceReset(Set<String> names) {
        return read(names, this::resetAt);
    }

    /**
     * Returns the accounts' events, oldest first. The result has no gaps: any event that it lacks gets a higher number.
     *
     * @param after returns, for each account, the event number after which to start
     */
    List<MessageEvent> read(Set<String> names, ToLongFunction<String> after) {
        long until = lastNumber();
        return inOrder(names.stream().map(name -> read(name, after.applyAsLong(name))), until);
    }

    /** Reads an account's log. Decoding happens outside the lock, so that writers are not held up. */
    private List<MessageEvent> read(String name, long after) {
        EventReader reader = new EventReader();
        List<Chunk> written;
        synchronized (this) {
            Account account = accounts.get(name);
            if (account == null || account.log.lastNumber() <= after) {
                return List.of();
            }
            written = account.log.chunksFor(after);
            if (after >= account.log.resetAt() && hasListeners(name)) {
                reader = account.reader == null ? reader : account.reader;
                account.reader = reader;
            }
        }
        return reader.read(written, after);
    }

    /** Whether any of the account's events after the given number was dropped for lack of memory. */
    synchronized boolean isIncomplete(String name, long number) {
        Account account = accounts.get(name);
        return account != null && account.log.droppedUntil() > number;
    }

    /** Like {@link #isIncomplete(String, long)}, for all accounts. */
    synchronized boolean isIncomplete(long number) {
        return accounts.values().stream().anyMatch(account -> account.log.droppedUntil() > number);
    }

    /**
     * Registers an action that runs after new events in the accounts.
     *
     * @param action called on the thread that reports the events, so it must return immediately
     * @return a callback that unregisters the action
     */
    public synchronized Runnable listen(Set<String> names, Runnable action) {
        for (String name : names) {
            listeners.merge(
                    name,
                    List.of(action),
                    (others, added) ->
                            Stream.concat(others.stream(), added.stream()).toList());
        }
        return () -> names.forEach(name -> stopListening(name, action));
    }

    private synchronized void stopListening(String name, Runnable action) {
        listeners.computeIfPresent(name, (_, actions) -> {
            List<Runnable> others =
                    actions.stream().filter(each -> each != action).toList();
            return others.isEmpty() ? null : others;
        });
        Account account = accounts.get(name);
        if (account != null && !hasListeners(name)) {
            account.reader = null;
        }
    }

    /** Whether a check or a stream is waiting for the account's events. */
    public synchronized boolean hasListeners(String name) {
        return listeners.containsKey(name);
    }

    /**
     * Marks where {@link #sinceReset} starts. Earlier events are kept, because the failure message of a test links to
     * them.
     */
    @Override
    public synchronized void reset(Set<String> names) {
        for (String name : names) {
            Account account = account(name);
            account.log.reset(lastNumber);
            account.reader = null;
        }
    }

    /** Keeps the number counter, so that an old cursor never points at new events. */
    @Override
    public synchronized void clear() {
        accounts.clear();
        chunks.clear();
        Arrays.fill(writtenIds, 0);
        bytes = 0;
    }

    /** @param names the accounts; null for all */
    synchronized List<String> accountsAmong(@Nullable Set<String> names) {
        return accounts.keySet().stream()
                .filter(name -> names == null || names.contains(name))
                .toList();
    }

    synchronized List<Chunk> chunksOf(String name) {
        Account account = accounts.get(name);
        return account == null ? List.of() : account.log.chunks();
    }

    /**
     * Removes events from a chunk, by replacing it, because others may be reading it.
     *
     * @param unwanted gets each event with its number. It holds up the writers
     */
    synchronized void remove(String name, Chunk chunk, BiPredicate<LoggedEvent, Long> unwanted) {
        Account account = accounts.get(name);
        if (account != null && account.log.contains(chunk)) {
            Chunk copy = chunk.without(unwanted);
            if (copy != chunk) {
                account.log.replace(chunk, copy);
                EventLog.replace(chunks, chunk, copy);
                bytes += copy.bytes() - chunk.bytes();
                account.reader = null;
            }
        }
    }

    /** Adds events to an account's log. Readers see all of them or none. */
    void add(String name, List<LoggedEvent> events) {
        if (events.isEmpty()) {
            return;
        }
        List<Runnable> actions;
        synchronized (this) {
            actions = listeners.getOrDefault(name, List.of());
            EventLog log = account(name).log;
            for (LoggedEvent event : events) {
                bytes += log.add(++lastNumber, withNewContentOnly(event, log));
                while (bytes > maxBytes && chunks.size() > 1) {
                    Chunk oldest = chunks.remove();
                    oldest.log().removeFirst();
                    bytes -= oldest.bytes();
                }
            }
        }
        actions.forEach(Runnable::run);
    }

    private LoggedEvent withNewContentOnly(LoggedEvent event, EventLog log) {
        // A duplicate has its original's ID, but its own content
        if (event.message().body() == null || event.type() == EventType.DEDUPLICATED) {
            return event;
        }
        long id = event.message().id();
        int slot = (int) (id * 0x9E37_79B9_7F4A_7C15L >>> Long.SIZE - WRITTEN_BITS);
        if (writtenIds[slot] == id
                && writtenNumbers[slot] > Math.max(log.droppedUntil(), log.resetAt())
                && writtenNumbers[slot] <= log.lastNumber()) {
            return event.withoutContent();
        }
        writtenIds[slot] = id;
        writtenNumbers[slot] = lastNumber;
        return event;
    }

    private Account account(String name) {
        Account account = accounts.computeIfAbsent(name, _ -> new Account());
        if (accounts.size() > MAX_ACCOUNTS) {
            remove(accounts.pollFirstEntry().getValue().log);
        }
        return account;
    }

    private void remove(EventLog log) {
        chunks.removeIf(chunk -> chunk.log() == log);
        log.chunks().forEach(chunk -> bytes -= chunk.bytes());
    }
}
