package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.Creation;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Manages queues by the rules of MNS. Each method makes at most one change, in a transaction of {@link QueueService}. */
@Service
public class MnsQueueService {

    private final QueueService queues;
    private final MessageService messages;

    MnsQueueService(QueueService queues, MessageService messages) {
        this.queues = queues;
        this.messages = messages;
    }

    /** @throws MnsException if the queue exists with other attributes */
    public Creation create(QueueKey key, QueueAttributes attributes) {
        QueueDefinition wanted = attributes.definition();
        return Creation.of(() -> {
            if (queues.create(new QueueDraft(key, QueueKind.STANDARD, wanted)).isPresent()) {
                return Optional.of(Creation.CREATED);
            }
            return queues.find(key).map(existing -> {
                if (!existing.definition().equals(wanted)) {
                    throw MnsErrors.queueExists();
                }
                return Creation.EXISTED;
            });
        });
    }

    /** @throws MnsException if the queue does not exist */
    public void setAttributes(QueueKey key, QueueAttributes attributes) {
        if (queues.change(key, attributes::applyTo).isEmpty()) {
            throw MnsErrors.noQueue();
        }
    }

    CompletableFuture<QueueMeta> getAttributes(Queue queue) {
        return meta(queue, null);
    }

    void delete(QueueKey key) {
        queues.delete(key);
    }

    /** Lists the queues that the caller may use. */
    CompletableFuture<ListQueueResponse> list(MnsCaller caller, Listing listing) {
        Account account = caller.account();
        List<Queue> found = caller.rights()
                .select(
                        listing.after(),
                        listing.lookupLimit(),
                        (after, limit) -> queues.list(new QueueListing(
                                Dialect.MNS, account.id(), account.region(), listing.prefix(), after, limit)),
                        MnsQueueService::name);
        List<CompletableFuture<? extends ListedQueue>> entries = new ArrayList<>();
        for (Queue queue : listing.page(found)) {
            String url = caller.queueUrl(name(queue));
            entries.add(
                    listing.withMeta()
                            ? meta(queue, url)
                            : CompletableFuture.completedFuture(new QueueSummary(url, name(queue))));
        }
        return CompletableFuture.allOf(entries.toArray(CompletableFuture[]::new))
                .thenApply(done -> new ListQueueResponse(
                        entries.stream()
                                .<ListedQueue>map(CompletableFuture::join)
                                .toList(),
                        listing.nextMarker(found, MnsQueueService::name)));
    }

    private CompletableFuture<QueueMeta> meta(Queue queue, @Nullable String url) {
        return messages.counts(queue, queue.primary()).thenApply(counts -> QueueMeta.of(url, queue, counts));
    }

    private static String name(Queue queue) {
        return queue.key().name();
    }
}
