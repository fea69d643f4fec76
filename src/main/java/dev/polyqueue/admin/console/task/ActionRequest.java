package dev.polyqueue.admin.console.task;

import dev.polyqueue.engine.message.search.MessagePosition;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An action on selected messages.
 *
 * @param action {@code release} makes hidden messages visible, and {@code redrive} returns dead letters to the
 *     queue that they came from. {@code replay} sends archived messages again
 * @param messages the keys of 1 to 10,000 messages
 * @param evenIfReceived whether to include messages that were received after their keys were listed, although a
 *     consumer may be working on them. Default: false
 */
record ActionRequest(
        @NotNull(message = "must be delete, release, redrive or replay")
        MessageAction action,

        @NotNull(message = ActionRequest.KEY_COUNT) @Size(min = 1, max = 10_000, message = ActionRequest.KEY_COUNT)
        List<@NotNull String> messages,

        @Nullable Boolean evenIfReceived) {

    private static final String KEY_COUNT = "must contain the keys of 1 to 10000 messages";

    /** Replays keep their order of sending. */
    List<MessagePosition> positions() {
        List<MessagePosition> positions = SelectionService.parse(messages);
        return action == MessageAction.REPLAY
                ? positions.stream()
                        .sorted(Comparator.comparingLong(MessagePosition::sequence))
                        .toList()
                : positions;
    }

    boolean isNamed() {
        return Boolean.TRUE.equals(evenIfReceived);
    }
}
