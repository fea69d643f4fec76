package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.platform.dispatch.CallEntries;
import dev.polyqueue.platform.dispatch.MessageRelease;
import dev.polyqueue.security.keys.Rights;
import java.util.function.Supplier;

/** The caller of an OCI Queue request. Controller methods take it as an argument. */
public interface OciCaller extends Caller {

    /** The rights of the caller's key; all rights on a server without keys. */
    Rights rights();

    /** The account whose queues and work requests the caller sees. */
    String account();

    /** The tenancy that the request is signed for; empty if it names none. */
    String tenancy();

    /** Scheme, host, port and path prefix at which the caller reaches the server, without a trailing slash. */
    String messagesEndpoint();

    /**
     * Registers an action to run if the response does not reach the caller.
     *
     * @param bytes the approximate response size
     */
    void ifUndelivered(long bytes, MessageRelease release);

    /** Collects the per-message outcomes of a batch or a receive. */
    CallEntries entries();

    /** Records the consumer group that the request addresses, which saves the test tools a second lookup. */
    void recordConsumerGroup(String displayName, boolean isOneOfSeveral);

    /**
     * Checks a display name that the caller has chosen.
     *
     * @throws OciException if the caller may not use queues with this display name
     */
    default void checkMayUseQueue(String displayName) {
        checkMayUseQueue(displayName, () -> OciErrors.notAllowed("use the queue " + displayName));
    }

    /** @param missing the error for a missing resource, so that the caller learns nothing about the queue */
    default void checkMayUseQueue(String displayName, Supplier<OciException> missing) {
        if (!rights().allowsQueue(displayName)) {
            throw missing.get();
        }
    }
}
