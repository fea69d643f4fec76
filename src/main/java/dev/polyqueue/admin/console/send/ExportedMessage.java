package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.admin.console.message.MessageView;
import org.jspecify.annotations.Nullable;

/**
 * A line of an export file.
 *
 * @param api the API that the message comes from. An import converts bodies by it
 * @param delay the seconds that a delayed message still had to wait; absent for other messages
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ExportedMessage(
        String api,
        @JsonUnwrapped MessageView message,
        @Nullable Long delay) {}
