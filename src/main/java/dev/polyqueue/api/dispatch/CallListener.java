package dev.polyqueue.api.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * Hears of every call of the queue APIs, also of those that are refused before they are routed or authenticated. There is
 * such a bean only with the test tools. Its methods must not block.
 */
public interface CallListener {

    /** The action of a call has begun, and its result is not there yet. */
    void pending(ApiCall call);

    /**
     * A call is over. Called once for each, before its client can have the response.
     *
     * @param status that of the response; 0 if the client gets none
     * @param error the body of the response, if that is an error
     */
    void ended(ApiCall call, int status, @Nullable ApiError error);
}
