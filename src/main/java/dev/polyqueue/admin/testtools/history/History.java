package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.history.EventLog.Chunk;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of all messages that this node has seen since its start, in memory. When they need more than the given number
 * of bytes, the oldest are dropped.
 */
public final class History implements AccountState, ServerState {

    /** Beyond this number, the account that was not used for the longest time is forgotten. */
    static final int MAX_ACCOUNTS = 10_000;

    private static final int MAX_CHUNK = 1 << 20;
    private static final int MIN_CHUNKS = 16;

    /** For how many messages to know that their content was written, as a power of 2. It is written again for the others. */
    private static final int WRITTEN_BITS = 15;

    private final class Account {
        EventLog log = new EventLog(maxChunk, chunks::add);

        /** Has the events since the last reset. Kept while someone listens. */
        @Nullable
        EventReader reader;
    }

    private final long maxBytes;
    private final int maxChunk;

    /** In the order of their last use. */
    private final Map<String, Account> accounts = new LinkedHashMap<>(16, 0.75f, true);

    /** The parts of all logs in the order of their creation. */
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();

    /** By account, so that an event costs nothing for the checks of other tests. The lists never change. */
    private final Map<String, List<Runnable>> listeners = new HashMap<>();

    /** The ids of messages whose content was written, and the numbers of the events that have it, by a hash of the id. */
    private final long[] writtenIds = new long[1 << WRITTEN_BITS];

    private final long[] writtenNumbers = new long[1 << WRITTEN_BITS];
    private long bytes;
    private long lastNumber;

    public History(long maxBytes) {
        this.maxBytes = maxBytes;
        this.maxChunk = (int) Math.min(MAX_CHUNK, maxBytes / MIN_CHUNKS);
    }

    /** The latest number that an event or a request has got; 0 if there was none. */
    public synchronized long lastNumber() {
        return lastNumber;
    }

    /** @throws InvalidRequestException if a cursor lies in the future, so that a check after it could not see anything */
    public void checkCursor(@Nullable Long after) {
        if (after != null && after > lastNumber()) {
            throw new InvalidRequestException("after must be the cursor of an earlier response of this server, not " + after);
        }
    }

    /** Takes a number for something else that happens, such as a request, so that it can be put in order with events. */
    public synchronized long nextNumber() {
        return ++lastNumber;
    }

    /**
     * The latest events with higher numbers than the given one, in their order. Reads only the ends of logs, so that it can be called
     * often, and therefore may not know the content of a message that was sent long before.
     *
     * @param names null for all accounts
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

    /** What {@link #lastNumber} was at the last reset of an account; 0 if there was none. */
    public synchronized long resetAt(String name) {
        Account account = accounts.get(name);
        return account == null ? 0 : account.log.resetAt();
    }

    /** The events of some accounts since the last reset of each, in their order. */
    public List<MessageEvent> sinceReset(Set<String> names) {
        return read(names, this::resetAt);
    }

    /**
     * The events of some accounts in their order. None is missing between them, and later calls find only higher numbers.
     *
     * @param after tells for each account the number of the last event that is not wanted
     */
    List<MessageEvent> read(Set<String> names, ToLongFunction<String> after) {
        long until = lastNumber();
        return inOrder(names.stream().map(name -> read(name, after.applyAsLong(name))), until);
    }

    /** Reads the log of an account while others write to it. */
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

    /** Whether events of an account with higher numbers than the given one were dropped, because there was no memory for them. */
    synchronized boolean isIncomplete(String name, long number) {
        Account account = accounts.get(name);
        return account != null && account.log.droppedUntil() > number;
    }

    /** Whether that is so in any account. */
    synchronized boolean isIncomplete(long number) {
        return accounts.values().stream().anyMatch(account -> account.log.droppedUntil() > number);
    }

    /** The events of a message in their order. */
    List<MessageEvent> of(String name, long messageId) {
        return read(name, 0).stream()
                .filter(event -> event.message().id() == messageId)
                .toList();
    }

    /** The clients that were the last to receive messages, by the id of the message. Reads no more of the log than necessary. */
    Map<Long, String> lastClients(String name, Set<Long> messageIds) {
        List<Chunk> written;
        synchronized (this) {
            Account account = accounts.get(name);
            written = account == null ? List.of() : account.log.chunks();
        }
        Map<Long, String> clients = new HashMap<>();
        for (int i = written.size() - 1; i >= 0 && clients.size() < messageIds.size(); i--) {
            Map<Long, String> inChunk = new HashMap<>();
            written.get(i).read(0, (event, number) -> {
                if (event.type() == EventType.RECEIVED
                        && messageIds.contains(event.message().id())) {
                    inChunk.put(event.message().id(), event.detail());
                }
            });
            inChunk.forEach(clients::putIfAbsent);
        }
        return clients;
    }

    /**
     * Runs an action after each new event of some accounts. Returns what ends that.
     *
     * @param action called by the thread that reports the events, so it must return immediately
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
        listeners.computeIfPresent(name, (key, actions) -> {
            List<Runnable> others =
                    actions.stream().filter(each -> each != action).toList();
            return others.isEmpty() ? null : others;
        });
        Account account = accounts.get(name);
        if (account != null && !hasListeners(name)) {
            account.reader = null;
        }
    }

    /** Whether a check or a stream waits for events of an account. */
    public synchronized boolean hasListeners(String name) {
        return listeners.containsKey(name);
    }

    /** Marks where {@link #sinceReset} begins. Earlier events stay, because a test that has failed links to them. */
    @Override
    public synchronized void reset(Set<String> names) {
        for (String name : names) {
            Account account = account(name);
            account.log.reset(lastNumber);
            account.reader = null;
        }
    }

    /** Numbers go on, so that no cursor is ever valid twice. */
    @Override
    public synchronized void clear() {
        accounts.clear();
        chunks.clear();
        Arrays.fill(writtenIds, 0);
        bytes = 0;
    }

    /** Forgets the events of an account with higher numbers than the given one. */
    public synchronized void returnTo(long number, String name) {
        Account account = accounts.get(name);
        if (account != null) {
            remove(account.log);
            account.log = account.log.until(number);
            account.reader = null;
            account.log.chunks().forEach(chunk -> bytes += chunk.bytes());
            for (int i = 0; i < writtenIds.length; i++) {
                if (writtenNumbers[i] > number) { // the message may still exist
                    writtenIds[i] = 0;
                }
            }
        }
    }

    /** Adds events of an account, which readers see all at once. */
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
        if (event.message().body() == null) {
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
        Account account = accounts.computeIfAbsent(name, added -> new Account());
        if (accounts.size() > MAX_ACCOUNTS) {
            Iterator<Account> leastRecentlyUsed = accounts.values().iterator();
            remove(leastRecentlyUsed.next().log);
            leastRecentlyUsed.remove();
        }
        return account;
    }

    private void remove(EventLog log) {
        chunks.removeIf(chunk -> chunk.log() == log);
        log.chunks().forEach(chunk -> bytes -= chunk.bytes());
    }
}
