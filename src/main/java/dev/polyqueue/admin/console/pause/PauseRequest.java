package dev.polyqueue.admin.console.pause;

import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.engine.queue.Pause;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The end of a pause, at most a year away. Give at most one of the fields.
 *
 * @param duration how long it lasts, such as {@code 90s}, {@code 15m} or {@code 1h}
 * @param until when it ends, on the account's clock, such as {@code 2027-01-05T09:00:00Z}. Unlike a duration, it stays
 *     the same if you repeat the request
 */
record PauseRequest(@Nullable String duration, @Nullable String until) {

    static final PauseRequest UNTIL_RESUMED = new PauseRequest(null, null);

    private static final Duration MAX = Duration.ofDays(365);

    /** Times are epoch milliseconds on the account's clock. */
    long end(long now) {
        if (duration != null && until != null) {
            throw new InvalidRequestException("Give either \"duration\" or \"until\", not both");
        }
        if (duration != null) {
            Duration length = Durations.parse("duration", duration);
            if (length.compareTo(Duration.ofSeconds(1)) < 0 || length.compareTo(MAX) > 0) {
                throw new InvalidRequestException(
                        "\"duration\" must be from 1s to " + MAX.toDays() + "d, not " + duration);
            }
            return now + length.toMillis();
        }
        if (until == null) {
            return Pause.UNTIL_RESUMED;
        }
        long end = ConsoleMessageFilter.time("until", until, now);
        if (end <= now || end > now + MAX.toMillis()) {
            throw new InvalidRequestException("\"until\" must be in the " + MAX.toDays() + " days after "
                    + Instant.ofEpochMilli(now) + ", not " + until);
        }
        return end;
    }
}
