package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * An account's events, serialized into byte arrays. As objects they would take several times the memory, and the
 * garbage collector would copy them repeatedly. One thread at a time may write while others read chunks.
 */
final class EventLog {

    private static final int MIN_BYTES = 4 << 10;

    /** The estimated size of a queue definition, which its events keep in memory even after the queue is deleted. */
    private static final int SOURCE_BYTES = 1 << 10;

    /** The estimated sizes of a subscription without its attributes, and of a reference to one. */
    private static final int SUBSCRIPTION_BYTES = 512;

    private static final int REFERENCE_BYTES = 4;

    private static final int CONTEXT_BYTES = 2 << 20;

    /** An append-only part of the log: written bytes never change. */
    static final class Chunk {

        private final EventLog log;
        private final long firstNumber;
        private final boolean followsReset;
        private final byte[] data;
        private final ByteBuffer writer;
        private final List<EventSource> sources = Collections.synchronizedList(new ArrayList<>());
        private final Map<EventSource, Integer> sourceIndexes = new HashMap<>();
        private final Set<Topic> topics = Collections.newSetFromMap(new IdentityHashMap<>(2));
        private long sourceBytes;
        private long lastNumber;
        private int events;
        private volatile int length;

        private Chunk(EventLog log, long firstNumber, boolean followsReset, int capacity) {
            this.log = log;
            this.firstNumber = firstNumber;
            this.followsReset = followsReset;
            this.data = new byte[capacity];
            this.writer = ByteBuffer.wrap(data);
        }

        EventLog log() {
            return log;
        }

        /** The number of its first event. */
        long firstNumber() {
            return firstNumber;
        }

        /** Whether this is the first chunk after a reset, so that the messages of all earlier chunks are gone. */
        boolean followsReset() {
            return followsReset;
        }

        /** Its memory use in bytes. */
        long bytes() {
            return data.length + sourceBytes;
        }

        /**
         * Passes each event from the given byte position to the consumer, with its number. Returns the position after
         * the last event.
         */
        int read(int position, ObjLongConsumer<LoggedEvent> consumer) {
            ByteBuffer reader = ByteBuffer.wrap(data, position, length - position);
            while (reader.hasRemaining()) {
                long number = reader.getLong();
                consumer.accept(LoggedEvent.read(reader, sources), number);
            }
            return reader.position();
        }

        /** A copy without some events, or this chunk if it has none of them. */
        Chunk without(BiPredicate<LoggedEvent, Long> unwanted) {
            Chunk copy = new Chunk(log, firstNumber, followsReset, data.length);
            read(0, (event, number) -> {
                if (!unwanted.test(event, number)) {
                    copy.write(number, event);
                }
            });
            copy.lastNumber = lastNumber;
            return copy.events == events ? this : copy;
        }

        private void write(long number, LoggedEvent event) {
            int source = sourceIndexes.computeIfAbsent(event.source(), added -> {
                sources.add(added);
                sourceBytes += SOURCE_BYTES + (added instanceof InTopic in ? subscriptionBytes(in) : 0);
                return sources.size() - 1;
            });
            event.write(writer.putLong(number), source);
            lastNumber = number;
            events++;
            length = writer.position();
        }

        /**
         * Estimates the memory for a topic source. It keeps all of the topic's subscriptions in memory, but shares them
         * with other sources.
         */
        private long subscriptionBytes(InTopic source) {
            long bytes = (long) REFERENCE_BYTES * source.subscriptions().size();
            if (topics.add(source.topic())) {
                for (Subscription subscription : source.topic().subscriptions()) {
                    bytes += SUBSCRIPTION_BYTES
                            + subscription.definition().attributes().values().stream()
                                    .mapToLong(String::length)
                                    .sum();
                }
            }
            return bytes;
        }
    }

    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    private final int maxChunk;
    private final Consumer<Chunk> created;
    private long resetAt;
    private long droppedUntil;

    /**
     * @param maxChunk the largest chunk size in bytes, unless a single event is larger
     * @param created is called with each new chunk
     */
    EventLog(int maxChunk, Consumer<Chunk> created) {
        this.maxChunk = maxChunk;
        this.created = created;
    }

    /** Writes an event, and returns by how many bytes the log grew. */
    long add(long number, LoggedEvent event) {
        Chunk last = chunks.peekLast();
        int needed = Long.BYTES + event.maxBytes();
        boolean followsReset = lastNumber() <= resetAt;
        long before = 0;
        if (last == null || followsReset || last.writer.remaining() < needed) {
            int next = last == null || followsReset ? MIN_BYTES : Math.min(2 * last.data.length, maxChunk);
            last = new Chunk(this, number, followsReset, Math.max(next, needed));
            chunks.add(last);
            created.accept(last);
        } else {
            before = last.bytes();
        }
        last.write(number, event);
        return last.bytes() - before;
    }

    /** Records that all messages were removed after the event with the given number. */
    void reset(long number) {
        resetAt = number;
    }

    /** The number passed to the latest {@link #reset}; 0 if there was none. */
    long resetAt() {
        return resetAt;
    }

    /** The chunks, oldest first. */
    List<Chunk> chunks() {
        return List.copyOf(chunks);
    }

    /**
     * The chunks needed to read the events after the given number. They go back to the preceding reset, because a
     * message's content is stored only with its first event.
     */
    List<Chunk> chunksFor(long after) {
        ArrayDeque<Chunk> needed = new ArrayDeque<>();
        for (Chunk chunk : chunks.reversed()) {
            if (chunk.lastNumber <= after && (needed.isEmpty() || needed.element().followsReset)) {
                break;
            }
            needed.addFirst(chunk);
        }
        return List.copyOf(needed);
    }

    /**
     * The tail of {@link #chunksFor}: the chunks with the latest {@code limit} events, plus a few earlier ones that are
     * likely to hold the content of their messages.
     */
    List<Chunk> latestChunksFor(long after, int limit) {
        List<Chunk> needed = chunksFor(after);
        int first = needed.size();
        for (long events = 0; first > 0 && events < limit && needed.get(first - 1).lastNumber > after; ) {
            events += needed.get(--first).events;
        }
        for (long context = 0; first > 0 && context < CONTEXT_BYTES; ) {
            context += needed.get(--first).length;
        }
        return needed.subList(first, needed.size());
    }

    /** The number of the latest event; 0 if there is none. */
    long lastNumber() {
        Chunk last = chunks.peekLast();
        return last == null ? 0 : last.lastNumber;
    }

    boolean contains(Chunk chunk) {
        return chunks.contains(chunk);
    }

    void replace(Chunk old, Chunk copy) {
        replace(chunks, old, copy);
    }

    static void replace(ArrayDeque<Chunk> chunks, Chunk old, Chunk copy) {
        for (int left = chunks.size(); left > 0; left--) {
            Chunk next = chunks.remove();
            chunks.add(next == old ? copy : next);
        }
    }

    /** Drops the oldest chunk. */
    void removeFirst() {
        droppedUntil = chunks.remove().lastNumber;
    }

    /** The number of the latest event that was dropped; 0 if none was. */
    long droppedUntil() {
        return droppedUntil;
    }
}
