package dev.polyqueue.api;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SendRequest;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the console and the test tools manage queues and send messages by the rules of one API. Each API that has queues
 * registers one as a bean.
 */
public abstract class QueueAdminAdapter implements ActionCatalog {

    private final Account defaultOwner;
    private final Class<? extends RuntimeException> refusal;

    /**
     * @param defaultOwner the account and region for requests that name none
     * @param refusal the exception type with which the API refuses requests
     */
    protected QueueAdminAdapter(Account defaultOwner, Class<? extends RuntimeException> refusal) {
        this.defaultOwner = defaultOwner;
        this.refusal = refusal;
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

    /** The owner that a request names, with the defaults in place of nulls. */
    public final Account owner(@Nullable String account, @Nullable String region) {
        return new Account(provider(), Objects.requireNonNullElse(account, defaultAccount()), Objects.requireNonNullElse(region, defaultRegion()));
    }

    /** Runs an action for the console, and turns an API error into an {@link InvalidRequestException} with the same message. */
    protected final <T> T translateErrors(Supplier<T> action) {
        try {
            return action.get();
        } catch (RuntimeException failure) {
            throw refusal.isInstance(failure)
                    ? new InvalidRequestException(String.valueOf(failure.getMessage()))
                    : failure;
        }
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

    /**
     * Creates a queue by the rules of the API.
     *
     * @param attributes as in a queue file, including the queue name
     * @throws InvalidRequestException with the API's error message if it refuses them
     */
    public abstract QueueKey create(Account owner, Map<String, ?> attributes);

    /**
     * Changes a queue atomically, by the rules of the API.
     *
     * @param attributes the attributes to change, as in a queue file. Tags replace all existing tags
     * @throws InvalidRequestException with the API's error message if it refuses them
     */
    public abstract void change(Queue queue, Map<String, ?> attributes);

    /** Deletes a queue at once, with all its messages. APIs that keep a record of deletions override it. */
    public void delete(Queue queue, QueueService engine) {
        engine.delete(queue.key());
    }

    /** Formats an internal ID as the message ID that clients see. */
    public abstract String messageId(long id);

    /**
     * The internal IDs that a client's message ID can stand for, of which at most one exists; empty if it is malformed.
     */
    public abstract List<Long> idsOf(String messageId);

    /** The fields that the queue's messages can have besides a body and attributes. */
    public abstract Set<OutgoingMessage.Field> messageFields(Queue queue);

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

    /** Clears the state that the API keeps about an account's former queues. */
    public void forget(String account) {}

    /**
     * Manages consumer groups; implemented by the adapters of APIs that have them. Attributes are as in a queue file,
     * and a refusal is an {@link InvalidRequestException} with the API's error message.
     */
    public interface ConsumerGroupActions {

        /** The group name that its owner chose. */
        String groupName(Queue queue, ConsumerGroup consumerGroup);

        void createGroup(Queue queue, Map<String, ?> attributes);

        void changeGroup(Queue queue, ConsumerGroup consumerGroup, Map<String, ?> attributes);

        void deleteGroup(Queue queue, ConsumerGroup consumerGroup);

        /** Compiles a filter expression without attaching it to a group. */
        AttributeFilter filter(String text);
    }
}
