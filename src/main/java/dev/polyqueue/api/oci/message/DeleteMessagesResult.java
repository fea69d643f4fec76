package dev.polyqueue.api.oci.message;

import java.util.List;
import java.util.stream.Stream;

/** The result of DeleteMessages, with an entry for each of the request, in its order. */
record DeleteMessagesResult(long serverFailures, long clientFailures, List<DeleteMessagesResultEntry> entries) {

    static DeleteMessagesResult of(List<DeleteMessagesResultEntry> entries) {
        List<Integer> statuses = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.errorCode()))
                .toList();
        long ofServer = BatchEntries.serverFailures(statuses);
        return new DeleteMessagesResult(ofServer, statuses.size() - ofServer, entries);
    }
}
