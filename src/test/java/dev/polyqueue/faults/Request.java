package dev.polyqueue.faults;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request, which was sent at most once.
 *
 * @param server number of the server that it went to
 * @param start {@link History#now()} before anything was sent
 * @param end {@link History#now()} after the response, or after the client gave up
 * @param messages how many it sent, returned, deleted or changed
 * @param error why the outcome of the whole request is unknown, else null
 */
record Request(
        long id,
        int server,
        Queue queue,
        Action action,
        long start,
        long end,
        int messages,
        @Nullable String error) {

    enum Action {
        SEND,
        RECEIVE,
        DELETE,
        CHANGE_VISIBILITY
    }

    boolean failed() {
        return error != null;
    }

    @Override
    public String toString() {
        return "#%d %s..%s server %d %s %s%s"
                .formatted(
                        id,
                        History.format(start),
                        History.format(end),
                        server,
                        queue,
                        action.name().toLowerCase(Locale.ROOT),
                        error == null ? "" : " (" + error + ")");
    }
}
