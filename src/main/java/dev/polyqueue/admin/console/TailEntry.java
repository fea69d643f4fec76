package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.journal.RequestView;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event or a request in the tail.
 *
 * @param number its position among all events and requests. The events of a purge share one
 * @param event without its message; absent if it is a request
 * @param request absent if it is an event
 * @param messageId as the API shows it; absent if unknown
 * @param excerpt at most 300 characters of the decoded body: its beginning, or the part around what was searched for
 * @param fields the values of the JSON fields that were asked for, by their paths; 300 characters at most
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TailEntry(
        long number,
        @Nullable EventView event,
        @Nullable RequestView request,
        @Nullable String messageId,
        @Nullable String excerpt,
        @Nullable Map<String, String> fields) {

    static TailEntry of(RequestView request) {
        return new TailEntry(request.number(), null, request, null, null, null);
    }

    static TailEntry of(EventView event, TailFilter filter) {
        String text = event.body();
        if (text == null) {
            return new TailEntry(event.number(), event.withoutMessage(), null, event.messageId(), null, null);
        }
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        String excerpt = filter.excerpt(body);
        return new TailEntry(
                event.number(),
                event.withoutMessage(),
                null,
                event.messageId(),
                excerpt != null
                        ? excerpt
                        : MessageView.cut(Objects.requireNonNullElse(event.decodedBody(), text), MessageView.PREVIEW),
                filter.fields().isEmpty() ? null : MessageView.fields(body, filter.fields()));
    }
}
