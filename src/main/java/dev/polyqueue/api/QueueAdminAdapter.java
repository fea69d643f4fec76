package dev.polyqueue.api;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Describes the queues of one API to the console and the test tools, and checks messages by its rules. Each API that
 * has queues registers one as a bean. A {@link QueueEditor} changes the queues.
 */
public abstract class QueueAdminAdapter implements ActionCatalog {

    private final Account defaultOwner;

    /** @param defaultOwner the account and region of requests that do not name their own */
    protected QueueAdminAdapter(Account defaultOwner) {
        this.defaultOwner = defaultOwner;
    }

    @Override
    public final Api api() {
        return provider().queueApi();
    }

    public final Provider provider() {
        return defaultOwner.provider();
    }

    public final String defaultAccount() {
        return defaultOwner.id();
    }

    public final String defaultRegion() {
        return defaultOwner.region();
    }

    /** Whether clients of this provider can use an account. Only one with 12 digits suits all providers. */
    public abstract boolean isAccount(String account);

    /** The owner that a request names, with the defaults in place of nulls and of the account {@code default}. */
    public final Account owner(@Nullable String account, @Nullable String region) {
        return new Account(
                provider(),
                account == null || account.equals("default") ? defaultAccount() : account,
                Objects.requireNonNullElse(region, defaultRegion()));
    }

    @Override
    public boolean namesQueue(String action) {
        return !action.startsWith("ListQueue");
    }

    /** The queue name that its owner chose. */
    public String queueName(Queue queue) {
        return queue.key().name();
    }

    /** The queue URL, as seen by the client that sent the request; null if the API has no queue URLs. */
    public @Nullable String queueUrl(Queue queue, ApiRequest request) {
        return null;
    }

    /** The ID by which clients address a queue; null if the API uses none. */
    public @Nullable String queueId(Queue queue) {
        return null;
    }

    /** The queue's attributes as clients see them, keyed by their names in the API. */
    public abstract Map<String, String> attributes(Queue queue);

    /** Formats an internal ID as the message ID that clients see. */
    public abstract String messageId(long id);

    /**
     * The internal IDs that a client's message ID can stand for, of which at most one exists; empty if it is malformed.
     */
    public abstract List<Long> idsOf(String messageId);

    /** The fields that the queue's messages can have besides a body and attributes. */
    public abstract Set<OutgoingMessage.Field> messageFields(Queue queue);

    /** The longest delay that a sender may ask for, in seconds. */
    public int maxDelay() {
        return 0;
    }

    /** Whether the API's SDKs send bodies in Base64, and decode those that they receive, unless told otherwise. */
    public boolean hasBase64Bodies() {
        return false;
    }

    /** The message attribute types, the most common first; empty if the API's attributes have no type. */
    public abstract List<String> attributeTypes();

    /**
     * Validates a message by the rules of this API, as if a client had sent it.
     *
     * @param message must have only the queue's {@link #messageFields}
     * @throws InvalidRequestException with the API's error code and message
     */
    public abstract NewMessage newMessage(Queue queue, OutgoingMessage message);

    /**
     * Validates messages for a queue and returns the send requests that store them. The sender gets the result of the
     * first request.
     */
    public List<SendRequest> requests(Queue queue, List<OutgoingMessage> messages) {
        return List.of(new SendRequest(
                queue,
                messages.stream().map(message -> newMessage(queue, message)).toList()));
    }

    /**
     * The name of a consumer group's dead-letter queue, wherever it is shown: {@code billing-dlq} for the group
     * {@code billing}, or {@code orders-dlq} for the only group of the queue {@code orders}. If that name is another
     * group's too, it is {@code billing (dead letters)}.
     *
     * @param group a consumer group or its dead-letter group
     */
    public final String deadLetterQueueName(Queue queue, ConsumerGroup group) {
        if (!(this instanceof ConsumerGroupActions actions)) {
            return ConsumerGroup.deadLetterGroup(queueName(queue));
        }
        ConsumerGroup owner = queue.ownerOf(group);
        List<ConsumerGroup> groups = queue.consumerGroups();
        String name = ConsumerGroup.deadLetterGroup(
                groups.size() > 1 ? actions.shortGroupName(queue, owner) : queueName(queue));
        boolean isTaken = groups.stream().anyMatch(each -> name.equals(actions.groupName(queue, each)))
                || groups.stream()
                        .anyMatch(each -> !each.name().equals(owner.name())
                                && name.equals(ConsumerGroup.deadLetterGroup(each.name())));
        return isTaken ? actions.groupName(queue, owner) + " (dead letters)" : name;
    }

    /** The queue's name for a group whose {@link #deadLetterQueueName} does not contain it; null for any other. */
    public final @Nullable String parentQueueName(Queue queue, ConsumerGroup group) {
        return group.isDeadLetterGroup() && queue.consumerGroups().size() > 1 ? queueName(queue) : null;
    }

    /** Clears the state that the API keeps about an account's former queues. */
    public void forget(String account) {}

    /** The names and filters of consumer groups. The adapter of an API that has consumer groups implements it. */
    public interface ConsumerGroupActions {

        /** The group name that its owner chose. */
        String groupName(Queue queue, ConsumerGroup consumerGroup);

        /** Like {@link #groupName}, but {@code primary} for a primary group that still has its default name. */
        String shortGroupName(Queue queue, ConsumerGroup consumerGroup);

        /**
         * The queue's groups for people to read: the primary one, and then by name. The queue has them by random IDs.
         */
        default List<ConsumerGroup> sortedGroups(Queue queue) {
            return queue.consumerGroups().stream()
                    .sorted(Comparator.comparing((ConsumerGroup group) -> !group.primary())
                            .thenComparing(group -> groupName(queue, group), String.CASE_INSENSITIVE_ORDER))
                    .toList();
        }

        /** False for a group that is being deleted, and for the only group of a queue without consumer groups. */
        boolean isListed(Queue queue, ConsumerGroup consumerGroup);

        /** The ID by which clients address the group. */
        String groupId(Queue queue, ConsumerGroup consumerGroup);

        /** Compiles a filter expression without attaching it to a group. */
        AttributeFilter filter(String text);

        /** A human-readable reason why the group does not get a message with these attributes; empty if it does. */
        Optional<String> whySkipped(ConsumerGroup consumerGroup, Attributes attributes);
    }
}
