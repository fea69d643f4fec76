package dev.polyqueue.api.oci.message;

import java.util.List;

/** The result of DeleteMessages, with an entry for each of the request, in its order. */
record DeleteMessagesResult(long serverFailures, long clientFailures, List<DeleteMessagesResultEntry> entries) {

    /** No single entry is a server failure, because the server fails the whole request. */
    static DeleteMessagesResult of(List<DeleteMessagesResultEntry> entries) {
        long failed =
                entries.stream().filter(entry -> entry.errorCode() != null).count();
        return new DeleteMessagesResult(0, failed, entries);
    }
}
