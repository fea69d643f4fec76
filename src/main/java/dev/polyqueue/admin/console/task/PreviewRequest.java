package dev.polyqueue.admin.console.task;

import dev.polyqueue.platform.http.InvalidRequestException;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * An action on all matches, to be described first.
 *
 * @param action the same actions as in {@code changeMessages}
 * @param filter the filters of {@code listMessages}, by their names. By default, all messages in the queue
 * @param selection the {@code id} from {@code createSelection}. The only filter beside it is {@code except}
 * @param perSecond the maximum number of messages per second. By default, there is no limit
 * @param skipReplayed whether a replay leaves out the messages that have been replayed before. Default: false
 */
record PreviewRequest(
        @NotNull(message = "must be delete, release, redrive or replay")
        MessageAction action,

        @Nullable Map<String, @NotNull String> filter,
        @Nullable String selection,

        @Range(min = 1, max = TaskRequest.MAX_PER_SECOND) @Nullable
        Integer perSecond,

        @Nullable Boolean skipReplayed) {

    /** A filter would ignore these, and so could apply to other messages than the user means. */
    private static final List<String> NO_FILTERS = List.of("api", "account", "region", "group", "selection");

    Map<String, String> checkedFilter() {
        Map<String, String> given = Objects.requireNonNullElse(filter, Map.of());
        NO_FILTERS.stream().filter(given::containsKey).findFirst().ifPresent(name -> {
            throw new InvalidRequestException(name + " does not belong in filter");
        });
        if ((given + " " + selection).contains("\0")) { // PostgreSQL accepts no such text
            throw new InvalidRequestException("A filter or selection must not contain a null character");
        }
        return given;
    }

    boolean skipsReplayed() {
        boolean skips = Boolean.TRUE.equals(skipReplayed);
        if (skips && action != MessageAction.REPLAY) {
            throw new InvalidRequestException("skipReplayed applies only to a replay");
        }
        return skips;
    }
}
