package dev.polyqueue.admin.testtools.journal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the latest requests of all accounts, and each account's usage, in bounded memory. Not thread-safe:
 * {@link RequestJournal} holds the lock.
 */
final class RequestLog {

    /** An account takes about 200 bytes. Beyond this number, the least recently used one is evicted. */
    static final int MAX_ACCOUNTS = 10_000;

    /** The estimated size of an entry and its map node, without the characters of its strings. */
    private static final int ENTRY_BYTES = 400;

    /** How many request numbers an entry for repeated empty receives remembers. */
    private static final int REPEATS = 128;

    /** Facts about an account that are kept after its requests have been dropped. */
    static final class Usage {
        long lastUseNanos;
        boolean received;

        /** The number of the latest request that was dropped for lack of memory. */
        long droppedUntil;
    }

    private record QueueName(
            String account,
            @Nullable String region,
            String api,
            @Nullable String queue,
            @Nullable String consumerGroup) {
        static QueueName of(RequestView request) {
            return new QueueName(
                    request.account(), request.region(), request.api(), request.plainName(), request.consumerGroup());
        }
    }

    /**
     * @param owner the account that owns the queue; the request is also listed under it
     * @param repeats for repeated empty receives, a ring buffer of the latest request numbers; otherwise null
     */
    private record Entry(RequestView request, String owner, long @Nullable [] repeats) {

        int bytes() {
            int characters = length(request.region())
                    + length(request.queue())
                    + length(request.consumerGroup())
                    + length(request.topic())
                    + length(request.errorMessage());
            return ENTRY_BYTES + Character.BYTES * characters + (repeats == null ? 0 : REPEATS * Long.BYTES);
        }

        private static int length(@Nullable String text) {
            return text == null ? 0 : text.length();
        }

        Entry followedBy(RequestView next) {
            long[] numbers = repeats == null ? new long[REPEATS] : repeats;
            numbers[(int) ((request.count() - 1) % REPEATS)] = request.number();
            return new Entry(next.repeated(request.firstNumber(), request.count() + 1), owner, numbers);
        }

        /** Returns the request, counting only its repetitions after the given number. */
        RequestView after(long number) {
            if (repeats == null || request.firstNumber() > number) {
                return request;
            }
            long earlier = Arrays.stream(repeats).filter(each -> each > number).count();
            return request.repeated(request.firstNumber(), earlier + 1);
        }
    }

    private final long maxBytes;
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();

    /** For each queue or consumer group whose latest request was an empty receive, the entry of that request. */
    private final Map<QueueName, Entry> emptyReceives = new HashMap<>();

    private final Map<String, Usage> usages = latestAccounts();

    /**
     * The position of each account's last reset. Kept apart from the usages, so that requests with many new accounts
     * cannot evict it.
     */
    private final Map<String, Long> marks = latestAccounts();

    private long bytes;
    private long droppedUntil;

    RequestLog(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    private static <V> Map<String, V> latestAccounts() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > MAX_ACCOUNTS;
            }
        };
    }

    /** @param request must have a higher number than all earlier ones */
    void add(RequestView request, String owner, boolean isEmptyReceive) {
        QueueName queue = QueueName.of(request);
        Entry entry = new Entry(request, owner, null);
        Entry before = emptyReceives.remove(queue);
        if (isEmptyReceive) {
            if (before != null
                    && before.owner.equals(owner)
                    && before.request.action().equals(request.action())) {
                entries.remove(before.request.number());
                bytes -= before.bytes();
                entry = before.followedBy(request);
            }
            emptyReceives.put(queue, entry);
        }
        entries.put(request.number(), entry);
        bytes += entry.bytes();
        while (bytes > maxBytes) {
            drop(Objects.requireNonNull(entries.pollFirstEntry()).getValue());
        }
    }

    private void drop(Entry oldest) {
        bytes -= oldest.bytes();
        droppedUntil = oldest.request.number();
        emptyReceives.remove(QueueName.of(oldest.request), oldest);
        for (String account : List.of(oldest.request.account(), oldest.owner)) {
            Usage usage = usages.get(account);
            if (usage != null) {
                usage.droppedUntil = oldest.request.number();
            }
        }
    }

    /** The number of the latest request that was dropped for lack of memory; 0 if none was. */
    long droppedUntil() {
        return droppedUntil;
    }

    /** Records that a client is using the account now. */
    void use(String account, boolean receives) {
        Usage usage = usages.computeIfAbsent(account, _ -> new Usage());
        usage.lastUseNanos = System.nanoTime();
        usage.received |= receives;
    }

    /** The usage of each given account that has been used. */
    Stream<Usage> usages(Set<String> accounts) {
        return accounts.stream().flatMap(account -> Stream.ofNullable(usages.get(account)));
    }

    void mark(Set<String> accounts, long number) {
        accounts.forEach(account -> marks.put(account, number));
        emptyReceives
                .values()
                .removeIf(entry -> accounts.contains(entry.request.account()) || accounts.contains(entry.owner));
    }

    void clear() {
        entries.clear();
        emptyReceives.clear();
        usages.clear();
        marks.clear();
        bytes = 0;
        droppedUntil = 0;
    }

    long mark(String account) {
        return marks.getOrDefault(account, 0L);
    }

    /** Passes each request after the given number to the consumer, with the account that owns its queue. */
    void forEach(long after, BiConsumer<RequestView, String> consumer) {
        entries.tailMap(after, false).values().forEach(entry -> consumer.accept(entry.request, entry.owner));
    }

    /**
     * Lists the accounts' requests, oldest first.
     *
     * @param numbers for each account, the number after which to start
     */
    List<RequestView> after(Map<String, Long> numbers) {
        List<RequestView> found = new ArrayList<>();
        long lowest = numbers.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        for (Entry entry : entries.tailMap(lowest, false).values()) {
            Long after = numbers.getOrDefault(entry.request.account(), numbers.get(entry.owner));
            if (after != null && entry.request.number() > after) {
                found.add(entry.after(after));
            }
        }
        return found;
    }
}
