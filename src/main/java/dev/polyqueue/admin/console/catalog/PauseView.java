package dev.polyqueue.admin.console.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A pause that is in force.
 *
 * @param group the key of the paused consumer group or dead-letter group; absent if the whole queue is paused
 * @param groupName that group's name on the screens
 * @param until when the pause ends, on the account's clock; absent if it lasts until it is resumed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PauseView(
        @Nullable String group,
        @Nullable String groupName,
        @Nullable Instant until) {}
