package dev.polyqueue.admin.testtools;

import dev.polyqueue.admin.testtools.MessageEvent.TracedMessage;
import dev.polyqueue.admin.testtools.MessageEvent.Type;
import dev.polyqueue.engine.queue.Queue;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The events of an account as bytes. As objects, they would take several times the memory, and the garbage collector would copy
 * them again and again. One thread at a time may write, while others read.
 */
final class EventLog {

    private static final int MIN_BYTES = 4 << 10;

    /** A part of the log, which never changes once it is written. */
    static final class Chunk {

        private final EventLog log;
        private final long firstNumber;
        private final byte[] data;
        private final ByteBuffer writer;
        private final Map<Long, Queue> queues = new ConcurrentHashMap<>();
        private @Nullable Queue lastQueue;
        private long lastNumber;
        private volatile int length;

        private Chunk(EventLog log, long firstNumber, int capacity) {
            this.log = log;
            this.firstNumber = firstNumber;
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

        int capacity() {
            return data.length;
        }

        /** Starts at the given position and ends after the last complete event. */
        ByteBuffer reader(int position) {
            return ByteBuffer.wrap(data, position, length - position);
        }

        Queue queue(long id) {
            return Objects.requireNonNull(queues.get(id));
        }

        private void write(Queue queue, LoggedEvent event) {
            if (queue != lastQueue) {
                queues.put(queue.id(), queue);
                lastQueue = queue;
            }
            event.write(writer);
            lastNumber = event.number();
            length = writer.position();
        }
    }

    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    private long droppedUntil;

    /** Writes an event. Returns the new chunk if it needed one. */
    @Nullable
    Chunk add(Queue queue, LoggedEvent event, int maxChunk) {
        Chunk last = chunks.peekLast();
        int needed = event.maxBytes();
        Chunk added = null;
        if (last == null || last.writer.remaining() < needed) {
            int next = last == null ? MIN_BYTES : Math.min(2 * last.capacity(), maxChunk);
            last = added = new Chunk(this, event.number(), Math.max(next, needed));
            chunks.add(last);
        }
        last.write(queue, event);
        return added;
    }

    /** The parts in their order. */
    List<Chunk> chunks() {
        return List.copyOf(chunks);
    }

    /** The number of the oldest event; 0 if there is none. */
    long firstNumber() {
        Chunk first = chunks.peekFirst();
        return first == null ? 0 : first.firstNumber;
    }

    /** Drops the oldest part. */
    void removeFirst() {
        droppedUntil = chunks.remove().lastNumber;
    }

    /** The number of the latest event that was dropped; 0 if none was. */
    long droppedUntil() {
        return droppedUntil;
    }

    /** The events up to the given number, as a new log. */
    EventLog until(long number, int maxChunk, List<Chunk> added) {
        EventLog copy = new EventLog();
        copy.droppedUntil = droppedUntil;
        for (Chunk chunk : chunks) {
            ByteBuffer reader = chunk.reader(0);
            while (reader.hasRemaining()) {
                LoggedEvent event = LoggedEvent.read(reader);
                if (event.number() <= number) {
                    Chunk fresh = copy.add(chunk.queue(event.queueId()), event, maxChunk);
                    if (fresh != null) {
                        added.add(fresh);
                    }
                }
            }
        }
        return copy;
    }

    /** Reads a log, each time what is new since the last time. */
    static final class Reader {

        /** What receipts of FIFO queues call a message. */
        private record FifoName(@Nullable String messageGroup, long sequence) {}

        private final ArrayDeque<MessageEvent> events = new ArrayDeque<>();
        /** By id and, on FIFO queues, by {@link FifoName}. */
        private final Map<Object, TracedMessage> messages = new HashMap<>();

        private @Nullable Chunk current;
        private int position;

        /** The events that are still in the log and have higher numbers than the given one. */
        synchronized List<MessageEvent> read(List<Chunk> chunks, long after) {
            boolean isNew = current == null || !chunks.contains(current);
            for (Chunk chunk : chunks) {
                if (chunk == current) {
                    isNew = true;
                } else if (isNew) {
                    current = chunk;
                    position = 0;
                }
                if (isNew) {
                    read(chunk);
                }
            }
            while (!events.isEmpty()
                    && (chunks.isEmpty()
                            || events.element().number() < chunks.get(0).firstNumber())) {
                forget(events.remove().message());
            }
            List<MessageEvent> found = new ArrayList<>();
            Iterator<MessageEvent> latestFirst = events.descendingIterator();
            while (latestFirst.hasNext()) {
                MessageEvent event = latestFirst.next();
                if (event.number() <= after) {
                    break;
                }
                found.add(event);
            }
            Collections.reverse(found);
            return found;
        }

        private void read(Chunk chunk) {
            ByteBuffer reader = chunk.reader(position);
            while (reader.hasRemaining()) {
                add(LoggedEvent.read(reader), chunk);
            }
            position = reader.position();
        }

        private void add(LoggedEvent logged, Chunk chunk) {
            Queue queue = chunk.queue(logged.queueId());
            if (logged.type() == Type.PURGED) { // logged once for all messages of the queue
                messages.values().stream()
                        .distinct()
                        .filter(message -> message.isIn(queue))
                        .sorted(Comparator.comparingLong(TracedMessage::id))
                        .toList()
                        .forEach(message -> add(logged, queue, message));
            } else {
                add(logged, queue, message(logged));
            }
        }

        private void add(LoggedEvent logged, Queue queue, TracedMessage message) {
            MessageEvent event = new MessageEvent(
                    logged.number(),
                    logged.type(),
                    logged.time(),
                    queue,
                    message,
                    logged.visibleAt(),
                    logged.receiveCount(),
                    logged.client().isEmpty() ? null : logged.client());
            message.add(event);
            events.add(event);
        }

        private TracedMessage message(LoggedEvent event) {
            String messageGroup = event.messageGroup().isEmpty() ? null : event.messageGroup();
            FifoName name = new FifoName(messageGroup, event.sequence());
            TracedMessage known = messages.get(event.id() == 0 ? name : event.id());
            if (known != null && (known.body() != null || event.body() == null)) {
                if (known.sequence() == 0 && event.sequence() != 0) {
                    known.sequence(event.sequence());
                    messages.put(name, known);
                }
                return known;
            }
            TracedMessage origin = event.origin() == 0 ? null : messages.get(event.origin());
            TracedMessage message = origin == null
                    ? new TracedMessage(event.id(), event.sequence(), messageGroup, event.body(), event.content())
                    : new TracedMessage(
                            event.id(), event.sequence(), origin.messageGroup(), origin.body(), origin.attributes());
            messages.put(event.id(), message);
            if (event.sequence() != 0) {
                messages.put(name, message);
            }
            return message;
        }

        private void forget(TracedMessage message) {
            if (message.forget()) {
                messages.remove(message.id(), message);
                messages.remove(new FifoName(message.messageGroup(), message.sequence()), message);
            }
        }
    }
}
