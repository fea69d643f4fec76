package dev.polyqueue.admin.testtools;

import dev.polyqueue.admin.testtools.EventLog.Chunk;
import dev.polyqueue.admin.testtools.MessageEvent.TracedMessage;
import dev.polyqueue.admin.testtools.MessageEvent.Type;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueListener;
import dev.polyqueue.engine.time.Clocks;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of all messages that this node has seen since its start, in memory. When they need more than the given number
 * of bytes, the oldest are dropped.
 */
final class History implements MessageObserver, QueueListener, AccountState {

    private static final int MAX_CHUNK = 1 << 20;
    private static final int MIN_CHUNKS = 16;

    /** For how many messages to know that their content was written, as a power of 2. It is written again for the others. */
    private static final int WRITTEN_BITS = 15;

    /** Called after new events, by the thread that has reported them. Must return immediately. */
    private record Listener(Set<String> accounts, Runnable action) {}

    private static final class Account {
        EventLog log = new EventLog();
        /** Kept while someone listens. */
        EventLog.@Nullable Reader reader;
    }

    private final Clocks clocks;
    private final long maxBytes;
    private final int maxChunk;
    private final Map<String, Account> accounts = new HashMap<>();
    /** The parts of all logs in the order of their creation. */
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();

    private final Map<Long, Queue> queues = new ConcurrentHashMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    /** The ids of messages whose content was written, and the numbers of the events that have it, by a hash of the id. */
    private final long[] writtenIds = new long[1 << WRITTEN_BITS];

    private final long[] writtenNumbers = new long[1 << WRITTEN_BITS];
    private long bytes;
    private long lastNumber;

    History(Clocks clocks, long maxBytes) {
        this.clocks = clocks;
        this.maxBytes = maxBytes;
        this.maxChunk = (int) Math.min(MAX_CHUNK, maxBytes / MIN_CHUNKS);
    }

    /** The latest number that an event or a request has got; 0 if there was none. */
    synchronized long lastNumber() {
        return lastNumber;
    }

    /** Takes a number for something else that happens, such as a request, so that it can be put in order with events. */
    synchronized long nextNumber() {
        return ++lastNumber;
    }

    /** The events of some accounts with higher numbers than the given one, in their order. */
    List<MessageEvent> after(long number, Set<String> names) {
        List<MessageEvent> found = new ArrayList<>();
        for (String name : names) {
            found.addAll(read(name, number));
        }
        found.sort(Comparator.comparingLong(MessageEvent::number));
        return found;
    }

