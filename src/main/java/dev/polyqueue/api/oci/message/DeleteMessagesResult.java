package dev.polyqueue.api.oci.message;

import java.util.List;
import java.util.stream.Stream;

/** The result of DeleteMessages, with one entry for each request entry, in the same order. */
record DeleteMessagesResult(long serverFailures, long clientFailures, List<DeleteMessagesResultEntry> entries) {

    static DeleteMessagesResult of(List<DeleteMessagesResultEntry> entries) {
        List<Integer> statuses = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.errorCode()))
                .toList();
        long serverFailures = BatchEntries.serverFailures(statuses);
        return new DeleteMessagesResult(serverFailures, statuses.size() - serverFailures, entries);
    }
}
