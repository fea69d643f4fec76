package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one step of a search.
 *
 * @param end where the next step continues; null if all messages have been read
 * @param read the number of messages that were looked at
 * @param isById whether the messages are in the order of their IDs, and not of the primary key
 */
public record SearchPage(
        List<FoundMessage> messages, @Nullable MessagePosition end, int read, boolean isById) {

    public SearchPage(List<FoundMessage> messages, @Nullable MessagePosition end, int read) {
        this(messages, end, read, false);
    }

    /** Returns the position to continue from if the caller uses the page only up to the given message. */
    public MessagePosition endAt(FoundMessage last) {
        return isById ? Queued.afterId(last.position().id()) : last.position();
    }
}
