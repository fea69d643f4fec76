package dev.polyqueue.engine.message.search;

import java.util.List;

/**
 * The result of reading selected messages again.
 *
 * @param messages those that are still there and have not been received since, in the given order
 * @param passed how many of the given positions were looked at
 */
public record Reread(List<FoundMessage> messages, int passed) {

    public int skipped() {
        return passed - messages.size();
    }
}
