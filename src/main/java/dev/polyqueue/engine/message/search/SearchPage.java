package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.search.SearchCursor.Pass;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one step of a search.
 *
 * @param pass the one that has found the messages
 * @param end where the next step continues; null if all messages have been read
 * @param read the number of messages that were looked at. The first pass looks at all, so later ones add none
 */
public record SearchPage(
        List<FoundMessage> messages, Pass pass, @Nullable SearchCursor end, int read) {

    /** Returns where to continue if the caller uses the page only up to the given message. */
    public SearchCursor endAt(FoundMessage last) {
        return new SearchCursor(pass, last.position());
    }
}
