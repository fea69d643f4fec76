package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How an archived message ended.
 *
 * @param outcome {@code deleted} by a consumer or a trigger, {@code expired}, or {@code removed} in the console
 * @param finished when that happened
 * @param replays how often it was replayed since
 */
record ArchivedView(Ending outcome, Instant finished, int replays) {

    enum Ending {
        @JsonProperty("deleted")
        DELETED,
        @JsonProperty("expired")
        EXPIRED,
        @JsonProperty("removed")
        REMOVED
    }

    /** Null unless the message is archived. */
    static @Nullable ArchivedView of(FoundMessage found) {
        return found.outcome() != null && found.position() instanceof Archived at
                ? new ArchivedView(
                        Ending.valueOf(found.outcome().name()), Instant.ofEpochMilli(at.finishedAt()), at.replays())
                : null;
    }
}
