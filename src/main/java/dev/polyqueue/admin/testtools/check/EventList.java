package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.TracedMessage;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.platform.http.StreamedResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.View;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes events as JSON, in the shape of {@link EventsController.Events}. Every event repeats its message's body, so a
 * list can be far larger than the heap. One over 64 KiB is therefore streamed, as fast as the client reads it.
 */
final class EventList implements View {

    private static final int PART_BYTES = 64 * 1024;

    private final EventChecker.Found found;
    private final Iterator<MessageEvent> unwritten;
    private final Function<MessageEvent, EventView> view;
    private final WorkerPool pool;

    /** The part to send next, if it has been rendered ahead. */
    private byte @Nullable [] ahead;

    EventList(EventChecker.Found found, Function<MessageEvent, EventView> view, WorkerPool pool) {
        this.found = found;
        this.unwritten = found.events().iterator();
        this.view = view;
        this.pool = pool;
    }

    @Override
    public void render(@Nullable Map<String, ?> model, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        byte[] first = renderPart("{\"events\":[");
        response.setLocale(null); // Spring sets one for every view, which would add a language and a charset
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        if (first.length <= PART_BYTES) {
            response.getOutputStream().write(first);
        } else {
            ahead = first;
            StreamedResponse.begin(request, () -> pool.submit(this::nextPart), heldBytes());
        }
    }

    /** Each request decodes its own copy of the history, so a stalled reader keeps these messages in memory. */
    private long heldBytes() {
        return found.events().stream()
                .map(MessageEvent::message)
                .distinct()
                .mapToLong(TracedMessage::heapBytes)
                .sum();
    }

    private Optional<byte[]> nextPart() {
        byte[] part = ahead == null && unwritten.hasNext() ? renderPart("") : ahead;
        ahead = null;
        return Optional.ofNullable(part);
    }

    /** Every part but the last is longer than {@link #PART_BYTES}. */
    private byte[] renderPart(String start) {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        part.writeBytes(start.getBytes(StandardCharsets.US_ASCII));
        while (unwritten.hasNext() && part.size() <= PART_BYTES) {
            part.writeBytes(JsonMapper.shared().writeValueAsBytes(view.apply(unwritten.next())));
            if (unwritten.hasNext()) {
                part.write(',');
            }
        }
        if (!unwritten.hasNext()) {
            part.writeBytes(("],\"cursor\":\"" + found.cursor() + "\"}").getBytes(StandardCharsets.US_ASCII));
        }
        return part.toByteArray();
    }
}
