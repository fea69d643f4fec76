package dev.polyqueue.api.oci.message;

import java.util.List;
import java.util.stream.Stream;

/** The result of UpdateMessages, with one entry for each request entry, in the same order. */
record UpdateMessagesResult(long serverFailures, long clientFailures, List<UpdateMessagesResultEntry> entries) {

    static UpdateMessagesResult of(List<UpdateMessagesResultEntry> entries) {
        List<Integer> statuses = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.errorCode()))
                .toList();
        long serverFailures = BatchEntries.serverFailures(statuses);
        return new UpdateMessagesResult(serverFailures, statuses.size() - serverFailures, entries);
    }
}
