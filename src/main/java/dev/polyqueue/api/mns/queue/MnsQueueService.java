package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.Creation;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Manages queues by the rules of MNS. Each method makes at most one change, in a transaction of {@link QueueService}.
 */
@Service
public class MnsQueueService {

    private final QueueService queues;
    private final MessageService messages;

    MnsQueueService(QueueService queues, MessageService messages) {
        this.queues = queues;
        this.messages = messages;
    }

    /**
     * Creates a normal queue without dead letters. The 2015 API knows neither types nor dead-letter policies, so those
     * of an existing queue do not count as a difference.
     *
     * @throws MnsException if the queue exists with other attributes
     */
    public Creation create(QueueKey key, QueueAttributes attributes) {
        QueueDraft draft = new QueueDraft(key, QueueKind.STANDARD, attributes.definition());
        return create(draft, existing -> hasAttributes(existing, attributes));
    }

    /**
     * Creates a queue with the type, policy and tags that only the management API can set. An existing queue keeps its
     * tags.
     *
     * @throws MnsException if the policy is invalid, or the queue exists with another type, policy or attributes
     */
    public Creation create(
            QueueKey key, QueueType type, QueueAttributes attributes, DlqPolicy policy, Map<String, String> tags) {
        policy.check(key, this::exists);
        QueueDefinition definition = policy.applyTo(attributes.definition()).withTags(tags);
        return create(
                new QueueDraft(key, type.kind(), definition),
                existing -> hasAttributes(existing, attributes)
                        && QueueType.of(existing) == type
                        && DlqPolicy.of(existing).equals(policy));
    }

    private Creation create(QueueDraft draft, Predicate<Queue> same) {
        return Creation.of(() -> {
            if (queues.create(draft).isPresent()) {
                return Optional.of(Creation.CREATED);
            }
            return queues.find(draft.key()).map(existing -> {
                if (!same.test(existing)) {
                    throw MnsErrors.queueExists();
                }
                return Creation.EXISTED;
            });
        });
    }

    private static boolean hasAttributes(Queue queue, QueueAttributes attributes) {
        return QueueAttributes.of(queue).definition().equals(attributes.definition());
    }

    /** @throws MnsException if the queue does not exist */
    public void setAttributes(QueueKey key, QueueAttributes attributes) {
        setAttributes(key, attributes, null);
    }

    /**
     * @param policy null to keep the present one
     * @throws MnsException if the queue does not exist, or the policy is invalid
     */
    public void setAttributes(QueueKey key, QueueAttributes attributes, @Nullable DlqPolicy policy) {
        setAttributes(key, attributes, policy, null);
    }

    /** @param tags the tags that replace all existing ones; null to keep them */
    public void setAttributes(
            QueueKey key, QueueAttributes attributes, @Nullable DlqPolicy policy, @Nullable Map<String, String> tags) {
        Optional<Queue> changed = queues.change(key, before -> {
            QueueDefinition after = attributes.applyTo(tags == null ? before : before.withTags(tags));
            if (policy == null) {
                return after;
            }
            policy.check(key, this::exists);
            return policy.applyTo(after);
        });
        if (changed.isEmpty()) {
            throw MnsErrors.noQueue();
        }
    }

    private boolean exists(QueueKey key) {
        return queues.find(key).isPresent();
    }

    public QueueMeta getAttributes(Queue queue) {
        return QueueMeta.of(null, queue, messages.counts(queue, queue.primary()));
    }

    /** Like {@link #getAttributes(Queue)}, for a page of queues. */
    public List<QueueMeta> getAttributes(List<Queue> page, Function<Queue, @Nullable String> url) {
        Iterator<MessageCounts> counts = messages.countQueues(page).iterator();
        return page.stream()
                .map(queue -> QueueMeta.of(url.apply(queue), queue, counts.next()))
                .toList();
    }

    public void delete(QueueKey key) {
        queues.delete(key);
    }

    /** Lists the queues that the caller may use. */
    ListQueueResponse list(MnsCaller caller, Listing listing) {
        if (listing.withMeta()) {
            List<Queue> found = find(caller, listing, queues::list, MnsQueueService::name);
            return new ListQueueResponse(
                    List.copyOf(getAttributes(listing.page(found), queue -> caller.queueUrl(name(queue)))),
                    listing.nextMarker(found, MnsQueueService::name));
        }
        List<String> names = find(caller, listing, queues::listNames, Function.identity());
        return new ListQueueResponse(
                listing.page(names).stream()
                        .<ListedQueue>map(name -> new QueueSummary(caller.queueUrl(name), name))
                        .toList(),
                listing.nextMarker(names, Function.identity()));
    }

    private static <T> List<T> find(
            MnsCaller caller, Listing listing, Function<QueueListing, List<T>> read, Function<T, String> name) {
        Account account = caller.account();
        return caller.rights()
                .select(
                        listing.after(),
                        listing.lookupLimit(),
                        (after, limit) -> read.apply(new QueueListing(
                                Provider.ALIBABA, account.id(), account.region(), listing.prefix(), after, limit)),
                        name);
    }

    private static String name(Queue queue) {
        return queue.key().name();
    }
}
