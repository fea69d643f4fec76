package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.push.NotifyContentFormat;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The subscription parameters that can be set only at creation.
 *
 * @param pushType {@code http} and {@code queue} get the messages. For all others, the server only logs a line
 * @param endpoint for {@code http} a URL, and for {@code queue} a name or {@code acs:mns:region:account:/queues/name}
 * @param messageTag deliver only messages with this tag. Default: all messages
 * @param notifyContentFormat the envelope of a message; default {@code XML}. {@code SIMPLIFIED} has none
 */
record EndpointRequest(
        @NotNull PushType pushType,
        @NotNull String endpoint,

        @Size(max = Limits.MAX_TAG_LENGTH, message = "MessageTag must not have more than {max} characters") @Nullable
        String messageTag,

        @Nullable NotifyContentFormat notifyContentFormat) {}
