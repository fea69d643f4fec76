package dev.polyqueue.admin.console.tail;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.history.EventView;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message as recorded in the history.
 *
 * @param body absent if the message was sent before the server started, or has been dropped from the history
 * @param decodedBody the content of the body's Base64 or envelope
 * @param attributes by name, in Base64 if they are binary
 * @param history its latest events in all queues, at most 500
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record PastMessage(
        @Nullable String body,
        @Nullable String decodedBody,
        @Nullable String messageGroup,
        @Nullable Map<String, String> attributes,
        List<EventView> history) {}
