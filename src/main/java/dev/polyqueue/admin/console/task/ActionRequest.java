package dev.polyqueue.admin.console.task;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An action on selected messages.
 *
 * @param action {@code release} makes hidden messages visible, and {@code redrive} returns dead letters to the
 *     queue that they came from. {@code replay} sends archived messages again
 * @param messages the keys of 1 to 1,000 messages
 * @param evenIfReceived whether to include messages that were received after their keys were listed, although a
 *     consumer may be working on them. Default: false
 */
record ActionRequest(
        @NotNull(message = "must be delete, release, redrive or replay")
        MessageAction action,

        @NotNull(message = ActionRequest.KEY_COUNT) @Size(min = 1, max = 1_000, message = ActionRequest.KEY_COUNT)
        List<@NotNull String> messages,

        @Nullable Boolean evenIfReceived) {

    private static final String KEY_COUNT = "must contain the keys of 1 to 1000 messages";
}
