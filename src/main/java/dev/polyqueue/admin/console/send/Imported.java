package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.api.OutgoingMessage.Field;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of an import.
 *
 * @param sent how many messages were stored
 * @param refused how many lines were not sent because the message was invalid or a duplicate
 * @param refusals the first 1,000 rejected lines, with the reasons
 * @param leftOut the fields that were dropped because this queue does not support them
 * @param differences what else the stored messages could not keep, besides their IDs and send times
 * @param stoppedAt the line at which a failure stopped the import; absent if it finished. Continue from that line, with
 *     a new {@code Idempotency-Key}
 * @param stoppedBecause what the failure was
 * @param unknownThrough present if the lines from {@code stoppedAt} to this one may have been stored, all or none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Imported(
        int sent,
        int refused,
        List<Refusal> refusals,
        Set<Field> leftOut,
        List<DifferenceCount> differences,
        @Nullable Integer stoppedAt,
        @Nullable String stoppedBecause,
        @Nullable Integer unknownThrough) {

    /** @param messages how many of the stored messages differ in this way */
    record DifferenceCount(ImportDifference kind, int messages) {}
}
