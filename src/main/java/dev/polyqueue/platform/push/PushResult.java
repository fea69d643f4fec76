package dev.polyqueue.platform.push;

import org.jspecify.annotations.Nullable;

/**
 * The result of posting a message.
 *
 * @param status the HTTP status; 0 if there was no response
 * @param failure a readable reason why the endpoint did not accept the message; null for a 2xx status
 */
public record PushResult(int status, @Nullable String failure) {

    static PushResult of(PushResponse response) {
        if (response.failure() != null) {
            return new PushResult(0, response.failure());
        }
        int status = response.status();
        return new PushResult(status, status / 100 == 2 ? null : "the endpoint returned status " + status);
    }
}
