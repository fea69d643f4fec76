package dev.polyqueue.engine.bulk;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Who has asked for a task, and for which messages. It is stored, so it must have no message content.
 *
 * @param description see {@link dev.polyqueue.engine.task.TaskEndedEvent}. In a task that only selects, its owner
 * @param user null on an open server
 * @param filter the conditions that select the messages
 * @param previewer identifies the only user who can see and start it; null unless it is a preview
 */
public record TaskOrigin(
        String description,
        @Nullable String user,
        Map<String, String> filter,
        @Nullable String previewer) {}
