package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.platform.web.CallEntries;
import dev.polyqueue.security.keys.Rights;

/** Who has sent a request. Controllers get it as an argument. */
public interface OciCaller extends Caller {

    /** What the caller's key allows; everything if the API is open. */
    Rights rights();

    /** The account whose queues and work requests the caller sees. */
    String account();

    /** The tenancy that the request is signed for; empty if it names none. */
    String tenancy();

    /** Scheme, host, port and path prefix at which the caller reaches the server, without a trailing slash. */
    String baseUrl();

    /**
     * Registers what to undo if the response does not reach the caller.
     *
     * @param bytes about the size of the response
     */
    void ifUndelivered(long bytes, Runnable undo);

    /** Where a batch or a receive reports its outcome. */
    CallEntries entries();

    /** @throws OciException if the caller may not use queues with this display name */
    default void checkMayUseQueue(String displayName) {
        if (!rights().allowsQueue(displayName)) {
            throw OciErrors.notAllowed("use the queue " + displayName);
        }
    }
}
