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
 * @param decodedBody the decoded content, if the body is Base64 or an envelope
 * @param attributes the attributes by name; binary values are in Base64
 * @param history its latest events in all queues, at most 500
 * @param awaiting the subscriptions that selected it, and whose first attempt has not ended on this server. They are
 *     named as in the events' {@code subscriptionName}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record PastMessage(
        @Nullable String body,
        @Nullable String decodedBody,
        @Nullable String messageGroup,
        @Nullable Map<String, String> attributes,
        List<EventView> history,
        List<String> awaiting) {}