    /** Whether events of some accounts with higher numbers than the given one were dropped, because there was no memory for them. */
    synchronized boolean isIncomplete(long number, Set<String> names) {
        return names.stream()
                .map(accounts::get)
                .anyMatch(account -> account != null && account.log.droppedUntil() > number);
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
            ByteBuffer reader = written.get(i).reader(0);
            while (reader.hasRemaining()) {
                LoggedEvent event = LoggedEvent.read(reader);
                if (event.type() == Type.RECEIVED && messageIds.contains(event.id())) {
                    inChunk.put(event.id(), event.client());
                }
            }
            inChunk.forEach(clients::putIfAbsent);
        }
        return clients;
    }

    /** The messages of a queue as far as this node knows, the oldest first. */
    List<TracedMessage> messagesIn(Queue queue) {
        return read(queue.account(), 0).stream()
                .map(MessageEvent::message)
                .distinct()
                .filter(message -> message.isIn(queue))
                .sorted(Comparator.comparingLong(TracedMessage::id))
                .toList();
    }

    /** Reads the log of an account while others write to it. */
    private List<MessageEvent> read(String name, long after) {
        EventLog.Reader reader;
        List<Chunk> written;
        synchronized (this) {
            Account account = accounts.get(name);
            if (account == null) {
                return List.of();
            }
            written = account.log.chunks();
            reader = account.reader == null ? new EventLog.Reader() : account.reader;
            account.reader = isListened(name) ? reader : null;
        }
        return reader.read(written, after);
    }

    private boolean isListened(String name) {
        return listeners.stream().anyMatch(listener -> listener.accounts.contains(name));
    }

    /** Runs an action after each new event of some accounts. Returns what ends that. */
    Runnable listen(Set<String> names, Runnable action) {
        Listener listener = new Listener(names, action);
        listeners.add(listener);
        return () -> {
            listeners.remove(listener);
            synchronized (this) {
                names.stream()
                        .filter(name -> accounts.containsKey(name) && !isListened(name))
                        .forEach(name -> Objects.requireNonNull(accounts.get(name)).reader = null);
            }
        };
    }

    /** Forgets all events of some accounts. */
    @Override
    public synchronized void reset(Set<String> names) {
        for (String name : names) {
            Account account = accounts.remove(name);
            if (account != null) {
                remove(account.log);
            }
        }
    }

    /** Forgets the events of an account with higher numbers than the given one. */
    synchronized void returnTo(long number, String name) {
        Account account = accounts.get(name);
        if (account != null) {
            List<Chunk> added = new ArrayList<>();
            EventLog before = account.log;
            account.log = before.until(number, maxChunk, added);
            account.reader = null;
            remove(before);
            added.forEach(this::add);
            for (int i = 0; i < writtenIds.length; i++) {
                if (writtenNumbers[i] > number) { // the message may still exist
                    writtenIds[i] = 0;
                }
            }
        }
    }

    private void remove(EventLog log) {
        chunks.removeIf(chunk -> chunk.log() == log);
        log.chunks().forEach(chunk -> bytes -= chunk.capacity());
    }

    private void add(Chunk chunk) {
        chunks.add(chunk);
        bytes += chunk.capacity();
        while (bytes > maxBytes && chunks.size() > 1) {
            Chunk oldest = chunks.remove();
            oldest.log().removeFirst();
            bytes -= oldest.capacity();
        }
    }

    @Override
    public void sent(Queue queue, List<NewMessage> messages, List<SentMessage> results) {
        record(queue, recording -> {
            for (int i = 0; i < results.size(); i++) {
                NewMessage message = messages.get(i);
                SentMessage sent = results.get(i);
                Type type = sent.duplicate() ? Type.DEDUPLICATED : sent.dropped() ? Type.DROPPED : Type.SENT;
                recording.message(sent.id(), sent.sequence(), message.messageGroup());
                recording.content(message.body(), message.attributes().user());
                recording.add(type, sent.visibleAt(), 0, "");
            }
        });
    }

    @Override
    public void received(Receive request, List<Delivery> deliveries) {
        String client = request.caller().address();
        record(request.queue(), recording -> {
            for (Delivery delivery : deliveries) {
                Message message = delivery.message();
                recording.message(message.id(), message.sequence(), message.messageGroup());
                recording.content(message.body(), message.attributes().user());
                recording.add(Type.RECEIVED, delivery.receipt().visibleAt(), delivery.receiveCount(), client);
            }
        });
    }

    @Override
    public void deleted(Queue queue, List<Receipt> receipts, List<Settled> results) {
        record(queue, recording -> {
            for (int i = 0; i < results.size(); i++) {
                if (results.get(i).outcome() == Settled.Outcome.DONE) {
                    recording.message(receipts.get(i));
                    recording.add(Type.DELETED, 0, receipts.get(i).receiveCount(), "");
                }
            }
        });
    }

    @Override
    public void visibilityChanged(Queue queue, List<VisibilityChange> changes, List<Settled> results) {
        record(queue, recording -> {
            for (int i = 0; i < results.size(); i++) {
                if (results.get(i).outcome() == Settled.Outcome.DONE) {
                    Receipt receipt = changes.get(i).receipt();
                    long timeout = changes.get(i).timeoutMillis();
                    recording.message(receipt);
                    recording.add(
                            timeout == 0 ? Type.RELEASED : Type.EXTENDED,
                            recording.now + timeout,
                            receipt.receiveCount(),
                            "");
                }
            }
        });
    }

    @Override
    public void expired(long queueId, List<Long> ids) {
        removed(Type.EXPIRED, queueId, ids);
    }

    @Override
    public void deadLettered(long queueId, List<Long> ids) {
        removed(Type.DEAD_LETTERED, queueId, ids);
    }

    /** Does not know queues that were not used since the start. */
    private void removed(Type type, long queueId, List<Long> ids) {
        Queue queue = queues.get(queueId);
        if (queue != null && !ids.isEmpty()) {
            record(queue, recording -> {
                for (Long id : ids) {
                    recording.message(id, 0, null);
                    recording.add(type, 0, 0, "");
                }
            });
        }
    }

    @Override
    public void moved(Queue source, List<Moved> messages) {
        for (Moved moved : messages) {
            record(source, recording -> {
                recording.message(moved.id(), 0, null);
                recording.add(Type.REDRIVEN, 0, 0, "");
            });
            record(moved.destination(), recording -> {
                recording.message(moved.newId(), 0, null);
                recording.origin = moved.id();
                recording.add(Type.SENT, recording.now, 0, "");
            });
        }
    }

    @Override
    public void deleted(Queue queue) {
        purged(queue);
        queues.remove(queue.id());
    }

    @Override
    public void consumerGroupsReplaced(Queue before, Queue after) {
        purged(before);
    }

    /** Which messages were in the queue is found out when someone reads the log. */
    private void purged(Queue queue) {
        record(queue, recording -> {
            recording.message(0, 0, null);
            recording.add(Type.PURGED, 0, 0, "");
        });
    }

    private void record(Queue queue, Consumer<Recording> events) {
        if (queues.get(queue.id()) != queue) {
            queues.put(queue.id(), queue);
        }
        long now = clocks.now(queue.account());
        synchronized (this) {
            events.accept(
                    new Recording(queue, accounts.computeIfAbsent(queue.account(), name -> new Account()).log, now));
        }
        if (!listeners.isEmpty()) {
            for (Listener listener : listeners) {
                if (listener.accounts.contains(queue.account())) {
                    listener.action.run();
                }
            }
        }
    }

    /** Writes events of one queue that happened at the same time. */
    private final class Recording {

        private final Queue queue;
        private final EventLog log;
        private final long now;
        private long id;
        private long sequence;
        private long origin;
        private String messageGroup = "";
        private byte @Nullable [] body;
        private List<Attribute> attributes = List.of();

        Recording(Queue queue, EventLog log, long now) {
            this.queue = queue;
            this.log = log;
            this.now = now;
        }

        /** Begins an event of a message. */
        void message(long messageId, long messageSequence, @Nullable String group) {
            id = messageId;
            sequence = messageSequence;
            origin = 0;
            messageGroup = group == null ? "" : group;
            body = null;
            attributes = List.of();
        }

        /** On FIFO queues, receipts have the sequence number in place of the id. */
        void message(Receipt receipt) {
            boolean fifo = queue.isFifo();
            message(fifo ? 0 : receipt.id(), fifo ? receipt.id() : 0, receipt.messageGroup());
        }

        /** Adds the content of the message if it was not written before. */
        void content(byte[] content, List<Attribute> userAttributes) {
            int slot = (int) (id * 0x9E37_79B9_7F4A_7C15L >>> Long.SIZE - WRITTEN_BITS);
            if (writtenIds[slot] != id || writtenNumbers[slot] < log.firstNumber()) {
                body = content;
                attributes = userAttributes;
                writtenIds[slot] = id;
                writtenNumbers[slot] = lastNumber + 1;
            }
        }

        void add(Type type, long visibleAt, int receiveCount, String client) {
            LoggedEvent event = new LoggedEvent(
                    ++lastNumber,
                    type,
                    now,
                    queue.id(),
                    id,
                    sequence,
                    origin,
                    visibleAt,
                    receiveCount,
                    client,
                    messageGroup,
                    body,
                    attributes);
            Chunk added = log.add(queue, event, maxChunk);
            if (added != null) {
                History.this.add(added);
            }
        }
    }
}
