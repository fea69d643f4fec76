package dev.polyqueue.platform.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * Observes every API call, including those refused before routing or authentication. The bean exists only with the test
 * tools. Its methods must not block.
 */
public interface CallListener {

    /** Called when the action has started and its result is still pending. */
    void pending(ApiCall call);

    /**
     * Called once for each call when it ends, before the client can receive the response.
     *
     * @param status the response status; 0 if the client gets none
     * @param error the body of the response, if that is an error
     */
    void ended(ApiCall call, int status, @Nullable ApiError error);
}
