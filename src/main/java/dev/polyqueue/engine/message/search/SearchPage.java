package dev.polyqueue.engine.message.search;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a step has found.
 *
 * @param end where the next step continues; null if all messages have been read
 * @param read how many messages were looked at
 * @param isById whether they are in the order of their ids, and not in that of the primary key
 */
public record SearchPage(
        List<FoundMessage> messages, @Nullable MessagePosition end, int read, boolean isById) {

    public SearchPage(List<FoundMessage> messages, @Nullable MessagePosition end, int read) {
        this(messages, end, read, false);
    }

    /** Where the next step continues if the messages after the given one are not used. */
    public MessagePosition endAt(FoundMessage last) {
        return isById ? MessagePosition.afterId(last.position().id()) : last.position();
    }
}
