package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The management of queues (contract sections 2.2 to 2.5). */
final class QueueOperations {

    private static final int MAX_ATTEMPTS = 5;

    private final QueueService queues;
    private final MessageService messages;
    private final boolean strictRetention;

    QueueOperations(QueueService queues, MessageService messages, boolean strictRetention) {
        this.queues = queues;
        this.messages = messages;
        this.strictRetention = strictRetention;
    }

    /** Creates a queue, or succeeds if it exists with the same attributes. */
    MnsResponse create(Call call) {
        QueueKey key = call.queueKey();
        return MnsResponse.created(create(key, call.optionalXml("Queue")), url(call, key.name()));
    }

    /** Returns false if the queue exists with the same attributes. */
    boolean create(QueueKey key, XmlElement attributes) {
        QueueDefinition wanted =
                QueueAttributes.read(attributes, strictRetention).definition();
        return retry(() -> {
            if (queues.create(new QueueDraft(key, QueueKind.STANDARD, wanted)).isPresent()) {
                return Optional.of(true);
            }
            Optional<Queue> existing = queues.find(key);
            if (existing.isPresent() && !existing.get().definition().equals(wanted)) {
                throw MnsErrors.queueExists();
            }
            return existing.map(same -> false);
        });
    }

    /** Repeats an attempt that has no result because other clients create and delete the same resource. */
    static <T> T retry(Supplier<Optional<T>> attempt) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Optional<T> result = attempt.get();
            if (result.isPresent()) {
                return result.get();
            }
        }
        throw MnsErrors.unavailable();
    }

    /** Changes the attributes that the request contains, all or none. */
    MnsResponse setAttributes(Call call) {
        change(call.queue(queues), call.xml("Queue"));
        return MnsResponse.noContent();
    }

    void change(Queue queue, XmlElement attributes) {
        QueueAttributes changes = QueueAttributes.read(attributes, strictRetention);
        if (queues.change(queue.key(), changes::applyTo).isEmpty()) {
            throw MnsErrors.noQueue(); // deleted in the meantime
        }
    }

    /** Returns the attributes and message counts of a queue. */
    CompletableFuture<MnsResponse> getAttributes(Call call) {
        Queue queue = call.queue(queues);
        return messages.counts(queue, queue.primary())
                .thenApply(counts -> MnsResponse.ok(QueueAttributes.write(new XmlWriter("Queue"), queue, counts)));
    }

    /** Deletes a queue and its messages; succeeds if the queue does not exist. */
    MnsResponse delete(Call call) {
        queues.delete(call.queueKey());
        return MnsResponse.noContent();
    }

    /** Lists queues by name, a page at a time. */
    CompletableFuture<MnsResponse> list(Call call) {
        Listing listing = Listing.of(call);
        List<Queue> found = call.rights()
                .select(
                        listing.after(),
                        listing.lookupLimit(),
                        (after, limit) -> queues.list(new QueueListing(
                                Dialect.MNS, call.owner().id(), call.owner().region(), listing.prefix(), after, limit)),
                        queue -> queue.key().name());
        List<Queue> counted = listing.withMeta() ? listing.page(found) : List.of();
        List<CompletableFuture<MessageCounts>> counts = counted.stream()
                .map(queue -> messages.counts(queue, queue.primary()))
                .toList();
        return CompletableFuture.allOf(counts.toArray(CompletableFuture[]::new)).thenApply(done -> {
            Iterator<CompletableFuture<MessageCounts>> next = counts.iterator();
            return listing.answer(
                    "Queue",
                    found,
                    queue -> queue.key().name(),
                    name -> url(call, name),
                    (out, queue) ->
                            QueueAttributes.write(out, queue, next.next().join()));
        });
    }

    /** The URL of a queue, at the address that the caller used. */
    private static String url(Call call, String name) {
        return call.baseUrl() + "/queues/" + name;
    }
}
