package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.api.OutgoingMessage.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of an import, or of its check.
 *
 * @param selected how many messages there are to send
 * @param sent how many of them were stored
 * @param refused in a check, how many of them the queue does not accept. Otherwise, how many it has discarded as
 *     duplicates
 * @param refusals the first five reasons
 * @param leftOut the fields that are dropped because this queue does not support them
 * @param differences what else the messages cannot keep, besides their IDs and send times
 * @param part what was read; absent without {@code from}
 * @param stoppedAt the line at which a failure stopped the import; absent if it finished. Continue from that line, with
 *     a new {@code Idempotency-Key}
 * @param stoppedAtMessage the same place as a message's number, for {@code firstMessage}
 * @param stoppedBecause what the failure was
 * @param unknownThrough present if the messages from {@code stoppedAt} to this line may have been stored, all or none.
 *     They are the next 500, or the rest
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Imported(
        int selected,
        int sent,
        int refused,
        List<Refusal> refusals,
        Set<Field> leftOut,
        List<DifferenceCount> differences,
        @Nullable ImportedPart part,
        @Nullable Long stoppedAt,
        @Nullable Long stoppedAtMessage,
        @Nullable String stoppedBecause,
        @Nullable Long unknownThrough) {

    /**
     * @param text the kind in words
     * @param messages how many messages differ in this way
     */
    record DifferenceCount(ImportDifference kind, String text, int messages) {}

    /**
     * The start of a request's body: at most 500 whole messages, which are stored all or none.
     *
     * @param bytes its length. The next part begins there
     * @param messages how many messages it has, including those that are left out
     * @param identities by their index in the part, a digest of the messages that a file can have more than
     *     once. If an earlier part had the same digest, add the index to {@code repeats}
     * @param next the {@code from} of the next part; absent at the end of the file
     * @param nextBytes how many bytes to send for the next part
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ImportedPart(
            int bytes,
            int messages,
            Map<String, String> identities,
            @Nullable String next,
            int nextBytes) {}
}
