package dev.polyqueue.api.oci.message;

import java.util.List;
import java.util.stream.Stream;

/** The result of UpdateMessages, with an entry for each of the request, in its order. */
record UpdateMessagesResult(long serverFailures, long clientFailures, List<UpdateMessagesResultEntry> entries) {

    static UpdateMessagesResult of(List<UpdateMessagesResultEntry> entries) {
        List<Integer> statuses = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.errorCode()))
                .toList();
        long ofServer = BatchEntries.serverFailures(statuses);
        return new UpdateMessagesResult(ofServer, statuses.size() - ofServer, entries);
    }
}
