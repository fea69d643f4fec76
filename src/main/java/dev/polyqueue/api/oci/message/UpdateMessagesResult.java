package dev.polyqueue.api.oci.message;

import java.util.List;

/** The result of UpdateMessages, with an entry for each of the request, in its order. */
record UpdateMessagesResult(long serverFailures, long clientFailures, List<UpdateMessagesResultEntry> entries) {

    /** No single entry is a server failure, because the server fails the whole request. */
    static UpdateMessagesResult of(List<UpdateMessagesResultEntry> entries) {
        long failed =
                entries.stream().filter(entry -> entry.errorCode() != null).count();
        return new UpdateMessagesResult(0, failed, entries);
    }
}
