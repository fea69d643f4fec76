package dev.polyqueue.api;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiError;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The actions and error codes of an API, which tests use to name requests and faults. Each API registers one as a bean.
 */
public interface ActionCatalog {

    Api api();

    /** The names of all actions. */
    Set<String> actions();

    /** The names of the actions that receive messages. */
    default Set<String> receiveActions() {
        return Set.of();
    }

    /** The names of the actions that address one consumer group; empty if the API has no consumer groups. */
    default Set<String> consumerGroupActions() {
        return Set.of();
    }

    /** Whether requests for an action can name a queue. */
    boolean namesQueue(String action);

    /** Whether requests for an action can name a topic. */
    default boolean namesTopic(String action) {
        return false;
    }

    /** Maps each single-message action to its batch form. */
    Map<String, String> batchActions();

    /** The batch actions in which some entries can fail while the others succeed. */
    default Set<String> partialActions() {
        return Set.copyOf(batchActions().values());
    }

    /** Whether {@code action} is the named action or its batch form. */
    default boolean covers(String name, @Nullable String action) {
        return action != null
                && (name.equals(action) || action.equals(batchActions().get(name)));
    }

    /**
     * An error code from {@link #errors} that SDKs do not retry, and do not take to mean invalid credentials or a
     * missing queue.
     */
    String permanentError();

    /** All error codes, as clients see them. */
    Set<String> errors();

    /**
     * Creates the exception for an error code.
     *
     * @param code one of {@link #errors}
     * @return an {@link ApiError}
     */
    RuntimeException error(String code);
}
